"""Each manager installs a service whole or not at all, and only over its own.

The systems' own tools are stand-ins. Those of launchd and Windows start the real
supervisor and daemon; tests/systemd and tests/windows have the real tools.
"""

import json
import plistlib
import shlex
import subprocess
import sys
from collections.abc import Iterator
from importlib.resources import files
from pathlib import Path

import pytest
from msgspec.structs import replace

from crdt.errors import ConflictError, InvalidError, NotFoundError
from daemon.client import DaemonAbsentError, connect
from daemon.system.system_service import launching, service, takeover
from daemon.system.system_service.launchd import Launchd
from daemon.system.system_service.login_start import LoginStart
from daemon.system.system_service.manager import ServiceError
from daemon.system.system_service.supervisor import stop_supervisor
from daemon.system.system_service.systemd import Systemd
from tests.support.daemons.daemons import PROGRAM
from tests.support.daemons.recorded_launchctl import recorded_launchctl
from tests.support.daemons.recorded_systemctl import RecordedSystemctl
from tests.support.replicas.homes import new_home

pytestmark = pytest.mark.posix("the stand-ins are scripts")
SETTINGS = "port = 0\npeer_port = 0\ndiscovery = false\nembeddings = false\n"
WITH_SUPERVISOR = pytest.mark.parametrize("system", ["macos", "windows"])


class RecordedShell:
    """The registry and the shortcuts of Windows; it starts programs for real."""

    def __init__(self) -> None:
        self.values, self.started = {}, []

    def read_value(self, key, name):
        return self.values.get((key.split("\\")[-2], name))

    def write_value(self, key, name, text):
        self.values[key.split("\\")[-2], name] = text

    def write_shortcut(self, file, program, arguments, icon):
        assert icon.read_bytes()[22:26] == b"\x89PNG"
        file.write_text(f"{program} {arguments}")

    def launch(self, command, environment):
        words = [each.strip('"') for each in shlex.split(command, posix=False)]
        self.started.append(subprocess.Popen(words, env=environment))


@pytest.fixture(params=["linux", "macos", "windows"])
def system(request: pytest.FixtureRequest) -> str:
    return request.param


@pytest.fixture
def manager(system: str, tmp_path: Path) -> Iterator:
    home, shell = tmp_path / "Jürgen's <home> & 100%", RecordedShell()
    new_home(home)
    (home / "config.toml").write_text(SETTINGS)
    systemctl = RecordedSystemctl(tmp_path)
    systemctl.show("ActiveState=active\nSubState=running\nUnitFileState=enabled")
    yield {
        "linux": systemctl.manager(home),
        "macos": Launchd(
            home, tmp_path / "menu", PROGRAM, recorded_launchctl(tmp_path)
        ),
        "windows": LoginStart(home, Path(sys.executable), tmp_path / "menu", shell),
    }[system]
    stop_supervisor(home)
    for process in shell.started:
        process.wait()


def menu(manager) -> list[Path]:
    return [path for path in manager.home.parent.glob("menu/**/*") if path.is_file()]


def test_a_service_is_installed_shown_and_removed(manager) -> None:
    """It has a log and a menu entry; removing leaves only the home."""
    assert manager.place in service.install(manager)

    assert service.status(manager).split("\n") == [
        "active (running)",
        "restarts: 0",
        "starts by itself: yes",
        f"unit: {manager.place}",
        f"home: {manager.home}",
        f"log: {manager.log}",
    ]
    assert any(
        "Jürgen".encode() in content and b"--start" in content
        for content in map(Path.read_bytes, menu(manager))
    )
    other = replace(manager, home=manager.home.with_name("Jürgen's"))
    for deed in (service.install, service.remove, service.status):
        with pytest.raises(ConflictError, match="belongs to another home"):
            deed(other)

    service.remove(manager)

    assert (manager.read(), menu(manager)) == (None, [])
    assert (manager.home / "store.db").exists()
    assert not (manager.home / "run.json").exists()  # only a stop in order removes it
    for deed in (service.remove, service.status):
        with pytest.raises(NotFoundError, match="There is no service"):
            deed(manager)


def test_a_service_that_does_not_start_is_not_installed(manager) -> None:
    """The daemon's own last words are the cause."""
    (manager.home / "store.key").unlink()
    if isinstance(manager, Systemd):
        systemctl = RecordedSystemctl(manager.home.parent)
        systemctl.refuse("restart", "Job failed.")
        systemctl.show("StatusText=store.key cannot be read.")

    with pytest.raises(ServiceError, match=r"key cannot be read.* Nothing was install"):
        service.install(manager)

    assert (manager.read(), menu(manager)) == (None, [])


def test_a_home_without_a_device_gets_no_service(manager) -> None:
    """Its words would end in the log."""
    with pytest.raises(ServiceError, match=r"Create one: fractality --home .* init"):
        service.install(replace(manager, home=manager.home.with_name("empty")))

    assert manager.read() is None


