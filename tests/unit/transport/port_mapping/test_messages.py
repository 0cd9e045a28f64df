"""What a router answers is believed only if it fits the question."""

from contextlib import suppress
from ipaddress import IPv4Address

import pytest
from async_upnp_client.const import HttpRequest
from hypothesis import given
from hypothesis import strategies as st

from transport.port_mapping import messages
from transport.port_mapping.causes import MappedPort, MappingError
from transport.port_mapping.upnp import RouterRequester

OUTER = IPv4Address("11.22.33.1")
ASKED = messages.PortRequest(IPv4Address("192.168.1.10"), 7374, 7374, 1200, b"n" * 12)
GRANTED = bytes.fromhex(
    f"02810000 00000258 00000007 {'00' * 12} {'6e' * 12} 06000000 1cce 1ccf"
    f" {'00' * 10}ffff 0b162101"
)
"""RFC 6887, 7.2 and 11.1: the outer port 7375 for 600 seconds."""


def test_only_the_own_nonce_is_answered() -> None:
    """The router may grant another port and another time."""
    assert messages.read_pcp(ASKED, GRANTED) == MappedPort("PCP", OUTER, 7375, 600)
    assert messages.read_pcp(ASKED, GRANTED.replace(b"nn", b"no")) is None


@given(st.integers(0, len(GRANTED)), st.binary(max_size=70))
def test_any_datagram_is_read_or_refused(kept: int, rest: bytes) -> None:
    """No other error comes of it, and what is too short maps nothing."""
    datagram = GRANTED[:kept] + rest
    with suppress(MappingError):
        assert messages.read_pcp(ASKED, datagram) is None or len(datagram) >= 60
    with suppress(MappingError):
        assert messages.read_pmp(ASKED, OUTER, datagram) is None or len(datagram) >= 16


@pytest.mark.parametrize(
    "url", ["http://127.0.0.1:1/", "http://127.0.0.2:1@127.0.0.1:1/", "file:///x"]
)
async def test_upnp_asks_nobody_but_the_router(url: str) -> None:
    """A description can name any URL."""
    with pytest.raises(MappingError):
        await RouterRequester(IPv4Address("127.0.0.2")).async_http_request(
            HttpRequest("GET", url, {}, None)
        )
