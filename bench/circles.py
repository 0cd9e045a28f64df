"""Measures how fast a circle's contributions are checked, stored and read again."""

import asyncio
import os
import random
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from bench.contributions import DIMENSION
from bench.report import Figure, spread
from consensus.records.contribution import contribute, sign_contribution
from consensus.rule.parameters import QUOTA
from crdt.circle_records.items import ItemKind
from crdt.ids import SpaceId
from crdt.keys.identity import Identity, new_identity
from crdt.roster.circle_keys import CircleIdentity, circle_identity
from crdt.roster.circle_membership import CircleMembership
from crdt.roster.circle_roster import (
    apply_to_circle,
    decode_founding,
    found_circle,
    invite,
)
from crdt.store.circles.circles import read_circles
from crdt.store.database import Connection, Database
from crdt.store.sqlite_errors import store_errors
from daemon.circles.records.opening import begin_circle, open_circle
from daemon.circles.records.records import CircleRecords
from daemon.core.clocks import Clocks

LARGEST: Final = 10_000
_BATCH: Final = 64
"""Roughly the number of records in one sync message."""
_KIND: Final = ItemKind.CONTRIBUTION
CLOCKS: Final = Clocks(
    wall_ms=lambda: time.time_ns() // 1_000_000,
    steady_ms=lambda: 0,
    awake_ms=lambda: 0,
    randomness=os.urandom,
    dice=random.random,
)
_TICK_SECONDS: Final = 0.001


class UnservedStore:
    """The store that `CircleRecords` reads and writes, without the owner's thread."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection

    async def read[Found](self, read: Callable[[Connection], Found]) -> Found:
        """Call `read` with the database connection, and return its result."""
        with store_errors():
            return read(self._connection)

    async def write(self, write: Callable[[Connection], None]) -> None:
        """Run `write` in a transaction."""
        with store_errors(), self._connection:
            write(self._connection)


def measure_circle(count: int, seed: int) -> Iterator[Figure]:
    """Yield the figures of a circle with `count` contributions, up to 10,000."""
    if count > LARGEST:
        return
    with TemporaryDirectory(prefix="fractality-bench-") as folder:
        yield from asyncio.run(_measured(Path(folder), count, seed))


async def _measured(home: Path, count: int, seed: int) -> list[Figure]:
    own = made_up_person(0, seed)
    encoded, keys = found_circle(
        own, SpaceId(bytes(16)), bytes(32), name="bench", preset=0
    )
    founding = decode_founding(encoded)
    founder = circle_identity(own, founding)
    membership = CircleMembership.of(founder.author, keys, [founding])
    members: list[CircleIdentity] = []
    for number in range(1, 1 + -(-count // QUOTA)):
        member = circle_identity(made_up_person(number, seed), founding)
        applicant = apply_to_circle(member.author, founding.space)
        membership = membership.with_own_statement(
            lambda roster, author, keys, applicant=applicant: invite(  # type: ignore[misc]  # bound at once
                roster, author, keys, applicant
            )
        )
        members.append(member)
    contents = [_content(members[n % len(members)], n) for n in range(count)]
    with Database(home, bytes(32)) as database:
        store = UnservedStore(database.writer)
        await begin_circle(store, encoded, membership)
        (stored,) = read_circles(database.writer)
        records = await open_circle(store, stored, own, CLOCKS)
        figures = await _measure_keeping(records, contents)
        started = time.perf_counter()
        records = await open_circle(store, stored, own, CLOCKS)
        seconds = time.perf_counter() - started
        figures.append(Figure("a circle opened", count, "s", seconds))
        started = time.perf_counter()
        found = await records.contributions()
        seconds = time.perf_counter() - started
        figures.append(Figure("all contributions read", len(found), "s", seconds))
    return figures


async def _measure_keeping(
    records: CircleRecords, contents: list[bytes]
) -> list[Figure]:
    """Store contributions in batches; return speed and delay of the event loop."""
    stalls: list[float] = []
    ticking = asyncio.create_task(_tick(stalls))
    batches: list[float] = []
    for start in range(0, len(contents), _BATCH):
        started = time.perf_counter()
        kept = await records.keep(_KIND, contents[start : start + _BATCH])
        batches.append((time.perf_counter() - started) * 1000)
        if kept.refused:
            message = f"{kept.refused.total()} contributions were refused"
            raise RuntimeError(message)
    ticking.cancel()
    count = len(contents)
    return [
        Figure("contributions kept", count, "per s", count / sum(batches) * 1000),
        spread(f"{_BATCH} contributions kept", count, "ms", batches),
        Figure("event loop late while keeping", count, "ms", max(stalls)),
    ]


async def _tick(stalls: list[float]) -> None:
    while True:
        started = time.perf_counter()
        await asyncio.sleep(_TICK_SECONDS)
        stalls.append((time.perf_counter() - started - _TICK_SECONDS) * 1000)


def made_up_person(number: int, seed: int) -> Identity:
    """Return the same identity for the same number and seed."""
    entropy = (seed << 32 | number).to_bytes(32)
    return new_identity(entropy, entropy + entropy, "bench", "bench")


def _content(author: CircleIdentity, number: int) -> bytes:
    contribution = contribute(
        author.circle,
        author.author_key,
        number.to_bytes(16),
        number + 1,
        text=f"Of thought number {number} there are a few words, as of others.",
        model=bytes(8),
        vector=bytes([127]) + bytes(DIMENSION - 1),
        epoch=2900,
    )
    signature = sign_contribution(author.author.signing_key(), contribution)
    return contribution.encoded + signature
