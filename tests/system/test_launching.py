"""The menu entry always leads to the app, or to the reason why it cannot."""

import os
import pty
import socket
import subprocess
from concurrent.futures import ThreadPoolExecutor

import pytest

from daemon.core.home.ports import KeptPorts
from daemon.system.browser import open_address
from daemon.system.system_service.manager import wait_until
from daemon.system.system_service.supervisor import supervisor_pid
from tests.support.daemons.daemons import PROGRAM, Api, make_home, serving
from tests.support.daemons.desktops import PASSPHRASE, desktop_in


@pytest.fixture
def desktop(tmp_path):
    with desktop_in(tmp_path) as made:
        yield made


def unlock(api, passphrase=PASSPHRASE, **options):
    return api.request(
        "POST", "/v1/setup/unlock", {"passphrase": passphrase}, **options
    ).status


def test_two_clicks_start_one_daemon_and_no_secret_is_printed(desktop):
    """Both tabs are signed in. Without --start, a script starts nothing."""
    assert desktop.run("open").returncode == desktop.run("quit").returncode == 3
    with ThreadPoolExecutor() as threads:
        clicks = list(threads.map(lambda _: desktop.click(), range(2)))
    assert [(e.returncode, e.stdout, e.stderr) for e in clicks] == [(0, "", "")] * 2
    first, second = desktop.browser(0), desktop.browser(1)
    assert first.get("/v1/setup")["state"] == "empty"
    first.request("POST", "/v1/setup/start", {"key_source": "key-file"})
    words = second.request("POST", "/v1/recovery-phrase/show").document["words"]

    assert [desktop.run("quit").returncode for _ in range(2)] == [0, 3]

    log = (desktop.home / "service.log").read_text()
    assert log.count("exited") == log.count("exited with status 0") == 1
    assert len({*words} & {*log.split()}) < 5
    assert "#open=" not in log


def test_a_terminal_offers_to_start(desktop):
    """The answer yes leads to the welcome screen, where the daemon can be quit."""
    ours, theirs = pty.openpty()
    streams = dict.fromkeys(("stdin", "stdout", "stderr"), theirs)
    with (
        subprocess.Popen([PROGRAM, "open"], env=desktop.variables, **streams),
        os.fdopen(os.dup(ours), "r+b", 0) as terminal,
    ):
        os.close(theirs)
        said = b""
        while b"[y/N]" not in said:
            said += terminal.read(100)
        terminal.write(b"y\n")
    os.close(ours)
    assert desktop.browser().get("/v1/setup")["state"] == "empty"
    assert desktop.run("quit").returncode == 0


def test_unlocking_is_guarded_and_keeps_earlier_sessions(desktop):
    """Only a signed-in browser may guess, and only five times in a row."""
    desktop.make_locked_home()
    desktop.click()
    earlier = desktop.browser()
    assert unlock(Api(earlier.port, "none")) == 401
    assert unlock(desktop.api) == 403
    assert unlock(earlier, headers={"Origin": "https://example.org"}) == 403
    assert unlock(earlier) == 204
    assert earlier.put_node("mill").status == 201
    assert earlier.request("POST", "/v1/quit").status == 204

    desktop.click()
    earlier, browser = Api(desktop.api.port, earlier.token), desktop.browser()
    for query in ({}, {"space": "any"}):
        assert earlier.request("GET", "/v1/nodes/mill", query=query).status == 503
    assert unlock(browser) == 204
    assert earlier.get("/v1/nodes/mill")["label"] == "mill"
    browser.request("POST", "/v1/quit")

    desktop.click()
    browser = desktop.browser()
    with ThreadPoolExecutor(6) as threads:
        guesses = threads.map(lambda guess: unlock(browser, guess), "abcdef")
    assert sorted(guesses) == [422] * 5 + [429]
    assert PASSPHRASE not in (desktop.home / "service.log").read_text()


