"""A file on its way in: in groups, with little waiting, and it always ends."""

import asyncio
import json
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from functools import partial
from itertools import count
from typing import Final

import pytest

from crdt.errors import DiskFullError, InvalidError, RefusedError
from crdt.graph.energy import EMPTY_LANDMARK, HALF_LIFE, add_pulse
from crdt.graph.limits import format_accumulator
from crdt.graph.records import Node
from crdt.ids import DeviceId
from crdt.read_model.rows import read_node
from crdt.replica.replica import Replica
from daemon.core.writer.owner import Owner
from daemon.formats import tar
from daemon.formats.formats import FORMATS
from daemon.formats.tar import ArchivedFile
from daemon.notes.imports.importing import ImportProgress, take_in_steps
from daemon.notes.imports.plain_import import PlainImport
from tests.support.replicas.linkers import linker_of
from tests.support.replicas.replicas import START_MS, Device, scratch_folder

LINES: Final = 5_000
JSONL: Final = FORMATS["jsonl"]


def lines(number: int) -> bytes:
    """Return lines of nodes."""
    return b"".join(
        json.dumps({"key": f"n{place}", "label": "x"}).encode() + b"\n"
        for place in range(number)
    )


async def chunked(content: bytes, size: int = 1000) -> AsyncIterator[bytes]:
    """Yield `content` in pieces."""
    for start in range(0, len(content), size):
        yield content[start : start + size]


async def import_stream(owner, file_format, chunks, wall_ms, report, *, request=None):
    """Import a stream that has no name."""
    plain = PlainImport(linker_of, wall_ms, request)
    await take_in_steps(
        owner, lambda e: plain.steps(file_format.read(e)), chunks, report
    )


class Importer:
    """An owner, and what was reported of imports into it."""

    def __init__(self, owner: Owner, replica: Replica) -> None:
        self.owner = owner
        self.replica = replica
        self.taken: list[ImportProgress] = []

    async def take_in(self, chunks: AsyncIterator[bytes]) -> None:
        """Import a stream of JSON lines."""
        await import_stream(self.owner, JSONL, chunks, lambda: START_MS, self._report)

    async def take_in_notes(self, notes: dict[str, str], request: bytes) -> None:
        """Import a folder of notes."""
        files = [
            ArchivedFile(f"{name}.md", text.encode(), START_MS)
            for name, text in notes.items()
        ]
        await import_stream(
            self.owner,
            FORMATS["markdown"],
            chunked(b"".join(tar.write(files))),
            lambda: START_MS,
            self._report,
            request=request,
        )

    async def _report(self, taken: ImportProgress) -> None:
        self.taken.append(taken)

    @property
    def applied(self) -> int:
        """How many items were reported as applied."""
        return sum(each.applied for each in self.taken)


@asynccontextmanager
async def importing(
    told: Callable[[int, int], None] = lambda first, size: None,
) -> AsyncIterator[Importer]:
    """Run an owner on a new replica."""
    with scratch_folder() as home, Device(home).running() as replica:
        owner = Owner(
            lambda: replica,
            lambda: START_MS,
            lambda: 0,
            lambda committed: told(committed.first_event, len(committed.events)),
        )
        async with owner:
            yield Importer(owner, replica)


async def test_what_is_reported_is_durable() -> None:
    """Each report comes after its group is there, and all of it is reported."""
    async with importing() as importer:
        await importer.take_in(chunked(lines(LINES)))

        assert importer.applied == importer.replica.totals.nodes == LINES
        assert len(importer.taken) > 1


async def test_commits_are_told_in_order_with_those_of_others() -> None:
    """While others write, watchers learn of all commits by dense numbers."""
    places: list[tuple[int, int]] = []
    async with importing(lambda first, size: places.append((first, size))) as importer:
        busy = asyncio.ensure_future(importer.take_in(chunked(lines(LINES))))
        for number in count():
            if busy.done():
                break
            pulse = json.dumps({"key": f"other{number}", "label": "x"}).encode()
            await importer.take_in(chunked(pulse))
        await busy
        await importer.owner.run(lambda _: None)

    following = 1
    for first, size in places:
        assert first == following
        following += size
    assert following > LINES


async def test_parts_that_fail_are_named() -> None:
    """What is refused is reported by its name, with its error; the rest is applied."""
    odd = {"key": "b", "created_at": "2026-01-01T00:00:00Z", "version": 0}
    content = b'{"key":"a"}\n' + json.dumps(odd).encode()
    async with importing() as importer:
        await importer.take_in(chunked(content))

    (taken,) = importer.taken
    assert taken.applied == 1
    assert [each.item for each in taken.refusals] == ["b"]
    assert all(isinstance(each.error, RefusedError) for each in taken.refusals)


