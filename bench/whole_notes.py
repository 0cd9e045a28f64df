"""Measures a new member in a circle of whole notes: `python -m bench.whole_notes`.

The founder's store is filled with the made-up posts of ten members. Then the founder
and the new member run as real daemons on loopback, with the English model. Prints the
figures as JSON, and exits with 1 if one misses its target.
"""

import argparse
import asyncio
import json
import sys
import time
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from pathlib import Path
from random import Random
from statistics import median
from tempfile import TemporaryDirectory
from typing import Final

from bench.circles import CLOCKS, UnservedStore, made_up_person
from bench.process import DaemonProcess
from bench.report import machine
from bench.resonance import embed
from consensus.embedding.model_folder import find_model, folder_tag
from consensus.records.contribution import (
    Contribution,
    contribute,
    epoch_at,
    sign_contribution,
)
from consensus.records.excerpt import sign_excerpt, write_excerpt
from consensus.records.reply import ReplyRecord, sign_reply
from consensus.records.whole_note import (
    MAX_WHOLE_NOTE_BYTES,
    sign_whole_note,
    write_whole_note,
)
from crdt.circle_records.items import ItemKind
from crdt.index.quantised_vectors import quantise
from crdt.keys.crypto import SigningKey
from crdt.roster.circle_keys import circle_identity
from crdt.roster.circle_roster import apply_to_circle, decode_founding, invite
from crdt.store.circles.circles import read_circles
from crdt.store.database import Database
from daemon.circles.records.opening import open_circle
from daemon.circles.records.records import CircleRecords
from daemon.core.home.setup import initialise, load_secrets, open_key

MEMBERS: Final = 10
LIST_TARGET_MS: Final = 300
POST_TARGET_SECONDS: Final = 5
_CIRCLE: Final = "/v1/circles/bench"
_LIST: Final = f"{_CIRCLE}/posts?limit=50"
_TIMEOUT_SECONDS: Final = 600
_VOCABULARY: Final = (
    "river engine garden theorem violin harbour protein castle market glacier cache"
    " sonnet enzyme bridge treaty comet fossil ledger circuit forest vaccine opera"
    " desert matrix kernel pottery senate lantern orchard turbine dialect reef"
)


def main() -> int:
    """Print the figures, and return the exit status."""
    parser = argparse.ArgumentParser("bench.whole_notes", description=__doc__)
    parser.add_argument(
        "--notes", type=int, default=5000, choices=(500, 5000), help="in the circle"
    )
    count = parser.parse_args().notes
    sys.stdout.write(machine() + "\n")
    with TemporaryDirectory(prefix="fractality-bench-") as folder:
        homes = filled_homes(Path(folder), MEMBERS, count)
        with DaemonProcess(homes[0]) as founder, DaemonProcess(homes[1]) as reader:
            figures = _measure_joining(founder, reader, count)
            delays = [_seconds_to_show(founder, reader, each) for each in range(5)]
            reader.restart(reader.program)
            lists = [*map(reader.reader(), [_LIST] * 20)]
    figures |= {
        "new post, median s": median(delays),
        "new post, slowest s": max(delays),
        "list, first after a start ms": lists[0],
        "list, median ms": median(lists),
        "list, slowest ms": max(lists),
    }
    rounded = {name: round(value, 2) for name, value in figures.items()}
    sys.stdout.write(json.dumps(rounded, indent=2) + "\n")
    is_fast = max(lists) <= LIST_TARGET_MS and max(delays) <= POST_TARGET_SECONDS
    return 0 if is_fast and figures["whole notes by then"] < count else 1


