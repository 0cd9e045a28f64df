"""Replays a Polis conversation as guests: `python -m bench.polis_guests DIR`.

DIR is one conversation of the repository compdemocracy/openData. Each participant is a
guest who sends their votes by HTTP to one of two relay processes. After a third of the
votes one process is killed, and after two thirds the database. Statements that Polis's
moderators rejected are left out. It compares the report with Polis's top ten.
"""

import argparse
import asyncio
import json
import os
import re
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any, Final

from bench.guest_crowd import Crowd, SigningGuest
from bench.guest_round import RunningRound, running_round, verified
from bench.opinions import (
    POLIS_STANCES,
    name_of,
    read_polis,
    read_table,
    top_of_polis,
)
from bench.polis_replay import checked_conversation
from bench.process import PROGRAM
from bench.resonance import published
from consensus.guests.signed import read_guest_vote
from consensus.opinions.stances import Stance
from consensus.records.moderation import guest_text_id
from relay.server.relay_home import CODE_FILE, KEYS_FILE

_TOP: Final = 10
_HALLS: Final = 4


def main() -> int:
    """Replay and print a line of JSON; return the exit status."""
    parser = argparse.ArgumentParser("bench.polis_guests", description=__doc__)
    parser.add_argument("folder", nargs="?", type=Path)
    figures = asyncio.run(_replay(checked_conversation(parser.parse_args().folder)))
    sys.stdout.write(json.dumps(figures) + "\n")
    return int(bool(figures["lost_votes"]) or not figures["is_verified"])


async def _replay(folder: Path) -> dict[str, Any]:
    texts = {
        row["comment-id"]: published(row["comment-body"]).strip()
        for row in read_table(folder / "comments.csv")
        if row["moderated"] != "-1" and row["comment-body"].strip()
    }
    ids = {number: guest_text_id(text) for number, text in texts.items()}
    cast = {
        name_of(row["participant"]): {
            id_: POLIS_STANCES[row[number]]
            for number, id_ in ids.items()
            if row.get(number)
        }
        for row in read_table(folder / "participants-votes.csv")
    }
    groups = read_polis(folder / "participants-votes.csv")[1]
    async with running_round() as round_:
        await round_.add_texts(texts.values())
        guests = {each: SigningGuest(round_.id) for each in cast}
        crowd = await _vote(round_, {guests[each]: cast[each] for each in cast})
        round_.ask("PUT", "", {"is_open": False})
        report, records = round_.ask("GET", "/report"), round_.save_records()
        stored = _stored_votes(round_.id, records)
        is_verified = verified(records)[0] == report
    theirs = top_of_polis({each: cast[each] for each in groups}, groups)[:_TOP]
    ours = [bytes.fromhex(each["id"]) for each in report["common"]]
    return {
        "guests": report["turnout"]["guests"],
        "texts": report["turnout"]["texts"],
        "acknowledged_votes": len(crowd.acknowledged),
        "repeated_requests": crowd.repeated,
        "lost_votes": len(crowd.acknowledged.items() - stored.items()),
        "is_verified": is_verified,
        "top_ten_in_report": len({*theirs} & {*ours}) / _TOP,
        "top_ten_in_its_top_ten": len({*theirs} & {*ours[:_TOP]}) / _TOP,
    }


async def _vote(
    round_: RunningRound, cast: Mapping[SigningGuest, Mapping[bytes, Stance]]
) -> Crowd:
    total = sum(map(len, cast.values()))
    with _second_process(round_) as (second, port):
        first = f":{round_.relay.address.host.port}/"
        crowd = Crowd([round_.api, round_.api.replace(first, f":{port}/")], _HALLS)
        voting = asyncio.ensure_future(crowd.vote(cast.items()))
        lock = round_.relay.folder / "relay" / "database" / "data" / "postmaster.pid"
        for thirds, victim in enumerate((second, int(lock.read_text().split()[0])), 1):
            while 3 * len(crowd.acknowledged) < thirds * total and not voting.done():  # noqa: ASYNC110
                await asyncio.sleep(0.01)
            os.kill(victim, signal.SIGKILL)
        await voting
    return crowd


@contextmanager
def _second_process(round_: RunningRound) -> Iterator[tuple[int, int]]:
    """Run one more process of the relay; yield its id and port."""
    folder = round_.relay.folder / "second"
    folder.mkdir()
    for name in (KEYS_FILE, CODE_FILE):
        shutil.copy(round_.relay.folder / "relay" / name, folder)
    place = "--folder", str(folder), "--host", "127.0.0.1", "--port", "0"
    command = (*PROGRAM, "relay", "run", "--open-circles", *place)
    variables = {**os.environ, "FRACTALITY_RELAY_DSN": round_.relay.dsn}
    with subprocess.Popen(
        command, env=variables, stdout=subprocess.PIPE, text=True
    ) as process:
        assert process.stdout is not None
        try:
            said = next(line for line in process.stdout if " at port " in line)
            yield process.pid, int(re.findall(r" at port (\d+)", said)[0])
        finally:
            process.kill()


def _stored_votes(round_id: bytes, records: Path) -> dict[tuple[bytes, bytes], Stance]:
    with records.open() as lines:
        items = (json.loads(line).get("guest_vote") for line in lines)
        votes = (read_guest_vote(round_id, bytes.fromhex(x)) for x in items if x)
        return {(x.guest, x.text_id): x.stance for x in votes if x.stance is not None}


if __name__ == "__main__":
    sys.exit(main())
