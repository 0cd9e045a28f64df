"""What systemd is told, and what is refused before. `make systemd` has the real one."""

from pathlib import Path

import pytest
from msgspec.structs import replace

from crdt.errors import InvalidError
from daemon.core.home.machine_home import SYSTEM_HOME
from daemon.system.system_service import service, systemd
from daemon.system.system_service.manager import ServiceError
from daemon.system.system_service.systemd import Systemd
from tests.support.daemons.recorded_systemctl import RecordedSystemctl

pytestmark = pytest.mark.posix("the stand-in is a script")
INSTALLED = [
    "--user --no-pager daemon-reload",
    "--user --no-pager reset-failed fractality.service",
    "--user --no-pager enable fractality.service",
    "--user --no-pager restart fractality.service",
]


@pytest.fixture
def systemctl(tmp_path: Path) -> RecordedSystemctl:
    """A systemctl that does as it is told."""
    folder = tmp_path / "bin"
    folder.mkdir()
    return RecordedSystemctl(folder)


@pytest.fixture
def machine(home: Path, systemctl: RecordedSystemctl) -> Systemd:
    """A person's session on a machine with systemd."""
    return systemctl.manager(home)


@pytest.fixture
def home(tmp_path: Path) -> Path:
    """The home of a device."""
    (tmp_path / "my home").mkdir()
    (tmp_path / "my home" / "store.db").touch()
    return tmp_path / "my home"


def test_installing_writes_the_unit_and_starts_it(
    machine: Systemd, systemctl: RecordedSystemctl, home: Path
) -> None:
    """The unit names this program and this home, and systemd is told in order."""
    told = service.install(machine)

    unit = machine.unit.read_text()
    assert f'ExecStart=:"{machine.program}" run\n' in unit
    assert f'Environment="FRACTALITY_HOME={home}"\n' in unit
    assert systemctl.asked == INSTALLED
    assert str(machine.unit) in told


def test_installing_again_restarts(
    machine: Systemd, systemctl: RecordedSystemctl, home: Path
) -> None:
    """A second install of the same home renews the unit and restarts the service."""
    service.install(machine)
    moved = replace(machine, program=machine.program.rename(home / "moved"))

    service.install(moved)

    assert str(moved.program) in machine.unit.read_text()
    assert systemctl.asked == INSTALLED * 2


@pytest.mark.parametrize("verb", ["daemon-reload", "enable", "restart"])
def test_a_service_that_does_not_start_is_not_installed(
    machine: Systemd, systemctl: RecordedSystemctl, verb: str
) -> None:
    """Whatever step fails, no unit stays, and the cause is told."""
    systemctl.refuse(verb, "Job failed.")

    with pytest.raises(ServiceError, match=r"Job failed\. Nothing was installed"):
        service.install(machine)

    assert list(machine.unit.parent.iterdir()) == []
    assert "--user --no-pager disable --now fractality.service" in systemctl.asked


def test_what_the_daemon_said_is_told(
    machine: Systemd, systemctl: RecordedSystemctl
) -> None:
    """The daemon's own last words are the cause, before systemd's."""
    systemctl.refuse("restart", "Job failed.")
    systemctl.show("StatusText=The key does not open the store.")

    with pytest.raises(ServiceError, match="start: The key does not open the store"):
        service.install(machine)


def test_a_failed_renewal_leaves_the_service_as_it_was(
    machine: Systemd, systemctl: RecordedSystemctl, home: Path
) -> None:
    """When a renewed unit does not start, the former one is there again."""
    service.install(machine)
    before = machine.unit.read_text()
    moved = replace(machine, program=machine.program.rename(home / "moved"))
    systemctl.refuse("restart", "No.")

    with pytest.raises(ServiceError, match="The previous service was restored"):
        service.install(moved)

    assert machine.unit.read_text() == before
    assert systemctl.asked == INSTALLED * 3


def test_a_unit_that_cannot_be_written_leaves_nothing(machine: Systemd) -> None:
    """Where the unit's place is taken by a folder, no draft stays."""
    machine.unit.with_suffix(".new").mkdir(parents=True)

    with pytest.raises(IsADirectoryError):
        service.install(machine)

    assert not machine.unit.exists()


def test_a_service_that_does_not_stop_is_not_removed(
    machine: Systemd, systemctl: RecordedSystemctl
) -> None:
    """When systemd refuses to stop it, its unit stays."""
    service.install(machine)
    systemctl.refuse("disable", "Busy.")

    with pytest.raises(ServiceError, match="Busy"):
        service.remove(machine)

    assert machine.unit.exists()


