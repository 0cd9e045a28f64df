"""Settings of STUN and TURN servers."""

import msgspec
import pytest
from rich.pretty import pretty_repr

from transport.links.ice_servers import (
    IceServers,
    StunServer,
    TurnServer,
    parse_stun_server,
)


def test_secrets_of_a_turn_server_do_not_show_when_printed() -> None:
    """Neither repr nor rich shows them, also when they are a part of other settings."""
    turn = TurnServer("turn.example", password="pass-1", shared_secret="shared-2")
    for value in (turn, IceServers(turn=turn)):
        shown = repr(value) + str(value) + pretty_repr(value)
        assert "pass-1" not in shown
        assert "shared-2" not in shown
    assert msgspec.json.decode(msgspec.json.encode(turn), type=TurnServer) == turn


@pytest.mark.parametrize(
    ("text", "host", "port"),
    [
        ("a.example:19302", "a.example", 19302),
        ("stun:a.example:19302", "a.example", 19302),
        ("stun:a.example", "a.example", 3478),
        ("stun:[2001:db8::1]", "2001:db8::1", 3478),
        ("stun:19302", "stun", 19302),
    ],
)
def test_a_stun_server_may_be_a_uri(text, host, port) -> None:
    """That is how providers name theirs."""
    assert parse_stun_server(text) == StunServer(host, port)
