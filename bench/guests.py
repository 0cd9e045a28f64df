"""Measures a round with 5,000 guests and 250,000 votes: `python -m bench.guests`.

The relay, its database, the founder's daemon and the guests share one machine. The
guests have two sides, and vote on 50 of 500 texts each. It takes about eight minutes.
"""

import argparse
import asyncio
import itertools
import random
import sys
import time
from collections.abc import AsyncIterator, Awaitable, Iterator, Sequence
from typing import Final

from bench.guest_crowd import AT_ONCE, Crowd, SigningGuest
from bench.guest_round import RunningRound, running_round, verified
from bench.process import DaemonProcess
from bench.report import Figure, machine, spread
from bench.running_relay import peak_memory
from consensus.opinions.stances import Stance
from consensus.records.moderation import guest_text_id

_TEXTS: Final = 500
_VOTES_OF_A_GUEST: Final = 50
_HALL_PAUSE_SECONDS: Final = 2
_HALL_VOTES: Final = 15
_IDLE_SECONDS: Final = 10
_LOYALTY: Final = 0.8


def main() -> None:
    """Measure and print the figures."""
    parser = argparse.ArgumentParser("bench.guests", description=__doc__)
    parser.add_argument("--guests", type=int, default=5_000)
    sys.stdout.write(machine() + "\n")
    asyncio.run(_print(parser.parse_args().guests))


async def _print(guests: int) -> None:
    async with running_round() as round_:
        async for figure in _measure(round_, guests):
            sys.stdout.write(figure.line() + "\n")
            sys.stdout.flush()


async def _measure(round_: RunningRound, guests: int) -> AsyncIterator[Figure]:
    texts = [
        f"What somebody proposes, in about sixty letters: {n}" for n in range(_TEXTS)
    ]
    await round_.add_texts(texts)
    ids, founder = [*map(guest_text_id, texts)], round_.founder
    founder.ask("POST", "/v1/relays", {"address": round_.relay.invitation})
    yield await _envelopes("without guests", founder, asyncio.sleep(_IDLE_SECONDS))

    hall = Crowd([round_.api])
    cast = _cast(round_.id, ids, AT_ONCE, _HALL_VOTES)
    yield await _envelopes(
        "beside a hall", founder, hall.vote(cast, _HALL_PAUSE_SECONDS)
    )
    yield Figure("requests of that hall that were refused", AT_ONCE, "", hall.repeated)

    crowd = Crowd([round_.api], halls=max(1, guests // AT_ONCE))
    voting = crowd.vote(_cast(round_.id, ids, guests, _VOTES_OF_A_GUEST))
    started = time.perf_counter()
    yield await _envelopes("beside guests who never pause", founder, voting)
    rate = len(crowd.acknowledged) / (time.perf_counter() - started)
    yield Figure(
        "votes stored durably", guests, "/s", rate, None, len(crowd.acknowledged)
    )

    round_.ask("PUT", "", {"is_open": False})
    started = time.perf_counter()
    report = round_.ask("GET", "/report")
    yield Figure("the report", guests, "s", time.perf_counter() - started)
    started = time.perf_counter()
    founder.fetch(f"{round_.route}/export")
    yield Figure("the CSV export", guests, "s", time.perf_counter() - started)
    again, seconds = verified(round_.save_records())
    yield Figure("verify", guests, "s", seconds)
    assert again == report
    assert report["basis"] == "sides"
    votes = len(hall.acknowledged) + len(crowd.acknowledged)
    assert report["turnout"]["guest_votes"] == votes
    yield Figure(
        "largest process of the relay", guests, "MB", peak_memory(round_.relay.process)
    )
    yield Figure("the founder's daemon", guests, "MB", peak_memory(founder.pid))


def _cast(
    round_id: bytes, ids: Sequence[bytes], guests: int, votes: int
) -> Iterator[tuple[SigningGuest, dict[bytes, Stance]]]:
    rng = random.Random(guests)
    for number in range(guests):
        yield (
            SigningGuest(round_id),
            {
                id_: Stance.AFFIRM
                if (id_[0] % 2 == number % 2) == (rng.random() < _LOYALTY)
                else Stance.DISSENT
                for id_ in rng.sample(ids, votes)
            },
        )


async def _envelopes(
    case: str, daemon: DaemonProcess, beside: Awaitable[object]
) -> Figure:
    """Measure, while something else runs, how long until the relay has an edit."""
    other, times = asyncio.ensure_future(beside), []
    for number in itertools.count():
        times.append(await asyncio.to_thread(_edit, daemon, f"{case} {number}"))
        if (await asyncio.wait([other], timeout=0.1))[0]:
            break
    await other
    return spread(f"an edit is safe at the relay, {case}", 0, "ms", times)


def _edit(daemon: DaemonProcess, label: str) -> float:
    started = time.perf_counter()
    daemon.ask("PUT", "/v1/nodes/edited", {"label": label})
    while not daemon.ask("GET", "/v1/nodes/edited")["sync"].get("at_relays"):
        time.sleep(0.002)
    return (time.perf_counter() - started) * 1000


if __name__ == "__main__":
    main()
