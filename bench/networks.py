"""Measures a laptop that leaves home, with a relay and no other setting. Needs root.

python -m bench.networks
"""

import sys
import time
from collections.abc import Callable, Iterator
from typing import Any, Final

from bench.process import processor_seconds
from bench.report import Figure, machine, spread
from tests.networks.lab import add_relay, link_of, open_lab, wait_for_link

NATS: Final = ("cone:cone", "cone:sym", "sym:sym")
_EDITS: Final = 50
_MOVES: Final = 3
_SETTLE_SECONDS: Final = 5
_REST_SECONDS: Final = 30
_TIMEOUT_SECONDS: Final = 120


def measure_networks(nats: str) -> Iterator[Figure]:
    """Yield the figures for one pair of NATs, that at home first."""
    is_direct = nats == "cone:cone"
    with open_lab(*nats.split(":")) as lab:
        desk, laptop = lab.desk_and_laptop()
        add_relay(lab.relay(), desk, laptop)
        arrived, linked = [], []
        for number in range(_MOVES):
            if number:
                lab.move(laptop, lab.home)
                wait_for_link(laptop, desk, "webrtc")
                time.sleep(_SETTLE_SECONDS)
            lab.away.run("conntrack", "--flush")
            lab.move(laptop, lab.away)
            moved = time.perf_counter()
            arrived.append(_edit_seconds(desk, laptop, f"moved-{number}"))
            if is_direct:
                # For a while, the daemon still lists the link that it had at home.
                _until(lambda: _has_udp_between_homes(lab), every=0.1)
                wait_for_link(laptop, desk, "webrtc")
                linked.append(time.perf_counter() - moved)
        yield Figure(f"{nats}: edit after a move, slowest", 0, "s", max(arrived))
        if is_direct:
            yield Figure(
                f"{nats}: direct link after a move, slowest", 0, "s", max(linked)
            )
        time.sleep(_SETTLE_SECONDS)
        edits = [1000 * _edit_seconds(desk, laptop, f"e{n}") for n in range(_EDITS)]
        yield spread(f"{nats}: edit, link {link_of(laptop, desk)}", 0, "ms", edits)
        time.sleep(_SETTLE_SECONDS)
        before = [processor_seconds(each.pid) for each in (desk, laptop)]
        time.sleep(_REST_SECONDS)
        after = [processor_seconds(each.pid) for each in (desk, laptop)]
        used = max(end - begin for begin, end in zip(before, after, strict=True))
        yield Figure(f"{nats}: at rest, of a core", 0, "%", 100 * used / _REST_SECONDS)


def _has_udp_between_homes(lab: Any) -> bool:
    """Whether UDP goes both ways between the homes: the laptop's router knows it."""
    asked = ("conntrack", "-L", "-p", "udp", "-d", lab.home.outer, "-u", "SEEN_REPLY")
    return bool(lab.away.run(*asked))


def _edit_seconds(writer: Any, reader: Any, key: str) -> float:
    """Return how long it takes until a new thought can be read on the other device."""
    started = time.perf_counter()
    writer.api.put_node(key)
    _until(lambda: reader.api.request("GET", f"/v1/nodes/{key}").status == 200)
    return time.perf_counter() - started


def _until(condition: Callable[[], bool], *, every: float = 0.005) -> None:
    deadline = time.perf_counter() + _TIMEOUT_SECONDS
    while not condition():
        if time.perf_counter() > deadline:
            raise TimeoutError
        time.sleep(every)


if __name__ == "__main__":
    sys.stdout.write(machine() + "\n")
    for pair in sys.argv[1:] or NATS:
        for figure in measure_networks(pair):
            sys.stdout.write(figure.line() + "\n")
            sys.stdout.flush()
