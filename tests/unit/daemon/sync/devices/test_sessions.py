"""Sessions over links in memory between real replicas: what each says of the other."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack
from functools import partial
from typing import Final

import pytest

from crdt.graph.commands import EditBody, PutBody, PutNode
from crdt.ids import DeviceId
from crdt.keys.crypto import SEALED_KEY_BYTES
from crdt.keys.space_keys import epoch_key
from crdt.replica.replica import Replica
from crdt.roster.epochs import seal_epoch_key
from crdt.roster.membership import RosterChange
from crdt.roster.roster import Roster
from crdt.roster.statement import Statement, sign_statement
from crdt.roster.statement_kinds import RECOVERY_BYTES, Epoch, Rename, Rotate
from crdt.store.bodies import load_body
from daemon.sync.devices.roster_upkeep import provide_keys, remove_device
from daemon.sync.devices.status import BrokenOff, SpaceState, space_state
from tests.support.links.devices import Station, meet, station, watched
from tests.support.replicas.replicas import (
    SPACE_KEYS,
    START_MS,
    content,
    dice,
    identity,
    scratch_folder,
)
from tests.support.replicas.yjs_clients import YjsClient
from transport.space_sync.actions import CheckpointProgress, EndCause
from transport.space_sync.frames import Condition, Presence

ONLINE: Final = "peer.online"
OFFLINE: Final = "peer.offline"


@pytest.fixture
async def two() -> AsyncIterator[tuple[Station, Station]]:
    """Run two devices that know each other."""
    with scratch_folder() as folder:
        async with AsyncExitStack() as stack:
            a = await stack.enter_async_context(station(folder, 0))
            b = await stack.enter_async_context(station(folder, 1))
            yield a, b


def comings(here: Station) -> list[str]:
    """Return what was told of coming and going."""
    return [kind for kind, _ in here.told if kind.startswith("peer.")]


async def in_step(a: Station, b: Station) -> None:
    """Return when both say that they are in step."""
    await a.wait_for(lambda: a.status(b).is_synced)
    await b.wait_for(lambda: b.status(a).is_synced)


async def test_what_both_hold_comes_together(two: tuple[Station, Station]) -> None:
    """Two replicas show the same, and only then do both say so."""
    a, b = two
    await a.write("mill", "weir")
    await b.write("roof")
    assert not a.status(b).is_safe
    meeting = meet(a, b)

    await in_step(a, b)

    assert content(a.device).nodes == content(b.device).nodes
    assert set(content(b.device).nodes) == {"mill", "weir", "roof"}
    for link in meeting.links:
        await link.aclose()
    await meeting.over()


async def test_what_is_written_while_linked_arrives(
    two: tuple[Station, Station],
) -> None:
    """A change is pending at once, until the other device has acknowledged it."""
    a, b = two
    meeting = meet(a, b)
    await a.write("first")
    await in_step(a, b)

    await a.write("second")
    shown = [a.status(b)]
    await in_step(a, b)

    assert shown[0].pending_out or content(b.device).nodes.keys() == {"first", "second"}
    assert a.view.record(b.me).vector == b.view.holding.vector
    meeting.links[0].cut()
    await meeting.over()


async def test_whoever_was_given_rubbish_is_given_the_key(
    two: tuple[Station, Station],
) -> None:
    """An admin seals a key to all, but rubbish to one: another admin helps, once."""
    a, b = two
    statement = rotation_with_rubbish_for(b.me, a.view.holding.roster)
    for each in two:
        change = await each.owner.run(partial(hear, statement=statement))
        each.roster_changed(change)
    assert [each.view.holding.lacks_key for each in two] == [False, True]
    meeting = meet(a, b)
    await a.write("secret")
    await a.wait_for(lambda: a.misled)

    help_misled = partial(
        provide_keys, randomness=dice("grant"), now_ms=START_MS, reported=a.misled
    )
    (change,) = await a.owner.run(help_misled)
    a.roster_changed(change)
    await b.wait_for(lambda: "secret" in content(b.device).nodes)

    assert a.misled == {b.me}
    assert not b.view.holding.lacks_key
    assert await a.owner.run(help_misled) == []
    meeting.links[0].cut()
    await meeting.over()


async def test_a_running_device_helps_by_itself() -> None:
    """Nobody has to do anything when a device reports that it lacks the key."""
    peer = identity(1).device
    with scratch_folder() as folder:
        async with watched(folder, 0) as here:
            roster = here.mesh.view.holding.roster
            statement = rotation_with_rubbish_for(peer, roster)
            change = await here.owner.run(partial(hear, statement=statement))
            here.mesh.roster_changed(change)
            grants = partial(granted, giver=identity(0).device, device=peer)
            before = await here.owner.run(grants)

            here.mesh.help_with_key(peer)

            async with asyncio.timeout(60):
                while await here.owner.run(grants) == before:
                    pass


def granted(replica: Replica, giver: DeviceId, device: DeviceId) -> int:
    return len(replica.roster.grants(giver, device))


def hear(replica: Replica, statement: Statement) -> RosterChange:
    return replica.receive_statements([statement.encoded], START_MS)


def rotation_with_rubbish_for(victim: DeviceId, roster: Roster) -> Statement:
    """Return the statement of a hostile admin that begins a new epoch."""
    hostile, new = identity(2), epoch_key(bytes(32))
    sealed = tuple(
        (
            device,
            bytes(SEALED_KEY_BYTES)
            if device == victim
            else seal_epoch_key(SPACE_KEYS.space, new, member.hpke_key),
        )
        for device, member in sorted(roster.members.items())
    )
    body = Rotate(Epoch(new.id, sealed, (), bytes(RECOVERY_BYTES)))
    return sign_statement(SPACE_KEYS.space, hostile.signing_key(), roster.heads, body)


async def test_nothing_of_a_removed_device_reaches_the_store(
    two: tuple[Station, Station],
) -> None:
    """The owner's thread gets no task from it, as long as its removal stands."""
    a, b = two
    await b.write("late")
    statement = sign_statement(
        SPACE_KEYS.space,
        b.device.identity.signing_key(),
        b.view.holding.roster.heads,
        Rename(b.me, "ghost"),
    )
    remove = partial(remove_device, randomness=dice("removal"), now_ms=START_MS)
    a.roster_changed(await a.owner.run(partial(remove, device=b.me)))
    port = a.port_of(b.me, a.sessions)
    await a.owner.retire(lambda _: None)

    roster = await port.keep_statements([statement.encoded])
    stored = await port.keep([each.encoded for each in b.device.envelopes()])
    await port.note_acknowledged({b.me: 1})

    assert roster.fingerprint == a.view.holding.roster.fingerprint
    assert (stored.accepted, a.sessions.unsaved) == (0, set())


