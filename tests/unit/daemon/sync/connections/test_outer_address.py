"""A router that cannot be identified is not reported as a missing one."""

from unittest.mock import AsyncMock

import pytest
from msgspec import UNSET

from crdt.errors import ConflictError
from daemon.sync.connections import outer_address
from daemon.sync.connections.outer_address import OuterAddress, OuterWish
from fractality_client import platform
from transport.port_mapping.causes import OuterCause


@pytest.mark.parametrize(
    ("gateways", "complaint", "cause"),
    [
        ([], "finds no router", OuterCause.NO_ROUTER),
        ([("en0", "192.168.1.1")], "MAC address.*--outer", OuterCause.UNKNOWN_ROUTER),
    ],
)
async def test_a_hidden_arp_table_is_named(monkeypatch, gateways, complaint, cause):
    """Both when a mapping is asked for, and when one was set up before."""
    monkeypatch.setattr(platform, "gateways", lambda: gateways)
    monkeypatch.setattr(outer_address, "find_router", AsyncMock(return_value=None))
    with pytest.raises(ConflictError, match=complaint):
        await OuterAddress().change(UNSET, map_port=True)

    outer = OuterAddress(OuterWish(map_port=True, home_router="00:1a:02:3c:4d:0e"))
    await outer.change(UNSET, map_port=UNSET)
    assert outer.state.cause is cause
