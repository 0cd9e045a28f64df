"""Who edits what, as other devices tell it: hostile bytes are dropped, nothing else."""

import json
from typing import Final

import msgspec
import pytest
from hypothesis import example, given
from hypothesis import strategies as st
from msgspec.structs import replace

from crdt.ids import DeviceId, NodeKey
from daemon.sync.devices.presences import (
    Presences,
    presence_frame,
    presence_frames,
    show_presence,
)
from daemon.sync.live.y_protocol import YPresence, YPresences, encode_presences
from tests.support.daemons.rooms import GONE, HERE, KEY, heard, joined, living, send
from transport.space_sync.frames import MAX_PRESENCE_BYTES, Presence

PEER: Final = DeviceId(b"phone".ljust(16))
STATES: Final = encode_presences([HERE])
SOUND: Final = (1, KEY, STATES)


async def test_what_is_carried_is_shown_there() -> None:
    """A client's state goes from one device's room into the other's, and goes again.

    It is shown under another client id there, so that nobody can take one of that room.
    """
    async with living() as here, joined(here) as (room, ada):
        await send(room, ada, YPresences((HERE,)))
        (told,) = presence_frames(here.live)
        async with living() as there, joined(there) as (_, bob):
            show_presence(there.live, PEER, told)
            (shown,) = await heard(bob, 1)
            assert isinstance(shown, YPresences)
            client = shown.presences[0].client
            assert shown == YPresences((replace(HERE, client=client),))

            there.live.remove_source(PEER)

            assert await heard(bob, 1) == [YPresences((replace(GONE, client=client),))]


@pytest.mark.parametrize(
    ("state", "expected"),
    [
        ({"user": {"name": "Ada", "color": "red"}}, {"color": "red", "name": "Ben"}),
        ({"user": "Ada"}, {"name": "Ben"}),
        ({}, {"name": "Ben"}),
        (["Ada"], None),
        ({"padding": "x" * 8170}, None),
    ],
)
async def test_a_member_is_shown_under_their_own_name(state, expected) -> None:
    """Whatever an editor calls itself, it has its member's name or is not shown."""
    sent = [YPresence(1, 0, json.dumps(state)), YPresence(2, 0, "{}")]
    frame = presence_frame(KEY, encode_presences(sent))
    async with living() as here, joined(here) as (_, editor):
        Presences(here.live, {PEER: "Ben"}.get).receive(PEER, frame)
        (shown,) = await heard(editor, 1)

    users = {each.client: json.loads(each.state)["user"] for each in shown.presences}
    assert users.get(1) == expected


async def shown_of(content: bytes) -> list[str | None]:
    """Return the states that an editor is shown when another device sends `content`."""
    last = YPresence(2, 0, '{"name":"Last"}')
    closing = presence_frame(KEY, encode_presences([last]))
    assert closing is not None
    async with living() as here, joined(here) as (_, editor):
        show_presence(here.live, PEER, Presence(content))
        show_presence(here.live, PEER, closing)
        shown: list[str | None] = []
        while last.state not in shown:
            (message,) = await heard(editor, 1)
            assert isinstance(message, YPresences)
            shown += [each.state for each in message.presences]
    return shown[:-1]


@given(
    st.tuples(
        st.integers(0, 2) | st.none(),
        st.text(max_size=300) | st.integers(0, 2**64 - 1) | st.just(KEY),
        st.integers(0, len(STATES)).map(lambda length: STATES[:length]),
    )
)
@example(SOUND)
@example((2, KEY, STATES))
@example((1, KEY, STATES[:-1]))
@example((1, "other", STATES))
async def test_only_a_sound_message_is_shown(parts: tuple[object, ...]) -> None:
    """A message with another version, another key or cut states is dropped."""
    shown = await shown_of(msgspec.msgpack.encode(parts))

    assert shown == ([HERE.state] if parts == SOUND else [])


@given(st.binary(max_size=200))
async def test_hostile_bytes_are_dropped(content: bytes) -> None:
    """Of bytes that are no message, an editor is shown nothing."""
    assert await shown_of(content) == []


@pytest.mark.parametrize("opening", [b"\x91", b"\x81\xa1a", b"\xdd\xff\xff\xff\xff"])
async def test_nested_bytes_are_dropped(opening: bytes) -> None:
    """Depth neither ends the daemon nor shows anything."""
    assert await shown_of((opening * 30_000)[:MAX_PRESENCE_BYTES]) == []


def test_too_much_is_not_carried() -> None:
    """What does not fit into a frame is left out instead of breaking the link."""
    assert presence_frame(KEY, bytes(MAX_PRESENCE_BYTES)) is None
    assert presence_frame(NodeKey("k" * 255), STATES) is not None
