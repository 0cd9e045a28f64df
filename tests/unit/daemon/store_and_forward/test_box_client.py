"""What a device does with a relay that answers late."""

import asyncio

import pytest

from crdt.ids import DeviceId
from daemon.store_and_forward import box_client
from daemon.store_and_forward.box_client import BoxClient, BoxRefusedError, BoxView
from tests.support.links.links import memory_pair
from transport.link import LinkClosedError
from transport.relay.allowances import EnteredBox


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
