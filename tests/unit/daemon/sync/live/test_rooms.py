"""Rooms: durable before shown, few flushes, one culprit, and bounded memory."""

import asyncio
from collections.abc import Sequence

import pytest

from crdt.envelopes.payload import BodyChange
from crdt.errors import (
    ConflictError,
    DiskFullError,
    InvalidError,
    MalformedError,
    NotFoundError,
)
from crdt.graph.events import Event
from crdt.ids import NodeKey
from crdt.replica.results import Committed
from daemon.sync.live.bodies import MAX_EDITORS
from daemon.sync.live.editor import (
    FAULT,
    MALFORMED,
    MAX_OUTGOING,
    MAX_OUTGOING_BYTES,
    NO_NODE,
    NOT_STORED,
    REFUSED,
    RENAMED,
    SLOW,
    STOPPING,
    Editor,
    Ending,
)
from daemon.sync.live.room import MAX_WAITING
from daemon.sync.live.y_protocol import (
    Missing,
    StateVector,
    Update,
    YRefusal,
)
from tests.support.daemons.rooms import KEY, heard, joined, living, send


async def test_step_1_is_answered_by_both_steps() -> None:
    """A client is told what it lacks, then asked for what the body lacks."""
    async with living() as disk, joined(disk) as (room, editor):
        await send(room, editor, StateVector(b"mine"))

        assert await heard(editor, 2) == [
            Missing(b"lacks mine"),
            StateVector(b"state of mill"),
        ]


async def test_an_update_comes_back_when_it_is_durable() -> None:
    """Nobody sees an update before its commit; then all do, its author as well."""
    async with living() as disk, joined(disk) as (room, ada), joined(disk) as (_, bob):
        disk.is_free.clear()
        await send(room, ada, Update(b"one"))
        waiting = [asyncio.ensure_future(heard(each, 1)) for each in (ada, bob)]
        await disk.begun.wait()
        assert not any(each.done() for each in waiting)

        disk.is_free.set()

        assert [[Update(b"one")]] * 2 == await asyncio.gather(*waiting)


async def test_what_comes_meanwhile_shares_a_commit() -> None:
    """The first update is committed alone, all that came during it together."""
    async with living() as disk, joined(disk) as (room, editor):
        disk.is_free.clear()
        await send(room, editor, Update(b"0"))
        await disk.begun.wait()
        for number in range(1, 10):
            await send(room, editor, Missing(b"%d" % number))
        disk.is_free.set()
        await heard(editor, 10)

        assert [(b"0",), tuple(b"%d" % n for n in range(1, 10))] == disk.asked


HALF = Update(b"a\xef\xbf\xbd")
"""An update with U+FFFD, which stands for half a character."""


async def test_half_a_character_waits_for_the_other() -> None:
    """The client is asked what it has by now, and its answer is stored instead."""
    async with living() as disk, joined(disk) as (room, editor):
        await send(room, editor, HALF)
        await send(room, editor, Missing(b"an earlier answer"))
        disk.now_ms += 100
        assert await heard(editor, 1) == [StateVector(b"state of mill")]
        await send(room, editor, Update(b"later"))
        await send(room, editor, Missing(b"all"))
        assert await heard(editor, 1) == [Update(b"all")]
        assert disk.asked == [(b"all",)]


async def test_half_a_character_is_stored_if_nothing_follows() -> None:
    """Who leaves, does not answer or sends very much has lost nothing."""
    async with living() as disk, joined(disk) as (room, editor):
        await send(room, editor, HALF)
        await send(room, editor, Update(b"after it"))
    assert disk.asked == [(HALF.update, b"after it")]

    async with living() as disk, joined(disk) as (room, editor):
        await send(room, editor, HALF)
        disk.now_ms += 100
        await heard(editor, 1)
        disk.now_ms += 5000
        assert await heard(editor, 1) == [HALF]
        await send(room, editor, HALF)
        await send(room, editor, Update(bytes(70_000)))
        assert await heard(editor, 2) == [HALF, Update(bytes(70_000))]