def filled_homes(
    folder: Path, members: int, count: int, replies: int = 0
) -> list[Path]:
    """Return the home of a founder whose circle has `count` posts, and an empty one."""
    model = find_model(None)
    if model is None or (tag := folder_tag(model)) is None:
        sys.exit("The English model is missing: run 'fractality model'.")
    homes = [folder / name for name in ("founder", "reader")]
    for home in homes:
        initialise(home, home.name, "key-file", None)
    with DaemonProcess(homes[0]) as founder:
        founder.ask("POST", "/v1/circles", {"name": "bench"})
    titles = _titles(model, count // 4)
    asyncio.run(_fill(homes[0], count, tag, titles, members=members, replies=replies))
    return homes


def _titles(model: Path, count: int) -> dict[str, bytes]:
    """Return about `count` titles with their vectors."""
    dice = Random(0)
    titles = [" ".join(dice.sample(_VOCABULARY.split(), 4)) for _ in range(count)]
    vectors = (each.tobytes() for each in quantise(embed(model, titles)))
    return dict(zip(titles, vectors, strict=True))


async def _fill(
    home: Path,
    count: int,
    model: bytes,
    vectors: Mapping[str, bytes],
    *,
    members: int,
    replies: int,
) -> None:
    """Add members, `count` whole notes and replies to a stopped daemon's circle."""
    with Database(home, open_key(home, None, environment={}).key) as database:
        (stored,) = read_circles(database.writer)
        own = load_secrets(database.writer).identity
        records = await open_circle(UnservedStore(database.writer), stored, own, CLOCKS)
        founding = decode_founding(stored.founding, stored.id)
        for member in range(members):
            who = circle_identity(made_up_person(member, 0), founding)
            applicant = apply_to_circle(who.author, founding.space)
            await records.add_statement(partial(invite, applicant=applicant))
            titles = Random(member).sample([*vectors], count // members)
            posts = [
                contribute(
                    who.circle,
                    who.author_key,
                    number.to_bytes(16),
                    number + 1,
                    text=title,
                    model=model,
                    vector=vectors[title],
                    epoch=epoch_at(CLOCKS.wall_ms()),
                )
                for number, title in enumerate(titles)
            ]
            await _store(records, who.author.signing_key(), posts)
            await _reply(records, who.author.signing_key(), replies // members)


async def _reply(records: CircleRecords, key: SigningKey, count: int) -> None:
    """Store a member's replies, so that the first posts get one of each member."""
    replies = (
        ReplyRecord(
            circle=records.circle,
            author=key.public_key,
            slot=number.to_bytes(16),
            sequence=0,
            post_author=post.author,
            post_reference=post.slot,
            text=_text(Random(number))[:300],
        )
        for number, post in enumerate(records.arrivals.latest_first()[::-1][:count])
    )
    await records.keep(
        ItemKind.REPLY, [e.encoded + sign_reply(key, e) for e in replies]
    )


async def _store(
    records: CircleRecords, key: SigningKey, posts: Sequence[Contribution]
) -> None:
    texts = [_text(Random(each.text)) for each in posts]
    excerpts = [
        write_excerpt(post, 1, text[:1000])
        for post, text in zip(posts, texts, strict=True)
    ]
    notes = map(write_whole_note, excerpts, texts, strict=True)
    signed = {
        ItemKind.CONTRIBUTION: [e.encoded + sign_contribution(key, e) for e in posts],
        ItemKind.EXCERPT: [e.encoded + sign_excerpt(key, e) for e in excerpts],
        ItemKind.WHOLE_NOTE: [e.encoded + sign_whole_note(key, e) for e in notes],
    }
    for kind, contents in signed.items():
        await records.keep(kind, contents)


def _text(dice: Random) -> str:
    """Return a note. As in real vaults, the median has 1.8 kB, and 2 % reach 16 kB."""
    size = min(round(dice.lognormvariate(7.5, 1.06)), MAX_WHOLE_NOTE_BYTES)
    words = _VOCABULARY.split()
    lines = (" ".join(dice.choices(words, k=20)) for _ in range(size // 100 + 1))
    return ".\n\n".join(lines)[:size]


def _measure_joining(
    founder: DaemonProcess, reader: DaemonProcess, count: int
) -> dict[str, float]:
    """Return the seconds from joining until titles, topics and whole notes came."""
    ticket = founder.ask("POST", f"{_CIRCLE}/invites", {})["ticket"]
    started, figures = time.perf_counter(), {}
    reader.ask("POST", "/v1/circles/join", {"ticket": ticket})
    _wait(lambda: reader.ask("GET", _LIST)["total"] == count)
    figures["all titles s"] = time.perf_counter() - started
    figures["topics"] = reader.ask("GET", f"{_CIRCLE}/topics?limit=20")["total"]
    figures["topics s"] = time.perf_counter() - started
    figures["whole notes by then"] = _whole_notes(reader)
    _wait(lambda: reader.ask("GET", _CIRCLE)["in_step"])
    _wait(lambda: _whole_notes(reader) == count)
    figures["all whole notes s"] = time.perf_counter() - started
    return figures


def _whole_notes(reader: DaemonProcess) -> int:
    path = f"{_CIRCLE}/posts?limit=1000"
    pages = [reader.ask("GET", path)]
    while cursor := pages[-1]["next"]:
        pages.append(reader.ask("GET", f"{path}&cursor={cursor}"))
    return sum(each["whole"] for page in pages for each in page["items"])


def _seconds_to_show(
    founder: DaemonProcess, reader: DaemonProcess, number: int
) -> float:
    """Post a whole note; return the seconds until an event leads the reader to it."""
    key, title = f"new{number}", f"New note {number}"
    founder.ask("PUT", f"/v1/nodes/{key}", {"label": title})
    item = {"key": key, "title": title, "excerpt": "New.", "whole": "New. " * 3000}
    request = {"items": [item], "with_excerpts": True, "with_whole_notes": True}
    events = reader.follow("/v1/events")
    next(events)
    started = time.perf_counter()
    founder.ask("POST", f"{_CIRCLE}/note-posts", request)
    for line in events:
        if "circle.changed" in line:
            first = reader.ask("GET", _LIST)["items"][0]
            if first["title"] == title and first["whole"]:
                return time.perf_counter() - started
        if time.perf_counter() - started > _TIMEOUT_SECONDS:
            break
    message = "the new post did not show"
    raise TimeoutError(message)


def _wait(holds: Callable[[], bool]) -> None:
    deadline = time.perf_counter() + _TIMEOUT_SECONDS
    while not holds():
        if time.perf_counter() > deadline:
            message = "the new member did not get all records"
            raise TimeoutError(message)
        time.sleep(0.2)


if __name__ == "__main__":
    sys.exit(main())
