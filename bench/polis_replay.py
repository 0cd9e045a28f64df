"""Replays a Polis conversation in real daemons: `python -m bench.polis_replay DIR`.

DIR is one conversation of the repository compdemocracy/openData. The people with most
votes each get a daemon and join one circle. A few of them have the model and publish
the statements. Then each casts the votes of their person. It prints the report, and
what Polis's own groups of the whole conversation agree on most.
"""

import argparse
import sys
import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import ExitStack
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from bench.opinions import name_of, read_polis, read_table, top_of_polis
from bench.process import DaemonProcess
from bench.public_data import POLIS_VOTES
from bench.resonance import published
from daemon.cli.circle_report import markdown_of
from daemon.core.home.setup import initialise

_AUTHORS: Final = 4
_PATIENCE_SECONDS: Final = 600
_FILES: Final = ("comments.csv", "participants-votes.csv")
_SOURCE: Final = (
    f"The folder is one conversation of {POLIS_VOTES.address} (CC BY 4.0),"
    f" with the files {' and '.join(_FILES)}."
)


def main() -> int:
    """Replay and print; return the exit status."""
    parser = argparse.ArgumentParser(
        prog="python -m bench.polis_replay", epilog=_SOURCE
    )
    parser.add_argument("folder", nargs="?", type=Path)
    parser.add_argument("--people", type=int, default=24)
    parser.add_argument(
        "--hold", type=int, default=0, help="seconds to stay, at the end"
    )
    arguments = parser.parse_args()
    checked_conversation(arguments.folder)
    cast, groups = read_polis(arguments.folder / "participants-votes.csv")
    people = sorted(cast, key=lambda each: (-len(cast[each]), each))[: arguments.people]
    texts = {
        name_of(row["comment-id"]): published(row["comment-body"]).strip()
        for row in read_table(arguments.folder / "comments.csv")
        if row["moderated"] != "-1"
    }
    with (
        TemporaryDirectory(prefix="fractality-polis-") as scratch,
        ExitStack() as stack,
    ):
        daemons = [_started(stack, Path(scratch), n) for n in range(len(people))]
        route = _circle(daemons)
        ids = _publish(daemons, route, texts)
        votes = 0
        _pause(daemons, is_paused=True)  # else all daemons work for each single vote
        for daemon, person in zip(daemons, people, strict=True):
            for statement in cast[person].keys() & ids:
                vote = {"contribution": ids[statement], "vote": cast[person][statement]}
                daemon.ask("POST", f"{route}/votes", vote)
                votes += 1
        _pause(daemons, is_paused=False)
        _wait(daemons, route, lambda counts: counts["votes"] == votes)
        report, *others = (each.ask("GET", f"{route}/report") for each in daemons)
        sys.stdout.write(markdown_of(arguments.folder.name, report))
        ours = [each["id"] for each in report["common"]]
        theirs = [each for each in top_of_polis(cast, groups) if each in ids][:10]
        sys.stdout.write("\n## The top ten of Polis, and their places above\n\n")
        for each in theirs:
            place = ours.index(ids[each]) + 1 if ids[each] in ours else "not listed"
            sys.stdout.write(f"- ({place}) {texts[each]}\n")
        equal = 1 + others.count(report)
        sys.stdout.write(f"\n{equal} of {len(daemons)} daemons have this report.\n")
        sys.stdout.flush()
        time.sleep(arguments.hold)
    return 0 if equal == len(daemons) else 1


def checked_conversation(folder: Path | None) -> Path:
    """Return the folder of a conversation; exit with its source if it is none."""
    if folder is None:
        sys.exit(f"Name a folder. {_SOURCE}")
    if not all((folder / each).is_file() for each in _FILES):
        sys.exit(f"No conversation was found in {folder}. {_SOURCE}")
    return folder


def _started(stack: ExitStack, folder: Path, number: int) -> DaemonProcess:
    home = folder / str(number)
    initialise(home, f"person {number}", "key-file", None)
    return stack.enter_context(DaemonProcess(home, embeddings=number < _AUTHORS))


def _circle(daemons: Sequence[DaemonProcess]) -> str:
    founder, *others = daemons
    founded = founder.ask("POST", "/v1/circles", {"name": "Replay", "alias": "0"})
    route = f"/v1/circles/{founded['id']}"
    for number, daemon in enumerate(others, start=1):
        ticket = founder.ask("POST", f"{route}/invites", {})["ticket"]
        daemon.ask("POST", "/v1/circles/join", {"ticket": ticket, "alias": str(number)})
    return route


def _publish(
    daemons: Sequence[DaemonProcess], route: str, texts: Mapping[bytes, str]
) -> dict[bytes, str]:
    """Publish all statements; return the id that each has in the circle."""
    ids = {}
    for number, (statement, text) in enumerate(texts.items()):
        author = daemons[number % _AUTHORS]
        author.ask("PUT", f"/v1/nodes/{number}", {"label": text})
        told = author.ask("PUT", f"{route}/contributions/{number}")
        ids[statement] = told["contribution"]["id"]
    _wait(daemons, route, lambda counts: counts["contributions"] == len(ids))
    return ids


def _pause(daemons: Sequence[DaemonProcess], *, is_paused: bool) -> None:
    for daemon in daemons:
        daemon.ask("POST", "/v1/sync", {"paused": is_paused})


def _wait(
    daemons: Sequence[DaemonProcess],
    route: str,
    holds: Callable[[Mapping[str, int]], bool],
) -> None:
    end = time.monotonic() + _PATIENCE_SECONDS
    for daemon in daemons:
        while not holds(daemon.ask("GET", route)["counts"]):
            if time.monotonic() > end:
                raise TimeoutError
            time.sleep(0.2)


if __name__ == "__main__":
    sys.exit(main())
