"""Relays are reached through a real proxy, and what stands before them is named."""

import asyncio

import pytest

from daemon.core.home.setup import initialise
from tests.networks.lab import (
    PUBLIC,
    Lab,
    add_relay,
    pair,
    wait_for_edit,
    wait_for_link,
)
from tests.networks.machines import Machine
from tests.support.daemons.daemons import wait_until
from tests.support.relay.nginx import nginx
from transport.dialing.reasons import RelayFailure
from transport.relay import websocket
from transport.relay.failures import RelayError
from transport.relay.proxies import HttpProxy


def start_proxy(lab: Lab, machine: Machine, host: str) -> str:
    """Start tinyproxy with an account; return its URL."""
    settings = lab.folder / "proxy.conf"
    settings.write_text(f"Listen {host}\nPort 3128\nBasicAuth ada secret\n")
    machine.spawn("tinyproxy", "-d", "-c", str(settings), log=lab.folder / "proxy.log")
    wait_until(lambda: ":3128" in machine.run("ss", "-Htln"), 20)
    return f"http://ada:secret@{host}:3128"


def close_the_office(lab: Lab) -> str:
    """Let nothing out of the other network but by its proxy; return that."""
    lab.away.nft("insert rule inet filter forward iifname lan reject")
    lab.away.nft("insert rule inet filter input ct state established accept")
    return start_proxy(lab, lab.away, lab.away.inner)


def test_a_laptop_behind_a_proxy_pairs_and_links(lab: Lab) -> None:
    """At home, where that proxy is not, it reaches the relay without it."""
    desk, relay = lab.person("desk", lab.home), lab.relay()
    laptop = lab.device("laptop", lab.away, HTTPS_PROXY=close_the_office(lab))
    add_relay(relay, desk)

    pair(desk, laptop, "--at", relay.name)
    wait_for_link(laptop, desk, "relay")
    wait_for_edit(desk, laptop)

    desk.kill()
    lab.move(laptop, lab.home)
    add_relay(relay, laptop.restart())


def test_a_proxy_that_refuses_is_named(lab: Lab) -> None:
    """Its password is not. `NO_PROXY` keeps the proxy out."""
    wrong = close_the_office(lab).replace("secret", "guess")
    new, address = lab.device("new", lab.away, HTTPS_PROXY=wrong), f"{PUBLIC}:7375"
    words = initialise(lab.folder / "lost", "lost", "key-file", None).words
    asked = ("recover", address, "--key-file")

    refused = new.attempt(*asked, typed=words).text
    passed_by = new.attempt(*asked, typed=words, variables={"NO_PROXY": PUBLIC}).text

    assert RelayFailure.PROXY in refused
    assert "guess" not in refused
    assert RelayFailure.UNREACHABLE in passed_by


def test_tls_is_checked_through_the_tunnel(lab: Lab, monkeypatch) -> None:
    """With a trusted certificate, the answer is that of nginx: its relay is down."""
    start_proxy(lab, lab.public, "127.0.0.1")
    proxy = HttpProxy("127.0.0.1", 3128, "ada:secret")
    monkeypatch.setattr(websocket, "proxy_for", lambda *_: proxy)  # also for loopback

    def failure(port: int) -> RelayFailure:
        with pytest.raises(RelayError) as raised:
            asyncio.run(websocket.WebSocket.connect(f"wss://127.0.0.1:{port}/v1/link"))
        return raised.value.failure

    with lab.public.inside(), nginx(lab.folder, 7375) as port:
        assert failure(port) is RelayFailure.CERTIFICATE
        monkeypatch.setenv("SSL_CERT_FILE", str(lab.folder / "certificate.pem"))
        assert failure(port) is RelayFailure.GATEWAY
    assert (lab.folder / "proxy.log").read_text().count("CONNECT 127.0.0.1") == 2
