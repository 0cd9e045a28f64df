"""Who edits a body, as the clients of a room see it."""

import pytest
from msgspec.structs import replace

from crdt.errors import (
    MalformedError,
)
from crdt.ids import NodeKey
from crdt.yjs.varint import encode_number
from daemon.sync.live.aliases import alias_of
from daemon.sync.live.awareness import EXPIRES_MS
from daemon.sync.live.y_protocol import (
    PresenceQuery,
    Update,
    YPresence,
    YPresences,
    decode_presences,
    encode_presences,
)
from tests.support.daemons.rooms import (
    GONE,
    HERE,
    KEY,
    SECRET,
    heard,
    joined,
    living,
    send,
)

SEEN_ELSEWHERE = replace(HERE, client=alias_of(HERE.client, SECRET))


async def test_presence_reaches_everybody() -> None:
    """Clients see who is there: at once, when they join, ask, and when one leaves."""
    async with living() as disk, joined(disk) as (room, ada):
        async with joined(disk) as (_, bob):
            await send(room, bob, YPresences((HERE,)))
            assert [YPresences((HERE,))] == await heard(ada, 1)
            assert [YPresences((HERE,))] == await heard(bob, 1)
            async with joined(disk) as (_, late):
                assert [YPresences((HERE,))] == await heard(late, 1)
                await send(room, late, PresenceQuery())
                assert [YPresences((HERE,))] == await heard(late, 1)
        assert [YPresences((GONE,))] == await heard(ada, 1)


async def test_presence_is_carried_between_devices() -> None:
    """What clients here show goes out once; what comes in is shown and not repeated."""
    carried: list[tuple[NodeKey, object]] = []

    def carry(key: NodeKey, told: bytes) -> None:
        carried.append((key, decode_presences(told)))

    async with living(send_presences=carry) as disk, joined(disk) as (room, editor):
        await send(room, editor, YPresences((HERE,)))
        there = YPresence(2, 0, "{}")
        disk.live.receive_presences(KEY, encode_presences([there]), "other device")
        disk.live.receive_presences(
            NodeKey("roof"), encode_presences([there]), "other device"
        )

        await send(room, editor, YPresences((there,)))  # y-websocket repeats it
        assert [YPresences((HERE,)), YPresences((there,))] == await heard(editor, 2)
        assert carried == [(KEY, (SEEN_ELSEWHERE,))]
        assert disk.live.presences() == [(KEY, encode_presences([SEEN_ELSEWHERE]))]

        disk.live.remove_source("other device")
        assert [YPresences((YPresence(2, 0, None),))] == await heard(editor, 1)
        assert carried == [(KEY, (SEEN_ELSEWHERE,))]
        with pytest.raises(MalformedError):
            disk.live.receive_presences(KEY, b"\x01", "other device")


async def test_other_devices_do_not_learn_client_ids() -> None:
    """Nothing that leaves this device names a client here, from its coming to its end.

    Whoever knows the id of a client that has not written yet could write in its name.
    """
    ada, bob = 3_141_592_653, 2_718_281_828
    state = f'{{"user":{{"id":{ada},"key":"at:{ada}","follows":{bob}}}}}'
    async with living() as disk:
        told: list[bytes] = []
        disk.live.send_presences = lambda _, presences: told.append(presences)
        async with joined(disk) as (room, first), joined(disk) as (_, second):
            await send(room, second, YPresences((YPresence(bob, 0, "{}"),)))
            await send(room, first, YPresences((YPresence(ada, 0, state),)))
            told += [presences for _, presences in disk.live.presences()]

    assert len(told) == 5
    for presences in told:
        for client in (ada, bob):
            assert encode_number(client) not in presences
            assert str(client).encode() not in presences
    clients = {each.client for part in told for each in decode_presences(part)}
    assert clients == {alias_of(ada, SECRET), alias_of(bob, SECRET)}


async def test_silent_clients_are_gone() -> None:
    """The presence of a client that was silent for 30 seconds ends by itself."""
    async with living() as disk, joined(disk) as (room, editor):
        disk.live.receive_presences(KEY, encode_presences([HERE]), "other device")
        disk.now_ms += EXPIRES_MS
        await send(room, editor, Update(b"wakes the room"))

        assert [YPresences((HERE,)), YPresences((GONE,))] == await heard(editor, 2)
