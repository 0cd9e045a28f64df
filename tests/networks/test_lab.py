"""The lab is what the other tests take it for."""

import socket
from contextlib import ExitStack

import pytest

from tests.networks.lab import PUBLIC, Lab


@pytest.mark.quick_row
@pytest.mark.parametrize(("nats", "ports"), [("cone:cone", 1), ("sym:sym", 3)])
def test_only_a_cone_shows_all_peers_one_port(lab: Lab, ports: int) -> None:
    """One socket sends to several; they see the router, and so many of its ports."""
    with ExitStack() as sockets:
        with lab.machine("desk", lab.home).inside():
            sender = sockets.enter_context(socket.socket(type=socket.SOCK_DGRAM))
        seen = set()
        for port in range(9000, 9008):
            with lab.public.inside(), socket.socket(type=socket.SOCK_DGRAM) as peer:
                peer.settimeout(20)
                peer.bind((PUBLIC, port))
                sender.sendto(b"?", (PUBLIC, port))
                seen.add(peer.recvfrom(1)[1])

    assert {host for host, _ in seen} == {lab.home.outer}
    assert min(len(seen), 3) == ports