async def test_the_last_to_leave_loses_nothing() -> None:
    """What a client sent before it left is stored after it has left."""
    async with living() as disk:
        async with joined(disk) as (room, editor):
            disk.is_free.clear()
            await send(room, editor, Update(b"first"))
            await disk.begun.wait()
            await send(room, editor, Update(b"last"))
        disk.is_free.set()

    assert [(b"first",), (b"last",)] == disk.asked


async def test_an_empty_answer_writes_nothing() -> None:
    """A client that has nothing new costs no commit."""
    async with living() as disk, joined(disk) as (room, editor):
        await send(room, editor, Missing(b"\x00\x00"))
        await send(room, editor, Update(b"one"))
        await heard(editor, 1)

        assert disk.asked == [(b"one",)]


async def test_only_the_culprit_is_let_go() -> None:
    """Of updates that were refused together the good ones are stored."""

    def trouble(updates: Sequence[bytes]) -> Exception | None:
        return InvalidError("update", "is forged") if b"bad" in updates else None

    async with living() as disk, joined(disk) as (room, ada), joined(disk) as (_, eve):
        disk.trouble = trouble
        disk.is_free.clear()
        await send(room, ada, Update(b"first"))
        await disk.begun.wait()
        await send(room, eve, Update(b"bad"))
        await send(room, ada, Update(b"good"))
        await send(room, eve, Update(b"after it"))
        disk.is_free.set()

        assert [Update(b"first"), Update(b"good")] == await heard(ada, 2)
        assert await eve.wait_ended() == REFUSED
        assert [YRefusal("update: is forged")] == await heard(eve, 1)
        assert await eve.next_message() is None
        assert ada.ending is None
        assert (b"after it",) not in disk.asked


async def test_letters_may_come_before_those_that_they_follow() -> None:
    """The client is asked for all that it has; it has to go only if that is no help."""

    def trouble(updates: Sequence[bytes]) -> Exception | None:
        return ConflictError("lacks letters") if b"later" in updates else None

    async with living() as disk, joined(disk) as (room, editor):
        disk.trouble = trouble
        await send(room, editor, Update(b"later"))
        assert await heard(editor, 1) == [StateVector(b"state of mill")]
        await send(room, editor, Missing(b"all"))
        assert await heard(editor, 1) == [Update(b"all")]

        await send(room, editor, Missing(b"later"))
        assert await editor.wait_ended() == REFUSED


@pytest.mark.parametrize(
    ("trouble", "ending"),
    [
        (NotFoundError("no note"), NO_NODE),
        (DiskFullError("full"), NOT_STORED),
        (ZeroDivisionError(), FAULT),
    ],
)
async def test_what_cannot_be_stored_ends_the_connection(
    trouble: Exception, ending: Ending
) -> None:
    """The client learns by the end of its connection that it has to send again."""
    async with living() as disk, joined(disk) as (room, editor):
        disk.trouble = lambda _: trouble
        await send(room, editor, Update(b"one"))

        assert await editor.wait_ended() == ending


async def test_a_room_that_failed_is_replaced() -> None:
    """After a fault of the daemon who comes again finds a room that works."""
    async with living() as disk, joined(disk) as (room, editor):
        disk.trouble = lambda _: ZeroDivisionError()
        await send(room, editor, Update(b"one"))
        await editor.wait_ended()
        disk.trouble = lambda _: None
        async with joined(disk) as (again, anew):
            assert again is not room
            disk.live.leave(room, editor)
            await send(again, anew, Update(b"two"))
            assert [Update(b"two")] == await heard(anew, 1)


@pytest.mark.parametrize(
    ("trouble", "ending"),
    [
        (NotFoundError("no note"), NO_NODE),
        (DiskFullError("full"), NOT_STORED),
        (MalformedError("no state vector"), MALFORMED),
    ],
)
async def test_what_cannot_be_read_ends_the_connection(
    trouble: Exception, ending: Ending
) -> None:
    """A step 1 that cannot be answered ends the connection with the reason."""
    async with living() as disk, joined(disk) as (room, editor):
        disk.trouble = lambda _: trouble
        await send(room, editor, StateVector(b"mine"))

        assert editor.ending == ending


