"""The file for macOS, with the answers of that system stood in for."""

import ctypes
import errno
import os
import shutil
import struct
from pathlib import Path

import pytest

from daemon.notes.folders.disk import flush_group
from daemon.sync.connections.calling import Dialler
from fractality_client import platform
from tests.support.links.known_devices import HIGHER, LOWER, ROSTER
from tests.support.runs.requirements import require
from transport.addresses import Address
from transport.dialing import endpoint
from transport.dialing.policy import DialStep
from transport.dialing.reasons import FIXES, FailureCause
from transport.links.switchboard import Switchboard

resource = pytest.importorskip("resource")
macos = pytest.importorskip("fractality_client.platform.macos")


@pytest.mark.parametrize(
    ("fault", "calls"),
    [(None, [51]), (errno.ENOTSUP, [51, "fsync"]), (errno.EIO, None)],
)
def test_a_flush_reaches_the_drive(monkeypatch, fault, calls) -> None:
    """Only a disk that cannot do that gets a plain fsync; a fault is not hidden."""
    made = []

    def fcntl(_file: int, command: int) -> None:
        made.append(command)
        if fault is not None:
            raise OSError(fault, os.strerror(fault))

    monkeypatch.setattr(macos.fcntl, "fcntl", fcntl)
    monkeypatch.setattr(os, "fsync", lambda _: made.append("fsync"))
    if calls is None:
        with pytest.raises(OSError, match="Input/output"):
            macos.flush(0)
    else:
        macos.flush(0)
        assert made == calls


@pytest.mark.parametrize(("mode", "is_held"), [("a", True), ("r+", True), ("r", False)])
def test_only_a_writer_holds_a_file(monkeypatch, tmp_path, mode, is_held) -> None:
    """The lsof of the present system stands in for that of macOS."""
    require("lsof")
    monkeypatch.setattr(macos, "_LSOF", shutil.which("lsof"))
    (file := tmp_path / "-Kiln ä.md").touch()

    with file.open(mode):
        assert macos.is_held(file) == is_held
    assert not macos.is_held(file)


def test_an_existing_home_stays_where_it_is(monkeypatch, tmp_path: Path) -> None:
    """A new one goes where macOS keeps the data of programs, apart from the models."""
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.delenv("XDG_DATA_HOME", raising=False)
    usual = tmp_path / "Library/Application Support/fractality"
    assert macos.default_home({}) == usual / "home"
    assert macos.models_folder({}) == usual / "models"

    (tmp_path / ".local/state/fractality").mkdir(parents=True)
    assert macos.default_home({}) == tmp_path / ".local/state/fractality"


@pytest.mark.parametrize(("most", "wanted"), [(2**63 - 1, 10_240), (1000, 1000)])
def test_more_than_256_files_may_be_open(monkeypatch, most, wanted) -> None:
    """As many as the system allows."""
    limits = []
    monkeypatch.setattr(resource, "getrlimit", lambda _: (256, most))
    monkeypatch.setattr(resource, "setrlimit", lambda _, limit: limits.append(limit))
    macos.allow_many_files()

    assert limits == [(wanted, most)]


def test_the_router_is_read_from_the_commands_of_the_system(monkeypatch) -> None:
    """A tunnel is no router, and `arp` leaves zeros out."""
    said = {
        "/usr/sbin/netstat": "Destination  Gateway  Flags  Netif Expire\n"
        "default      link#22      UCSg   utun4\n"
        "default      192.168.1.1  UGScg  en0\n",
        "/usr/sbin/arp": "? (192.168.1.1) at 0:1a:2:3c:4d:e on en0 [ethernet]\n",
    }
    monkeypatch.setattr(macos, "_output", lambda command, *_: said[command])

    assert macos.gateways() == [("en0", "192.168.1.1")]
    assert macos.hardware_address("en0", "192.168.1.1") == "00:1a:02:3c:4d:0e"


@pytest.mark.parametrize(
    ("host", "cause"),
    [("192.168.1.7", FailureCause.DENIED), ("example.org", FailureCause.UNREACHABLE)],
)
async def test_a_denied_local_network_is_named(monkeypatch, host, cause) -> None:
    """The system refuses at once, and only addresses of the local network."""

    async def refuse(*_: object, **__: object) -> None:
        raise OSError(errno.EHOSTUNREACH, "No route to host")

    class Shy:
        async def question(self, _peer) -> None:
            return None

    monkeypatch.setattr(platform, "is_denied_locally", macos.is_denied_locally)
    monkeypatch.setattr(endpoint.asyncio, "open_connection", refuse)
    async with Switchboard(LOWER, ROSTER.get) as switchboard:
        steps = [DialStep(Address(host, 7374), 0)]
        failed = await Dialler(switchboard, None, Shy()).call(HIGHER.device, steps)

    assert failed.cause is cause
    assert "Local Network" in FIXES[FailureCause.DENIED]


def test_a_folder_is_watched_as_the_disk_spells_it(monkeypatch, tmp_path: Path) -> None:
    """One that is not there now keeps its path."""
    spelt = "/Users/me/Documents/Cafe\u0301"
    answers = {50: os.fsencode(spelt).ljust(1024, b"\0")}
    monkeypatch.setattr(macos.fcntl, "fcntl", lambda _, command, __: answers[command])

    assert macos.watched_path(tmp_path) == spelt
    assert macos.watched_path(tmp_path / "gone") == str(tmp_path / "gone")


@pytest.mark.parametrize("fault", [None, errno.EIO])
def test_a_group_of_files_empties_the_drive_once(monkeypatch, tmp_path, fault) -> None:
    """That comes after each fsync, and if it fails, no file counts as durable."""
    made = []

    def fcntl(_file: int, command: int) -> None:
        made.append(command)
        if fault is not None:
            raise OSError(fault, os.strerror(fault))

    monkeypatch.setattr(macos.fcntl, "fcntl", fcntl)
    monkeypatch.setattr(os, "fsync", lambda _: made.append("fsync"))
    monkeypatch.setattr(flush_group, "platform", macos)
    with flush_group.FlushGroup() as group:
        for name in "abc":
            with (tmp_path / name).open("wb") as file:
                group.add(name, file.fileno())
        failed = group.flush()

    assert made == ["fsync"] * 3 + [51]
    assert sorted(failed) == ([] if fault is None else [*"abc"])


@pytest.mark.parametrize("length", [20, 4, None])
def test_the_creation_time_is_copied_if_the_disk_tells_it(monkeypatch, length) -> None:
    """The answer begins with its length, which is not passed on."""
    created, written = struct.pack("=qq", 1_500_000_000, 7), []

    class System:
        def getattrlist(self, path, names, answer, size, options):
            assert (path, size.value, options) == (b"old", 20, 1)
            assert struct.unpack("=HH5I", names) == (5, 0, 0x200, 0, 0, 0, 0)
            answer.raw = struct.pack("=I", length or 20) + created
            return -1 if length is None else 0

        def setattrlist(self, path, _names, value, size, _options):
            written.append((path, value, size.value))

    monkeypatch.setattr(ctypes, "CDLL", lambda _: System())
    macos.copy_creation_time("old", "new")

    assert written == ([(b"new", created, 16)] if length == 20 else [])
