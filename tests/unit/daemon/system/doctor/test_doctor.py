"""What `doctor` finds in homes with one thing wrong, and that it changes nothing."""

import os
import re
import shutil
from collections.abc import Callable, Sequence
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdt.errors import KeyGoneError
from crdt.graph.commands import Pulse, PutNode
from crdt.ids import DeviceId, format_id
from crdt.read_model.rows import NODE_COLUMNS
from crdt.read_model.stream_archive import archive_path
from crdt.read_model.streams import DAY_MS
from crdt.store.database import Database
from crdt.store.key_sources import StoreKey
from crdt.store.settings import ALL_CARRIED, write_carried
from daemon.core.home.home import api_token, locked
from daemon.core.home.setup import initialise, open_key
from daemon.system.backups.backups import note_backup
from daemon.system.doctor.doctor import LEAST_FREE_BYTES, examine, free_space
from daemon.system.doctor.store_examination import examine_store
from daemon.system.finding import CheckFailedError, Finding
from daemon.system.system_service.systemd import Systemd
from daemon.system.system_service.unit_file import fill as fill_unit
from fractality_client import platform
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.fake_daemon import fake_daemon, ok, problem
from tests.support.daemons.recorded_systemctl import RecordedSystemctl
from tests.support.replicas.homes import NOW_MS, files, fill, new_home, open_home
from tests.support.runs.rights import let_all_read


@pytest.fixture
def home(tmp_path: Path) -> Path:
    """A home with a small graph in it, as a daemon that ended well leaves it."""
    new_home(tmp_path / "home")
    fill(tmp_path / "home")
    api_token(tmp_path / "home")
    return tmp_path / "home"


def found(home: Path, **environment: str) -> dict[str, Finding]:
    """Examine a home on a machine without systemd; return findings by title."""
    bare = Systemd("user", home, None, home.parent / "unit", home, home, False, home)  # noqa: FBT003
    findings = examine(home, environment=environment, manager=bare)
    assert all(each.ok == (each.fix is None) for each in findings)
    assert len({each.title for each in findings}) == len(findings)
    return {each.title: each for each in findings}


def amiss(home: Path, **environment: str) -> list[str]:
    return [title for title, each in found(home, **environment).items() if not each.ok]


def test_all_is_well_with_a_good_home(home: Path) -> None:
    """Everything was looked at, nothing changed, and no secret was told."""
    before = files(home)
    findings = found(home)

    assert list(findings) == [
        *("program", "home", "files", "settings", "token", "disk", "daemon"),
        *("backup", "service", "store key", "store", "device", "pages", "writes"),
        *("archive", "meaning"),
    ]
    assert amiss(home) == []
    assert "store.key beside the store" in findings["store key"].detail
    assert "SQLite 3." in findings["store"].detail
    assert re.search(r"Python 3\.\d+.*apsw \d.*pycrdt \d", findings["program"].detail)
    assert findings["device"].detail.startswith("laptop of ")
    told = repr(findings)
    assert api_token(home) not in told
    assert (home / "store.key").read_text().strip() not in told
    assert before.items() <= files(home).items()


def test_a_home_without_a_recent_backup_is_named(home: Path) -> None:
    """After 30 days without one it is a fault, until there is a backup."""
    assert found(home)["backup"].detail == "there is none yet"
    os.utime(home / "store-key.json", (0, 0))
    assert amiss(home) == ["backup"]
    note_backup(home)
    assert amiss(home) == []
    os.utime(home / "backed-up", (0, 0))
    assert amiss(home) == ["backup"]


def test_the_archive_is_opened(home: Path) -> None:
    """A file of old histories that is damaged or gone is named, and nothing else is."""
    with open_home(home) as (replica, _):
        replica.apply([Pulse("a")], NOW_MS)
        assert replica.maintenance.archive(NOW_MS + 200 * DAY_MS)
    assert "all 1 files" in found(home)["archive"].detail
    path = archive_path(home, 1)
    content = path.read_bytes()
    path.write_bytes(content[:-1] + bytes([content[-1] ^ 1]))
    assert amiss(home) == ["archive"]
    path.unlink()
    assert amiss(home) == ["archive"]