@pytest.mark.parametrize("behind", [0, 100_000])
async def test_what_makes_no_sense_ends_the_import(behind: int) -> None:
    """Whole groups before the fault stand; whoever still sends is not kept waiting."""
    later_version = b'{"fractality":"export","version":99}\n'
    content = lines(LINES) + later_version + b"x\n" * behind
    async with importing() as importer:
        with pytest.raises(InvalidError, match=f"line {LINES + 1}"):
            await importer.take_in(chunked(content, 100))

        assert importer.applied == importer.replica.totals.nodes


async def test_a_stream_that_breaks_off_raises_what_broke_it() -> None:
    """The sender's own failure comes out, and the reading thread has ended."""

    async def breaking() -> AsyncIterator[bytes]:
        yield lines(LINES)
        raise ConnectionResetError

    async with importing() as importer:
        with pytest.raises(ConnectionResetError):
            await importer.take_in(breaking())

        assert importer.applied == importer.replica.totals.nodes > 0


async def test_a_cancelled_import_ends() -> None:
    """Cancelling an import that waits for its sender ends both."""
    begun = asyncio.Event()

    async def silent() -> AsyncIterator[bytes]:
        yield lines(10)
        begun.set()
        await asyncio.Event().wait()

    async with importing() as importer:
        busy = asyncio.ensure_future(importer.take_in(silent()))
        await begun.wait()
        busy.cancel()
        with pytest.raises(asyncio.CancelledError):
            await busy


async def test_little_is_taken_before_it_is_needed() -> None:
    """While the owner is busy, no more than a few chunks are asked for."""
    asked = 0

    async def counted() -> AsyncIterator[bytes]:
        nonlocal asked
        async for chunk in chunked(lines(8_000), 10_000):
            asked += 1
            yield chunk

    async with importing() as importer:
        importer_waits = asyncio.Event()

        async def report(taken: ImportProgress) -> None:
            importer_waits.set()
            await asyncio.sleep(0)
            seen.append(asked)

        seen: list[int] = []
        await import_stream(importer.owner, JSONL, counted(), lambda: START_MS, report)

    # 2,000 lines make a group, of which a chunk holds about 350.
    assert importer_waits.is_set()
    assert seen[0] <= 16


async def test_a_full_disk_ends_the_import() -> None:
    """An error of the store comes out as it is; what was reported is there."""
    async with importing() as importer:
        writer = importer.replica._connection  # noqa: SLF001  # to bound its file
        writer.pragma("max_page_count", writer.pragma("page_count") + 600)
        with pytest.raises(DiskFullError):
            await importer.take_in(chunked(lines(20_000)))
        writer.pragma("max_page_count", 1 << 30)

        assert importer.applied == importer.replica.totals.nodes


async def test_one_odd_field_does_not_cost_the_node() -> None:
    """A node without a label is called by its key; a field without a name gets one."""
    content = (
        b'{"key":"c","label":"","body":"A text."}\n'
        b'{"key":"d","label":"Keel","metadata":{"":"no name","e":1}}\n'
    )
    async with importing() as importer:
        await importer.take_in(chunked(content))
        nodes = shown(importer.replica)

    assert [(node.label, node.metadata) for node in nodes] == [
        ("c", {}),
        ("Keel", {"unnamed": "no name", "e": 1}),
    ]
    assert not any(taken.refusals for taken in importer.taken)


def shown(replica: Replica) -> list[Node]:
    """Return the nodes c and d."""
    numbers = map(replica.index.keys.number, "cd")
    found = [replica.read_store(partial(read_node, number=n)) for n in numbers]
    return [node for node in found if node is not None]


async def test_what_changed_is_counted() -> None:
    """The same again changes nothing; another text is a change."""
    notes = {"a": "[[b]] #tag", "b": "b", "c": "# Title\n\n- [ ] a task"}
    async with importing() as importer:
        await importer.take_in_notes(notes, b"1")
        assert sum(each.changed for each in importer.taken) == importer.applied > 0

        importer.taken.clear()
        await importer.take_in_notes(notes, b"2")
        assert importer.applied > 0
        assert sum(each.changed for each in importer.taken) == 0

        await importer.take_in_notes({**notes, "a": "[[b]] #tag now"}, b"3")
        assert sum(each.changed for each in importer.taken) == 1


async def test_energy_from_a_file_is_a_change() -> None:
    """Also if the node itself is as it was; the same energy again is none."""
    giver = format_accumulator(DeviceId(b"g" * 16), HALF_LIFE)
    given = {giver: add_pulse(EMPTY_LANDMARK, 3, START_MS)}
    line = {"key": "a", "label": "a", "created_at": "2026-01-01T00:00:00Z"}
    async with importing() as importer:
        for energy in ({}, given, given):
            content = json.dumps({**line, "accumulators": energy}).encode()
            await importer.take_in(chunked(content))

    assert [each.changed for each in importer.taken] == [1, 1, 0]
