"""The setting `public_url` lets one more address in, and a wrong proxy is told why."""

import pytest

from daemon.core.home.config import ConfigError, load_config
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import make_home, serving

PUBLIC = "https://notes.example.org"
SAME = {"Sec-Fetch-Site": "same-origin"}


@pytest.fixture(scope="module")
def public(tmp_path_factory):
    """Run a daemon that has the setting."""
    home = tmp_path_factory.mktemp("public") / "home"
    make_home(home)
    (home / "config.toml").write_text(f'public_url = "{PUBLIC}"\n')
    with serving(home) as daemon:
        yield daemon


def read_setting(home, text):
    return load_config(home, {"FRACTALITY_PUBLIC_URL": text}, {}).public_url


@pytest.mark.parametrize(
    ("given", "origin"),
    [
        ("HTTPS://Notes.Example.org:443/", PUBLIC),
        ("https://[FD00::1]:8443", "https://[fd00::1]:8443"),
        ("http://localhost:8080", "http://localhost:8080"),
    ],
)
def test_the_setting_becomes_an_origin(tmp_path, given, origin):
    """It is compared with what browsers send."""
    assert read_setting(tmp_path, given) == origin


@pytest.mark.parametrize(
    ("given", "fault"),
    [
        ("notes.example.org", "must be a URL"),
        ("https://", "must be a URL"),
        ("https://a:b", "must be a URL"),
        ("https://[", "must be a URL"),
        ("https://ada@example.org", "must be a URL"),
        ("https://*.example.org", "must be a URL"),
        ("http://nas.local", "must begin with https://"),
        ("https://example.org/notes", "must have no path"),
        ("https://bücher.example", "Punycode"),
    ],
)
def test_a_setting_that_cannot_work_is_refused(tmp_path, given, fault):
    """The error names the setting and what is wrong."""
    with pytest.raises(ConfigError, match=f"public_url: .*{fault}"):
        read_setting(tmp_path, given)


@pytest.mark.parametrize(
    ("headers", "code"),
    [
        ({}, None),
        ({"Origin": PUBLIC, **SAME}, None),
        ({"Host": "notes.example.org", "Origin": PUBLIC, **SAME}, None),
        ({"Host": "no-utf-8-\xff"}, "proxy.wrong_address"),
        ({"Host": "rebound.example"}, "proxy.wrong_address"),
        ({"Host": "notes.example.org.rebound.example"}, "proxy.wrong_address"),
        ({"Origin": "https://other.example", **SAME}, "proxy.wrong_address"),
        (
            {"Host": "notes.example.org", "Origin": "http://notes.example.org"},
            "proxy.wrong_address",
        ),
        (
            {"Host": "notes.example.org:8443", "Origin": f"{PUBLIC}:8443"},
            "request.foreign_origin",
        ),
    ],
    ids=str,
)
def test_only_the_public_url_is_added(public, headers, code):
    """With or without Host. A refusal does not give the setting away."""
    answer = public.api.request("GET", "/v1/status", headers=headers)

    assert answer.document.get("code") == code
    assert answer.status == (403 if code else 200)
    assert PUBLIC not in answer.content.decode() or not code


def test_without_the_setting_a_refusal_names_it(api):
    """A browser gets it as a page."""
    rewritten = api.request("GET", "/v1/status", headers={"Origin": PUBLIC, **SAME})
    assert f'public_url = "{PUBLIC}"' in rewritten.document["detail"]

    visit = {"Host": "notes.example.org", "Accept": "text/html"}
    passed = api.request("GET", "/", headers=visit)
    assert (passed.status, passed.headers["content-type"][:9]) == (403, "text/html")
    assert b"set public_url" in passed.content


def test_open_prints_the_address_of_a_tunnel(public, monkeypatch):
    """Its code works with the tunnel's port, without the public URL."""
    monkeypatch.setattr("daemon.system.browser.open_address", pytest.fail)
    address = CommandLine(public.home).json("open", "--port", "8080")["address"]

    origin, _, code = address.partition("/#open=")
    assert origin == "http://127.0.0.1:8080"
    headers = {"Host": "127.0.0.1:8080", "Origin": origin, **SAME}
    signed_in = public.api.request(
        "POST", "/v1/sessions/redeem", {"code": code}, headers=headers
    )
    assert signed_in.status == 201


def test_a_host_name_is_shown_as_text(public):
    """It comes from the request."""
    visit = {"Host": "<b>.example", "Accept": "text/html"}
    assert b"&lt;b&gt;" in public.api.request("GET", "/", headers=visit).content