@WITH_SUPERVISOR
def test_installing_again_restarts_and_turns_it_on(manager, tmp_path: Path) -> None:
    """Also if the person has turned it off in the settings of the system."""
    service.install(manager)
    before = json.loads((manager.home / "run.json").read_text())["pid"]
    (tmp_path / "disabled").touch()
    if isinstance(manager, LoginStart):
        manager.shell.values["StartupApproved", "Fractality"] = b"\3\0\0\0"
    assert "starts by itself: no" in service.status(manager)

    service.install(manager)

    assert "starts by itself: yes" in service.status(manager)
    assert json.loads((manager.home / "run.json").read_text())["pid"] != before
    connect(manager.home).get("/v1/status")
    assert Path(manager.log).read_text().count(" serves ") == 2
    manager.stop()
    assert service.status(manager).startswith("inactive (dead)\n")
    with pytest.raises(DaemonAbsentError):
        connect(manager.home)


@pytest.mark.parametrize("system", ["macos"])
def test_the_application_of_a_mac_opens_the_home(manager, tmp_path: Path) -> None:
    """Its script gives the path as one argument. Without a session nothing is done."""
    replace(manager, program=Path("/bin/echo")).set_menu_entry(is_there=True)
    contents = tmp_path / "menu/Applications/Fractality.app/Contents"
    name = plistlib.loads((contents / "Info.plist").read_bytes())["CFBundleExecutable"]
    (tmp_path / "no-session").touch()

    said = subprocess.check_output([contents / "MacOS" / name], text=True)

    assert said == f"--home {manager.home} open --start\n"
    with pytest.raises(ServiceError, match="without sudo"):
        service.install(manager)


@pytest.mark.parametrize("system", ["macos"])
def test_a_mac_is_prepared_for_icloud_and_told_of_the_network(manager) -> None:
    """Without this key, an agent cannot read dataless files."""
    assert plistlib.loads(manager.define([]).encode())["MaterializeDatalessFiles"]
    assert "Local Network" in service.install(manager)


@pytest.mark.parametrize("system", ["windows"])
@pytest.mark.parametrize(("launcher", "warns"), [("t64.exe", True), ("w64.exe", False)])
def test_a_pythonw_that_opens_a_console_is_named(manager, launcher, warns) -> None:
    """These are real programs for Windows, with and without a console."""
    python = Path(str(files("pip._vendor.distlib") / launcher))
    assert ("Update uv" in replace(manager, python=python).advice) is warns


@pytest.mark.parametrize("system", ["windows"])
def test_a_command_that_windows_would_pass_over_is_refused(manager) -> None:
    """The registry takes it, but no login starts it."""
    with pytest.raises(ServiceError, match="260 characters"):
        service.install(replace(manager, home=manager.home / ("x" * 200)))


@pytest.mark.parametrize(
    ("name", "kind"), [("linux", Systemd), ("macos", Launchd), ("windows", LoginStart)]
)
def test_each_system_has_its_manager(name, kind, tmp_path: Path, monkeypatch) -> None:
    """Only Linux has a service of the machine."""
    monkeypatch.setattr(service.platform, "NAME", name)

    assert isinstance(service.this_manager("user", tmp_path), kind)
    with pytest.raises(InvalidError, match="/var/lib" if kind is Systemd else "Linux"):
        service.this_manager("system", tmp_path)


@WITH_SUPERVISOR
def test_the_start_at_login_is_independent_of_the_daemon(manager, monkeypatch) -> None:
    """Turning it on starts nothing, and turning it off stops nothing."""
    monkeypatch.setattr(service, "this_manager", lambda *_: manager)
    service.set_start_at_login(manager, is_on=True)
    assert service.starts_at_login(manager.home)
    assert not launching.is_serving(manager.home)

    launching.start_daemon(manager.home)
    service.set_start_at_login(manager, is_on=False)

    assert not service.starts_at_login(manager.home)
    assert launching.is_serving(manager.home)


@pytest.mark.parametrize("system", ["linux"])
def test_a_unit_is_started_and_quit_through_systemd(manager, monkeypatch, tmp_path):
    """It stays enabled, and its last words explain a failure."""
    monkeypatch.setattr(service, "this_manager", lambda *_: manager)
    systemctl = RecordedSystemctl(tmp_path)
    service.set_start_at_login(manager, is_on=True)
    assert launching.stop_daemon(manager.home)
    systemctl.refuse("start", "Job failed.")
    systemctl.show("StatusText=No room.")

    with pytest.raises(ServiceError, match=r"No room\. Log: journalctl"):
        launching.start_daemon(manager.home)

    verbs = [each.split()[2] for each in systemctl.asked if "reset" not in each]
    assert verbs == ["daemon-reload", "enable", "stop", "start"]


@pytest.mark.parametrize("system", ["linux", "windows"])
@pytest.mark.parametrize(("version", "is_taken"), [("0.9.0", True), ("10.0.0", False)])
def test_only_an_older_service_is_taken_over(manager, monkeypatch, version, is_taken):
    """The service of a newer installation is left as it is."""
    monkeypatch.setattr(service, "this_manager", lambda *_: manager)
    other = manager.home.with_name("uv tools")
    (other / f"lib/python3/site-packages/fractality-{version}.dist-info").mkdir(
        parents=True
    )
    (other / "bin").mkdir()
    (other / "bin/program").touch()
    field = "program" if isinstance(manager, Systemd) else "python"
    former = replace(manager, **{field: other / "bin/program"})
    service.set_start_at_login(former, is_on=True)

    takeover.take_over(manager.home)

    assert manager.read() == (manager if is_taken else former).define(())
    if isinstance(manager, Systemd):
        assert ("uv tools" in menu(manager)[0].read_text()) is not is_taken