def test_what_a_former_device_left_is_examined(home: Path) -> None:
    """A damaged store is named until all of it is here; then it is not needed."""
    former = home / "former" / format_id(bytes(16))
    shutil.copytree(home, former)
    assert "once it is in sync" in found(home)["former device"].detail

    (former / "store.db").write_bytes(bytes(4096))
    assert amiss(home) == ["former device"]

    with open_home(home) as (replica, _):
        replica.write_store(
            lambda store: write_carried(store, DeviceId(bytes(16)), ALL_CARRIED)
        )
    assert "deleted after 30 days" in found(home)["former device"].detail


def test_files_that_no_key_opens_are_named(home: Path) -> None:
    """They were set aside, and take room until somebody deletes them."""
    folder = home / "former" / "files"
    folder.mkdir(parents=True)
    (folder / "a").write_bytes(bytes(2_000_000))

    assert amiss(home) == ["unknown files"]
    assert "1 file with 2 MB" in found(home)["unknown files"].detail


def test_whether_meaning_works_is_told(home: Path) -> None:
    """As the settings say, and as far as the model is there."""
    off = found(home, FRACTALITY_EMBEDDINGS="false")["meaning"].detail
    named = found(home, FRACTALITY_MODEL="/somewhere")["meaning"].detail

    assert "turned off" in off
    assert "somewhere" in named or "fractality model" in named


@pytest.mark.parametrize("source", ["", "raise ImportError"])
def test_the_slow_encoder_is_told(home, tmp_path, monkeypatch, source) -> None:
    """Also if onnxruntime is installed, but does not load."""
    (tmp_path / "onnxruntime.py").write_text(source)
    monkeypatch.setenv("PYTHONPATH", str(tmp_path))

    detail = found(home, FRACTALITY_EMBEDDINGS="true")["meaning"].detail

    assert detail.startswith("on, with the slow encoder" if source else "on;")


def test_a_home_in_use_is_examined_too(home: Path) -> None:
    """Beside an open replica the pages and the last acknowledged write are there."""
    with locked(home), open_home(home) as (replica, _):
        replica.apply([PutNode("c", "Cherries")], NOW_MS)
        findings = found(home)
        replica.apply([PutNode("d", "Dates")], NOW_MS)
    assert [title for title, each in findings.items() if not each.ok] == ["daemon"]
    assert "no daemon responds" in findings["daemon"].detail


def test_a_daemon_is_asked_whether_it_serves(home: Path) -> None:
    """At the port that it announced; one that refuses is not well."""
    with fake_daemon(home) as daemon, locked(home):
        platform.make_private(home / "token")
        platform.make_private(home / "run.json")
        daemon.answers["GET", "/healthz"] = problem(503, "The store is closed.")
        assert amiss(home) == ["daemon"]
        daemon.answers["GET", "/healthz"] = ok({"status": "ok"})
        assert found(home)["daemon"].detail.startswith("running on port")
        assert amiss(home) == []


def test_a_home_that_is_not_there(tmp_path: Path) -> None:
    """Nothing else is looked at, and nothing is made."""
    assert amiss(tmp_path / "home") == ["home"]
    assert not (tmp_path / "home").exists()


def test_a_home_without_a_device(tmp_path: Path) -> None:
    """The fix says how to get one."""
    platform.make_private_folder(home := tmp_path / "home")
    assert amiss(home) == ["device"]
    assert "init" in str(found(home)["device"].fix)


def open_the_home(home: Path) -> None:
    let_all_read(home)


def open_a_file(home: Path) -> None:
    let_all_read(home / "store.db")


def open_the_token(home: Path) -> None:
    let_all_read(home / "token")


def write_wrong_settings(home: Path) -> None:
    (home / "config.toml").write_text("port = 70000")


def lose_the_key(home: Path) -> None:
    (home / "store.key").unlink()


def exchange_the_key(home: Path) -> None:
    (home / "store.key").write_text("00" * 32)


def lose_the_record_of_the_key(home: Path) -> None:
    (home / "store-key.json").unlink()


def lose_the_key_check(home: Path) -> None:
    (home / "store.check").unlink()