def test_status_tells_how_it_is(
    machine: Systemd, systemctl: RecordedSystemctl, home: Path
) -> None:
    """State, restarts, start with the session, and where to look further."""
    service.install(machine)
    systemctl.show(
        "NRestarts=2\nUnitFileState=enabled\nActiveState=active\n"
        "SubState=running\nStatusText=a=b\n"
    )

    assert service.status(machine).split("\n") == [
        "active (running): a=b",
        "restarts: 2",
        "starts by itself: yes",
        f"unit: {machine.unit}",
        f"home: {home}",
        "log: journalctl --user --unit fractality",
    ]


def test_without_systemd_nothing_is_written(machine: Systemd) -> None:
    """On a machine without systemctl one sentence says what to do instead."""
    bare = replace(machine, systemctl=None)

    with pytest.raises(ServiceError, match="has no systemd"):
        service.install(bare)

    assert not machine.unit.parent.exists()


def test_outside_of_a_session_nothing_is_written(
    machine: Systemd, systemctl: RecordedSystemctl
) -> None:
    """Where the person's systemd cannot be reached, the cause and a way are told."""
    systemctl.refuse("show", "Failed to connect to bus: No medium found")

    with pytest.raises(ServiceError, match=r"No medium found\. Log in directly"):
        service.install(machine)

    assert not machine.unit.parent.exists()


def test_a_program_without_its_units_is_not_installed(
    machine: Systemd, tmp_path: Path
) -> None:
    """Before anything is done, the program and the unit's template are looked for."""
    for lacking in (
        replace(machine, program=tmp_path / "absent"),
        replace(machine, template=tmp_path / "absent"),
    ):
        with pytest.raises(ServiceError, match="install it again"):
            service.install(lacking)


@pytest.mark.parametrize("character", ["'", '"', "\\"])
def test_a_program_that_systemd_cannot_start_is_not_installed(
    machine: Systemd, character: str
) -> None:
    """Systemd refuses quotes and backslashes in a program's path: so do we, before."""
    odd = machine.program.rename(machine.program.with_name(f"a{character}b"))

    with pytest.raises(ServiceError, match="systemd cannot start"):
        service.install(replace(machine, program=odd))

    assert not machine.unit.parent.exists()


def test_the_machines_service_is_roots(machine: Systemd) -> None:
    """Only root installs and removes the service of the machine."""
    service.install(machine)

    for deed in (service.install, service.remove):
        with pytest.raises(ServiceError, match="use sudo"):
            deed(replace(machine, scope="system"))


def test_the_machines_service_has_its_own_home(home: Path) -> None:
    """A home of a person is not given to the account of the machine's service."""
    with pytest.raises(InvalidError, match="/var/lib/fractality"):
        Systemd.of("system", home, {})


def test_the_machines_service_must_be_able_to_read_the_program(
    machine: Systemd,
) -> None:
    """A program behind a closed folder is refused before anything is written."""
    machine.program.parent.chmod(0o700)

    with pytest.raises(ServiceError, match="/opt/fractality"):
        service.install(replace(machine, scope="system", is_root=True))

    assert not machine.unit.parent.exists()


def test_this_machine_is_found(tmp_path: Path) -> None:
    """A person's unit goes to their configuration, the machine's to /etc."""
    environment = {"PATH": "/nowhere", "XDG_CONFIG_HOME": str(tmp_path)}

    user = Systemd.of("user", tmp_path, environment)
    system = Systemd.of("system", SYSTEM_HOME, environment)

    assert user.unit == tmp_path / "systemd" / "user" / "fractality.service"
    assert user.systemctl is None
    assert system.unit == Path("/etc/systemd/system/fractality.service")


def test_the_machines_service_may_write_into_its_folders(
    machine: Systemd, home: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """For one on a stick, the mount point is opened, also while the stick is out."""
    monkeypatch.setattr(systemd, "_is_seen_by_all", lambda _: True)
    monkeypatch.setattr("os.path.ismount", lambda path: path == tmp_path / "in")
    for name in ("100% shared", "in/drop", "out"):
        (tmp_path / name).mkdir(parents=True)
    (home / "config.toml").write_text(f'backup_folder = "{tmp_path / "out/backups"}"')
    folders = [tmp_path / "100% shared", tmp_path / "in/drop"]

    lines = replace(machine, scope="system").define(folders).splitlines()

    writable = [line for line in lines if line.startswith("ReadWritePaths=")]
    names = ("100%% shared", "in", "out")
    assert writable == [f'ReadWritePaths="-{tmp_path / name}"' for name in names]
    assert lines.index(writable[-1]) < lines.index("[Install]")
    assert "ReadWritePaths" not in machine.define(folders)