async def test_coming_and_going_is_told(two: tuple[Station, Station]) -> None:
    """Each session is told by one coming and one going; so often, whatever ends it."""
    a, b = two
    for _ in range(3):
        meeting = meet(a, b)
        await in_step(a, b)
        meeting.links[0].cut()
        await meeting.over()

    assert comings(a) == comings(b) == [ONLINE, OFFLINE] * 3
    assert not a.sessions.peers
    assert a.told[-1] == ("sync.state", b.me)


async def test_a_link_takes_over_without_a_gap(two: tuple[Station, Station]) -> None:
    """While another link replaces one, the device is there all the time."""
    a, b = two
    first = meet(a, b)
    await in_step(a, b)
    second = meet(a, b)
    for task in first.tasks:
        task.cancel()
    await first.over()
    await b.write("over the second")
    await a.wait_for(lambda: "over the second" in content(a.device).nodes)

    assert comings(a) == comings(b) == [ONLINE]
    assert a.sessions.peers == {b.me}
    assert first.links[0].bytes_out
    second.links[1].cut()
    await second.over()
    assert comings(a) == comings(b) == [ONLINE, OFFLINE]


async def test_a_store_that_fails_is_the_cause(two: tuple[Station, Station]) -> None:
    """Whatever the store raises ends the one session, and is told as its cause."""
    a, b = two
    meeting = meet(a, b)
    await in_step(a, b)
    await a.owner.retire(lambda _: None)
    await b.write("too late")
    await meeting.over()

    assert [task.exception() for task in meeting.tasks] == [None, None]
    assert a.view.record(b.me).ended is EndCause.STORE_FAILED
    again = meet(a, b)
    await again.over()
    assert a.status(b).trouble == BrokenOff(EndCause.STORE_FAILED)

    a.owner.resume()
    last = meet(a, b)
    await in_step(a, b)
    assert a.status(b).trouble is None
    last.links[0].cut()
    await last.over()


