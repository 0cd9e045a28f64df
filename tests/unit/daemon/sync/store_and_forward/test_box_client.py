"""What a device does with a relay that answers late, or unasked."""

import asyncio

import pytest

from crdt.ids import DeviceId
from daemon.sync.store_and_forward import box_client
from daemon.sync.store_and_forward.box_client import BoxClient, BoxRefusedError, BoxView
from tests.support.links.links import memory_pair
from transport.link import LinkClosedError
from transport.relay.allowances import EnteredBox
from transport.relay.box_frames import ItemsDone, encode_box_frame


async def test_a_late_answer_is_not_taken_for_the_next_one(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """The device begins anew with another link."""
    monkeypatch.setattr(box_client, "ANSWER_SECONDS", 0.01)
    here, relay = memory_pair(DeviceId(bytes(16)), DeviceId(b"r" * 16))
    client = BoxClient(EnteredBox(here), asyncio.Event())

    with pytest.raises(BoxRefusedError):
        await client.list(BoxView())

    await relay.receive()
    with pytest.raises(LinkClosedError):
        await relay.receive()


async def test_answers_that_nobody_has_asked_for_do_not_pile_up() -> None:
    """The device stops reading, and learns that it has to come again."""
    here, relay = memory_pair(DeviceId(bytes(16)), DeviceId(b"r" * 16))
    changed = asyncio.Event()
    for _ in range(2):
        await relay.send(encode_box_frame(ItemsDone()))

    async with asyncio.timeout(30):
        await BoxClient(EnteredBox(here), changed).receive_all()

    assert changed.is_set()