def test_a_taken_port_is_shown_in_the_browser(desktop):
    """Nothing is left running."""
    with socket.create_server(("127.0.0.1", 0)) as other:
        desktop.variables["FRACTALITY_PORT"] = str(other.getsockname()[1])
        assert desktop.click().returncode == 1
    assert "is used by another program" in desktop.page()
    assert not supervisor_pid(desktop.home)


@pytest.mark.parametrize("is_locked", [False, True])
def test_a_damaged_store_is_shown_in_the_browser(desktop, is_locked):
    """Also if it is found only after the passphrase."""
    if is_locked:
        desktop.make_locked_home()
    else:
        make_home(desktop.home)
    store = desktop.home / "store.db"
    store.write_bytes(b"x" * store.stat().st_size)
    desktop.click()
    if is_locked:
        assert unlock(desktop.browser()) == 204
    assert wait_until(lambda: "could not start" in desktop.page(), 60)
    assert "fractality restore FILE" in desktop.page()


def test_a_daemon_in_a_terminal_is_used_and_quit(desktop):
    """No second one is started."""
    with serving(desktop.home) as daemon:
        desktop.click()
        assert desktop.browser().port == daemon.api.port
        assert not supervisor_pid(desktop.home)
        assert desktop.run("quit").returncode == 0
        assert not (desktop.home / "run.json").exists()


def test_a_browser_that_is_a_snap_gets_a_file_that_it_may_read(desktop):
    """Its sandbox hides the home."""
    common, query = desktop.folder / "snap/firefox/common", desktop.folder / "xdg-mime"
    common.mkdir(parents=True)
    query.write_text("#!/bin/sh\necho firefox_firefox.desktop\n")
    query.chmod(0o755)
    open_address("http://127.0.0.1/", desktop.home / "open.html", desktop.variables)
    assert desktop.opened() == [(common / "open.html").as_uri()]


def test_the_browser_gets_the_file_if_another_program_opens_html(desktop):
    """No argument has the sign-in code."""
    query, browser = desktop.folder / "xdg-mime", desktop.folder / "my browser"
    query.write_text(
        '#!/bin/sh\n[ "$3" = text/html ] && echo chat.desktop || echo web.desktop\n'
    )
    browser.write_text('#!/bin/sh\necho "$*" > "$HOME/browsed"\n')
    for each in query, browser:
        each.chmod(0o755)
    entry = desktop.folder / ".local/share/applications/web.desktop"
    entry.parent.mkdir(parents=True)
    entry.write_text(
        f'[Desktop Entry]\nExec="{browser}" --new %i %U\n[Desktop Action a]\nExec=a\n'
    )
    file = desktop.folder / "open.html"

    assert open_address("http://127.0.0.1/#open=code", file, desktop.variables)

    assert (desktop.folder / "browsed").read_text() == f"--new {file.as_uri()}\n"
    assert desktop.opened() == []


def test_a_home_without_set_ports_takes_free_ones_and_keeps_them(desktop):
    """Commands find it. Sessions end, as open tabs reach the port's new owner."""
    make_home(desktop.home)
    del desktop.variables["FRACTALITY_PORT"], desktop.variables["FRACTALITY_PEER_PORT"]
    with socket.create_server(("", 0)) as one, socket.create_server(("", 0)) as two:
        KeptPorts(one.getsockname()[1], two.getsockname()[1]).keep(desktop.home)
        desktop.click()
        first, kept = desktop.browser(), KeptPorts.of(desktop.home)
        assert first.port == kept.port != one.getsockname()[1]
        assert kept.peer_port != two.getsockname()[1]
        assert desktop.run("quit").returncode == 0
    desktop.click()
    assert first.request("GET", "/v1/status").status == 200
    assert KeptPorts.of(desktop.home) == kept
    assert desktop.run("quit").returncode == 0

    with socket.create_server(("127.0.0.1", kept.port)):
        desktop.click()

    assert desktop.run("status").returncode == 0
    assert Api(desktop.api.port, first.token).request("GET", "/v1/status").status == 401
    assert desktop.browser().request("GET", "/v1/status").status == 200
