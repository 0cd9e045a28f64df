"""A real relay keeps what it was given, whatever is killed."""

import shutil
import socket
import subprocess
from collections.abc import Iterator
from contextlib import closing
from http.client import HTTPSConnection
from pathlib import Path
from ssl import SSLContext, create_default_context

import pytest

from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import (
    PROGRAM,
    Daemon,
    environment,
    make_home,
    node_path,
    serving,
    wait_until,
)
from tests.support.daemons.device_groups import QUIET, devices, start
from tests.support.relay.nginx import nginx
from tests.support.relay.postgres import require_postgresql
from tests.support.relay.running import Relay, relays
from tests.support.replicas.replicas import scratch_folder


@pytest.fixture
def laptop_and_phone() -> Iterator[list[Daemon]]:
    """Run two devices of one person."""
    with scratch_folder() as folder, devices(folder, "laptop", "phone") as daemons:
        yield daemons


def use_relay(relay: Relay, laptop: Daemon, phone: Daemon) -> None:
    """Add a relay to a space, and switch the phone off when it knows it."""
    CommandLine(laptop.home).run("relay", "add", "-", input=relay.invitation)
    wait_until(lambda: bool(phone.api.get("/v1/relays")["items"]))
    phone.stop()


def write(laptop: Daemon, key: str) -> None:
    """Write a node, and return when the relay has it, too."""
    laptop.api.put_node(key)
    wait_until(lambda: laptop.api.get(node_path(key))["sync"]["safe_on"] == 2)


def receive(phone: Daemon, *keys: str) -> None:
    """Switch the phone on, and return when it has the nodes."""
    start(phone)
    paths = [node_path(key) for key in keys]
    wait_until(
        lambda: all(phone.api.request("GET", path).status == 200 for path in paths)
    )


def test_a_relay_survives_what_is_killed(laptop_and_phone: list[Daemon]) -> None:
    """It goes on after its own end and that of its database, and logs no content."""
    laptop, phone = laptop_and_phone
    with relays() as (relay,):
        use_relay(relay, laptop, phone)
        write(laptop, "mill")
        relay.kill()
        relay.start()
        write(laptop, "weir")
        relay.kill_database()
        write(laptop, "sluice")
        check_clean_stop(relay)
        laptop.stop()
        relay.start()
        receive(phone, "mill", "weir", "sluice")

        log = relay.log + (relay.folder / "database" / "server.log").read_text()
        assert "exited; restarting it" in log
        assert "Traceback" not in log, log
        person = phone.api.get("/v1/status")["person"]["id"]
        code = relay.invitation.partition("#")[2]
        for private in (code, "127.0.0.1", "laptop", "mill", person):
            assert private not in log


def check_clean_stop(relay: Relay) -> None:
    """Stop a relay; its database server ends with it."""
    process, status = relay.process, relay.folder / "database/data/postmaster.pid"
    assert process is not None
    assert status.exists()
    relay.stop()
    assert process.returncode == 0
    assert not status.exists()  # PostgreSQL deletes it after everything else


def test_a_lost_relay_is_restored(
    laptop_and_phone: list[Daemon], tmp_path: Path
) -> None:
    """From a backup of a running relay, another machine goes on as the same relay."""
    laptop, phone = laptop_and_phone
    with relays() as (relay,):
        use_relay(relay, laptop, phone)
        write(laptop, "mill")
        made = relay.run("backup", str(tmp_path / "backup"))
        refused = relay.run("restore", str(tmp_path / "backup"), "--replace")
        laptop.stop()
        relay.stop()
        shutil.rmtree(relay.folder)

        restored = relay.run("restore", str(tmp_path / "backup"))
        relay.start()
        receive(phone, "mill")

    assert (made.returncode, restored.returncode) == (0, 0), (
        made.stderr + restored.stderr
    )
    assert restored.stdout.startswith("Restored and checked")
    assert refused.returncode != 0
    assert "The relay is running" in refused.stderr


def test_systemd_is_told_when_a_relay_answers(tmp_path: Path) -> None:
    """Until then its unit is starting, and a second signal is not needed to end it."""
    require_postgresql()
    with (
        scratch_folder() as folder,
        socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as told,
    ):
        folder.chmod(0o755)  # the database may run under another account
        told.bind(str(tmp_path / "notify"))
        told.settimeout(60)
        relay = subprocess.Popen(
            [PROGRAM, "relay", "run", "--folder", folder],
            env=environment(
                NOTIFY_SOCKET=str(tmp_path / "notify"), FRACTALITY_RELAY_PORT="0"
            ),
            stdout=subprocess.DEVNULL,
        )
        try:
            assert told.recv(100) == b"READY=1"
        finally:
            relay.terminate()
            assert relay.wait() == 0


def test_a_machine_without_postgresql_is_told() -> None:
    """The command ends with one sentence that says what to do."""
    with scratch_folder() as folder:
        folder.chmod(0o755)  # the database may run under another account
        refused = subprocess.run(
            [PROGRAM, "relay", "run", "--folder", folder, "--port", "0"],
            env=environment(FRACTALITY_RELAY_PROGRAMS="/nowhere"),
            capture_output=True,
            text=True,
            check=False,
            timeout=60,
        )

    assert refused.returncode == 1
    assert "/nowhere has none" in refused.stderr
    assert refused.stderr.count("\n") == 1


def test_a_relay_works_behind_nginx(tmp_path: Path) -> None:
    """A device reaches it by TLS through the documented proxy; its metrics stay inside.

    The device refuses a proxy whose certificate it does not trust.
    """
    with (
        relays(1, "--behind-proxy") as (relay,),
        nginx(tmp_path, relay.port) as port,
        scratch_folder() as folder,
    ):
        address = f"https://127.0.0.1:{port}"
        invitation = f"{address}#{relay.invitation.partition('#')[2]}"
        make_home(folder / "laptop")
        line = CommandLine(folder / "laptop")
        with serving(line.home, *QUIET):
            refused = line.run("relay", "add", invitation)
            assert "certificate" in refused.stderr
        trusting = environment(SSL_CERT_FILE=str(tmp_path / "certificate.pem"))
        laptop = Daemon(line.home, variables=trusting).start(*QUIET)
        try:
            added = line.run("relay", "add", invitation)
            assert f"Added the relay {address}." in added.stdout
            write(laptop, "mill")
        finally:
            laptop.kill()
        trusted = create_default_context(cafile=tmp_path / "certificate.pem")
        pages = ("/healthz", "/metrics")
        assert [status(port, page, trusted) for page in pages] == [200, 404]


def status(port: int, path: str, trusted: SSLContext) -> int:
    """Return the status of a page that is asked for by HTTPS."""
    with closing(HTTPSConnection("127.0.0.1", port, context=trusted)) as connection:
        connection.request("GET", path)
        return connection.getresponse().status