def cut_inside_a_page(home: Path) -> None:
    content = (home / "store.db").read_bytes()
    (home / "store.db").write_bytes(content[:-1000])


def change_a_byte(home: Path) -> None:
    content = bytearray((home / "store.db").read_bytes())
    content[-2000] ^= 1
    (home / "store.db").write_bytes(content)


def change_the_first_page(home: Path) -> None:
    content = bytearray((home / "store.db").read_bytes())
    content[200] ^= 1
    (home / "store.db").write_bytes(content)


def put_an_older_copy_back(home: Path) -> None:
    older = (home / "store.db").read_bytes()
    with open_home(home) as (replica, _):
        replica.apply([PutNode("late", "Late")], NOW_MS)
    (home / "store.db").write_bytes(older)


def written(home: Path, statement: str) -> None:
    key = open_key(home, None, environment={}).key
    with Database(home, key) as database:
        database.writer.execute(statement)


def break_the_text_index(home: Path) -> None:
    written(home, "UPDATE node_text_data SET block = zeroblob(9) WHERE id > 1000")


def forget_the_device(home: Path) -> None:
    written(home, "DELETE FROM setting WHERE name = 'identity'")


def come_from_a_newer_program(home: Path) -> None:
    written(home, "PRAGMA user_version = 99")


@pytest.mark.parametrize(
    ("spoil", "titles", "fix"),
    [
        (
            open_the_home,
            ["home"],
            "icacls" if platform.NAME == "windows" else "chmod 700",
        ),
        (open_a_file, ["files"], "icacls" if platform.NAME == "windows" else "chmod"),
        (
            open_the_token,
            ["files", "token"],
            "icacls" if platform.NAME == "windows" else "chmod",
        ),
        (write_wrong_settings, ["settings"], "Correct"),
        (lose_the_key, ["store key"], "Put the key back"),
        (exchange_the_key, ["store key"], "Put the key back"),
        (lose_the_record_of_the_key, ["store key"], "Put the key back"),
        (lose_the_key_check, ["store key"], "Put the key back"),
        (cut_inside_a_page, ["store key"], "restore FILE"),
        (change_a_byte, ["pages"], "restore FILE"),
        (change_the_first_page, ["store"], "restore FILE"),
        (put_an_older_copy_back, ["writes"], "restore FILE"),
        (break_the_text_index, ["pages"], "restore FILE"),
        (forget_the_device, ["device"], "restore FILE"),
        (come_from_a_newer_program, ["store"], "newest version"),
    ],
)
def test_each_fault_is_named_and_has_a_fix(
    home: Path, spoil: Callable[[Path], None], titles: list[str], fix: str
) -> None:
    """Nothing else is blamed, and nothing is changed by looking."""
    spoil(home)
    before = files(home)
    findings = found(home)
    assert [title for title, each in findings.items() if not each.ok] == titles
    assert fix in str(findings[titles[0]].fix)
    assert before.items() <= files(home).items()


def test_a_home_after_a_crash_is_well(home: Path, tmp_path: Path) -> None:
    """What stands in the log alone is found, and stays there."""
    crashed = tmp_path / "crashed"
    with open_home(home) as (replica, _):
        replica.apply([PutNode("c", "Cherries")], NOW_MS)
        platform.make_private_folder(crashed)
        for name, content in files(home).items():
            if not name.endswith("-shm"):
                (crashed / name).write_bytes(content)
                platform.make_private(crashed / name)
    before = files(crashed)
    assert amiss(crashed) == []
    assert before.items() <= files(crashed).items()


def test_wrong_settings_of_the_environment_are_found(home: Path) -> None:
    """They would keep the daemon from starting as those of the file would."""
    assert amiss(home, FRACTALITY_PORT="many") == ["settings"]


def test_a_passphrase_that_cannot_be_asked_for(tmp_path: Path) -> None:
    """Without a terminal the store stays closed; it says why, and blames no key."""
    home = tmp_path / "home"
    initialise(home, None, "passphrase", lambda: "correct horse", environment={})
    assert amiss(home) == ["store key"]
    finding = found(home)["store key"]
    assert "passphrase" in finding.detail
    assert "in a terminal" in str(finding.fix)


