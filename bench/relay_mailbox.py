"""Measures the mailbox of a relay, on the PostgreSQL server that it brings."""

import asyncio
import time
from collections.abc import Iterator
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from typing import Final

from bench.report import Figure, spread
from crdt.ids import DeviceId, SpaceId
from relay.database.embedded_server import EmbeddedServer
from relay.database.mailbox import Mailbox
from relay.database.stored_space import NewEnvelope

DEVICES: Final = 100
"""Each device has a space of its own."""
ENVELOPES: Final = 2000
"""The number of envelopes per device."""
AT_ONCE: Final = 20
ENVELOPE_BYTES: Final = 300
PAGE_BYTES: Final = 256 * 1024
_ALONE: Final = 500
_QUOTA: Final = 2**40


def measure_mailbox(seed: int) -> Iterator[Figure]:
    """Yield how fast envelopes are stored durably, and read again."""
    with TemporaryDirectory(prefix="fractality-bench-") as folder:
        Path(folder).chmod(0o755)  # the server may run under another account
        yield from asyncio.run(_measured(Path(folder, "database"), Random(seed)))


async def _measured(folder: Path, rng: Random) -> list[Figure]:
    async with EmbeddedServer(folder) as dsn, Mailbox(dsn) as mailbox:
        identities = [rng.randbytes(16) for _ in range(DEVICES + 1)]
        for identity in identities:
            await mailbox.register(SpaceId(identity), bytes(32), _QUOTA)
        alone = [
            await _give(mailbox, identities[0], rng, number, 1)
            for number in range(_ALONE)
        ]
        started = time.perf_counter()
        await asyncio.gather(
            *(_give_all(mailbox, each, rng) for each in identities[1:])
        )
        stored = DEVICES * ENVELOPES / (time.perf_counter() - started)
        started = time.perf_counter()
        counts = await asyncio.gather(
            *(_read_all(mailbox, each) for each in identities[1:])
        )
        read = sum(counts) / (time.perf_counter() - started)
    return [
        spread("an envelope stored by a relay", 0, "ms", alone),
        Figure(f"envelopes of {DEVICES} devices stored by a relay", 0, "/s", stored),
        Figure(f"envelopes read from a relay by {DEVICES} devices", 0, "/s", read),
    ]


async def _give_all(mailbox: Mailbox, identity: bytes, rng: Random) -> None:
    for after in range(0, ENVELOPES, AT_ONCE):
        await _give(mailbox, identity, rng, after, AT_ONCE)


async def _give(
    mailbox: Mailbox, identity: bytes, rng: Random, after: int, count: int
) -> float:
    """Store envelopes; return how many milliseconds that took."""
    new = [
        NewEnvelope(
            DeviceId(identity), number, bytes(32), rng.randbytes(ENVELOPE_BYTES)
        )
        for number in range(after + 1, after + count + 1)
    ]
    started = time.perf_counter()
    await mailbox.append(SpaceId(identity), new)
    return (time.perf_counter() - started) * 1000


async def _read_all(mailbox: Mailbox, identity: bytes) -> int:
    """Return how many envelopes a device has, read page by page."""
    count = 0
    while page := await mailbox.envelopes(
        SpaceId(identity), DeviceId(identity), count, PAGE_BYTES
    ):
        count += len(page)
    return count