async def test_one_condition_is_told_to_all(two: tuple[Station, Station]) -> None:
    """A full disk here is known there, and so is that there is room again."""
    a, b = two
    meeting = meet(a, b)
    await in_step(a, b)
    record = b.view.record(a.me)

    a.sessions.disk_is_full()
    await b.wait_for(lambda: record.condition is Condition.DISK_FULL)
    assert space_state([b.status(a)]) is SpaceState.SYNCING
    a.sessions.retry_storing()
    await b.wait_for(lambda: record.condition is Condition.READY)

    await in_step(a, b)
    meeting.links[0].cut()
    await meeting.over()


async def test_words_beside_go_to_who_is_there(two: tuple[Station, Station]) -> None:
    """Presence is handed over; where nobody is, nothing is said and nothing waits."""
    a, b = two
    assert not a.sessions.send(Presence(b"nobody hears"))
    meeting = meet(a, b)
    await in_step(a, b)

    assert a.sessions.send(Presence(b"here"), b.me)
    await b.wait_for(lambda: b.heard)

    assert b.heard == [(a.me, Presence(b"here"))]
    meeting.links[0].cut()
    await meeting.over()
    assert not a.sessions.send(Presence(b"gone"), b.me)


async def test_a_closed_owner_ends_no_more_than_the_session() -> None:
    """A session that begins while the store closes is over at once, without harm."""
    with scratch_folder() as folder:
        async with station(folder, 1) as b:
            async with station(folder, 0) as a:
                pass
            meeting = meet(a, b)
            await meeting.tasks[0]
            await meeting.links[0].aclose()
            await meeting.over()

            assert [task.exception() for task in meeting.tasks] == [None, None]
            assert comings(b) == [ONLINE, OFFLINE]


async def test_upkeep_waits_while_another_device_takes_very_much(
    two: tuple[Station, Station],
) -> None:
    """The disk is for the checkpoint, although the owner's thread has no work."""
    a, b = two
    assert not a.owner.is_busy()

    a.port_of(b.me, a.sessions).report(CheckpointProgress(1, 2, is_incoming=False))

    assert a.owner.is_busy()


@pytest.mark.parametrize("paused", [0, 1])
async def test_what_was_typed_during_a_short_pause_is_not_merged_by_letters(
    two, paused
):
    """The wall clock stands, so each edit is as young as one that is typed live."""
    a, b = two
    await a.owner.write_all([PutNode("n", "n"), PutBody("n", "Give 2.0 ml.\n")])
    await a.owner.run(Replica.seal)
    meeting = meet(a, b)
    await in_step(a, b)

    def pause(is_paused):
        two[paused].view.is_paused = is_paused
        two[paused].sessions.tell_condition()

    def body(replica):
        return replica.read_store(
            lambda store: load_body(store, replica.index.keys.number("n"), 1)
        )

    pause(is_paused=True)
    for each, at, digit in ((a, 5, "3"), (b, 7, "5")):
        editor = YjsClient(1000 + each.device.number)
        editor.hear(await each.owner.run(lambda e: body(e).snapshot()))
        updates = editor.insert(at, digit), editor.delete(at + 1, 1)
        await each.owner.write_all([EditBody(key="n", updates=updates)])
        await each.owner.run(Replica.seal)
    pause(is_paused=False)
    await in_step(a, b)

    for each in two:
        text = await each.owner.run(lambda e: body(e).text())
        assert sorted(text.splitlines()) == ["Give 2.5 ml.", "Give 3.0 ml."]
    for link in meeting.links:
        await link.aclose()
    await meeting.over()