@pytest.mark.parametrize("data", [b"", b"\x04", b"\x00\x02\x05", b"\x02\x00\x01x"])
async def test_no_message_ends_the_connection(data: bytes) -> None:
    """Bytes that are no message, or none that a client sends, end the connection."""
    async with living() as disk, joined(disk) as (room, editor):
        await room.receive(editor, data)

        assert editor.ending == MALFORMED


async def test_who_sends_too_much_waits() -> None:
    """Beyond the bound a client is not read from until the disk has taken some."""
    async with living() as disk, joined(disk) as (room, editor):
        disk.is_free.clear()
        await send(room, editor, Update(b"0"))
        await disk.begun.wait()
        for number in range(MAX_WAITING):
            await send(room, editor, Update(b"%d" % number))
        late = asyncio.ensure_future(send(room, editor, Update(b"late")))
        for _ in range(5):
            await asyncio.sleep(0)
        assert not late.done()

        disk.is_free.set()
        await late
        await heard(editor, 1 + MAX_WAITING + 1)

        assert [1, MAX_WAITING, 1] == [len(each) for each in disk.asked]


@pytest.mark.parametrize("size", [1, MAX_OUTGOING_BYTES // 4 + 1])
async def test_who_reads_too_slowly_is_let_go(size: int) -> None:
    """A queue that nobody empties ends, and holds no memory after that."""
    editor = Editor()
    sent = 0
    while editor.ending is None:
        editor.send(bytes(size))
        sent += 1

    assert editor.ending == SLOW
    assert (sent - 1) * size <= MAX_OUTGOING_BYTES
    assert sent - 1 <= MAX_OUTGOING
    assert await editor.next_message() is None


async def test_one_large_message_is_let_through() -> None:
    """A body that is larger than the bound reaches a client that reads."""
    editor = Editor()
    editor.send(bytes(MAX_OUTGOING_BYTES + 1))

    assert editor.ending is None
    assert await editor.next_message() == bytes(MAX_OUTGOING_BYTES + 1)


async def test_changes_from_elsewhere_are_shown() -> None:
    """What became durable by another way reaches the clients of its body alone."""
    async with living() as disk, joined(disk) as (_, editor):
        changes = [BodyChange(NodeKey("roof"), b"else"), BodyChange(KEY, b"there")]
        disk.live.show_commit(Committed(1, (), bodies=changes))

        assert [Update(b"there")] == await heard(editor, 1)


async def test_a_deleted_node_ends_its_clients() -> None:
    """The clients of a node that was deleted leave, those of others stay."""
    async with living() as disk, joined(disk) as (_, editor):
        disk.live.show_commit(Committed(1, [Event("node.deleted", "roof")]))
        assert editor.ending is None

        disk.live.show_commit(Committed(2, [Event("node.deleted", KEY)]))

        assert editor.ending == NO_NODE


async def test_a_text_with_other_ids_ends_its_clients() -> None:
    """The clients of a body have letters that are not in it any more."""
    async with living() as disk, joined(disk) as (_, editor):
        disk.live.show_commit(Committed(1, (), renamed=[NodeKey("roof")]))
        assert editor.ending is None

        disk.live.show_commit(Committed(1, (), renamed=[KEY]))

        assert editor.ending == RENAMED


async def test_all_clients_can_be_sent_away() -> None:
    """When the daemon stops every client leaves."""
    async with living() as disk, joined(disk) as (_, editor):
        disk.live.stop()
        assert editor.ending == STOPPING


async def test_there_is_a_limit_on_clients() -> None:
    """Beyond it nobody may join until somebody leaves."""
    async with living() as disk:
        all_of = [disk.live.join(KEY) for _ in range(MAX_EDITORS)]
        with pytest.raises(ConflictError):
            disk.live.join(KEY)
        for room, editor in all_of:
            disk.live.leave(room, editor)
        async with joined(disk):
            pass