@pytest.mark.parametrize(
    ("state", "is_ok"), [("active", True), ("inactive", True), ("failed", False)]
)
@pytest.mark.posix("systemd")
def test_the_state_of_the_service_is_told(
    home: Path, tmp_path: Path, state: str, *, is_ok: bool
) -> None:
    """One that failed needs a look at its log."""
    systemctl = RecordedSystemctl(tmp_path)
    systemctl.show(f"ActiveState={state}\nSubState=sub\n")
    on = systemctl.manager(home)
    on.unit.parent.mkdir()
    line = '\nEnvironment="FRACTALITY_HOME=@HOME@"\n'
    on.unit.write_text(fill_unit(line, {"HOME": home}))

    findings = examine(home, environment={}, manager=on)

    (service,) = (each for each in findings if each.title == "service")
    assert (service.ok, service.detail) == (is_ok, f"{state} (sub)")
    assert is_ok or "journalctl --user" in str(service.fix)
    assert systemctl.asked == []


def derived(home: Path) -> Sequence[Sequence[tuple[object, ...]]]:
    """Return rows of a store that follow from others."""
    with Database(home, open_key(home, None, environment={}).key) as database:
        return [
            database.writer.execute(query).fetchall()
            for query in (
                f"SELECT id, state, {NODE_COLUMNS}, changed_by FROM node ORDER BY id",
                "SELECT source, target, type, state, weight FROM edge ORDER BY id",
                "SELECT rowid FROM node_text('apples OR bbb*') ORDER BY rowid",
            )
        ]


def test_a_rebuild_repairs_what_follows_from_the_thoughts(home: Path) -> None:
    """Wrong labels, lost edges and an empty text search are right again."""
    with open_home(home) as (replica, _):
        digest = replica.digest
    before = derived(home)
    with Database(home, open_key(home, None, environment={}).key) as database:
        database.writer.execute(
            "UPDATE node SET label = 'wrong', type = 'wrong', state = 2;"
            " DELETE FROM edge;"
            " INSERT INTO node_text (node_text) VALUES ('delete-all')"
        )
    assert all(now != then for now, then in zip(derived(home), before, strict=True))

    result = CommandLine(home).run("doctor", "--rebuild")

    assert result.stdout.endswith(": 2 nodes, 1 edges.\n")
    assert derived(home) == before
    with open_home(home) as (replica, _):
        assert replica.digest == digest


def test_nothing_is_rebuilt_beside_a_daemon(home: Path) -> None:
    """Who holds the home keeps it to itself; where there is no device, none is made."""
    before = files(home)
    with locked(home):
        held = CommandLine(home).run("doctor", "--rebuild")
    absent = CommandLine(home.with_name("absent")).run("doctor", "--rebuild")

    assert (held.exit_code, "a daemon is running there" in held.stderr) == (4, True)
    assert (absent.exit_code, home.with_name("absent").exists()) == (5, False)
    assert files(home).items() >= before.items()


@given(st.integers(0, 1 << 40), st.integers(0, 1 << 40))
def test_room_is_enough_for_a_gibibyte_and_a_copy(free: int, store: int) -> None:
    """Less than either is a finding that says both."""
    if free >= LEAST_FREE_BYTES and free >= store:
        assert "MiB free" in free_space(free, store)
    else:
        with pytest.raises(CheckFailedError, match="MiB free"):
            free_space(free, store)


def test_a_lost_key_leads_to_the_recovery_phrase(home: Path) -> None:
    """A backup is advised only if the phrase cannot open the home."""
    lose_the_key(home)
    assert str(found(home)["store key"].fix).endswith("fractality passphrase --reset")
    (home / "store-key.sealed").unlink()
    assert "restore FILE" in str(found(home)["store key"].fix)


def test_a_reset_keyring_leads_to_the_recovery_phrase(home: Path) -> None:
    """The advice puts the key back there, and sets no passphrase."""

    def find_key() -> StoreKey:
        raise KeyGoneError

    (finding,) = examine_store(home, find_key)

    assert str(finding.fix).endswith("fractality passphrase --reset --keyring")
