"""The proxy for a relay is chosen as other programs choose theirs."""

import os
from urllib import request

import pytest

from transport.addresses import Address
from transport.relay.proxies import HttpProxy, proxy_for
from transport.relay.websocket import chosen_proxy

OFFICE = HttpProxy("proxy.example.org", 3128, None)
URL = "http://proxy.example.org:3128"


@pytest.mark.parametrize(
    ("host", "matching", "other"),
    [
        ("relay.example.org", "*", ""),
        ("relay.example.org", "example.org", "ample.org"),
        ("relay.example.org", ".Example.org.", "."),
        ("relay.example.org", "*.example.org", "*.relay.example.org"),
        ("relay.example.org", "a.test, *.example.org:443", "example.org:80"),
        ("relay.example.org", "a.test relay.example.org", "11.22.0.0/16"),
        ("11.22.33.44", "11.22.0.0/16", "11.23.0.0/16"),
        ("11.22.33.44", "11.22.33.44:443", "11.22.33.4,2a00::/16"),
        ("2a00:1::7", "2a00:1::/32", "2a00:2::/32"),
        ("2a00:1::7", "[2a00:1:0::7]:443", "[2a00:1::7]:80"),
        ("2a00:1::443", "2a00:1::443", "2a00:1::"),
    ],
)
def test_no_proxy_takes_names_wildcards_and_networks(host, matching, other) -> None:
    """And nothing that only looks alike."""
    relay = Address(host, 443)
    assert proxy_for(relay, {"https": URL, "no": matching}) is None
    assert proxy_for(relay, {"https": URL, "no": other}) == OFFICE


@pytest.fixture
def _no_variables(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in [each for each in os.environ if each.lower().endswith("_proxy")]:
        monkeypatch.delenv(name)


@pytest.mark.usefixtures("_no_variables")
def test_the_proxy_of_the_system_is_used_unless_a_variable_is_set(monkeypatch) -> None:
    """So are the system's exceptions."""
    monkeypatch.setattr(request, "getproxies", lambda: {"https": URL})
    monkeypatch.setattr(
        request, "proxy_bypass", lambda host: host == "inner.example.org"
    )
    relay = Address("relay.example.org", 443)
    assert chosen_proxy(relay) == OFFICE
    assert chosen_proxy(Address("inner.example.org", 443)) is None

    monkeypatch.setenv("HTTPS_PROXY", "http://other.example.org:8080")
    assert chosen_proxy(relay).host == "other.example.org"
