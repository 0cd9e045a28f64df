"""A restore brings everything back, and touches nothing outside its home."""

import os
import shutil
import socket
from functools import partial
from pathlib import Path

import pytest

from daemon.core.home.home import automatic_folder
from tests.support.daemons.backups import back_up_on_day, latest_backups
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import make_home, node_path, serving, wait_until
from tests.support.runs.requirements import unavailable

PICTURE = b"a picture" * 40_000


def contents(*folders):
    return {p: p.read_bytes() for f in folders for p in f.rglob("*") if p.is_file()}


def text(api, key):
    return api.request("GET", node_path(key, "/body")).content


def picture(api):
    file = api.get(node_path("plan.png"))["metadata"]["file"]
    return api.request("GET", f"/v1/files/{file['hash']}").content


def is_in_step(api):
    return all(each["in_step"] for each in api.get("/v1/notes-folders")["items"])


@pytest.fixture(scope="module")
def lost(tmp_path_factory):
    """Give the folder of a lost device with backups, and the person's words."""
    root = tmp_path_factory.mktemp("lost")
    for name in ("vault", "drop", "disk"):
        (root / name).mkdir()
    vault, words = root / "vault", make_home(root / "home").words
    (vault / "bed.md").write_text("Beans.\n")
    (vault / "plan.png").write_bytes(PICTURE)
    shutil.copytree(vault, root / "older")
    with serving(root / "home") as daemon:
        run, api = CommandLine(daemon.home).run, daemon.api
        run("folder", "add", str(vault))
        run("relay", "add", str(root / "drop"))
        wait_until(lambda: api.space()["nodes"] == 2 and is_in_step(api))
        (vault / "bed.md").write_text("Beans.\nPeas.\n")
        (vault / "new.md").write_text("New.\n")
        wait_until(lambda: b"Peas" in text(api, "bed") and api.space()["nodes"] == 3)
        run("sync")
        run("backup", "--schedule", str(root / "disk"))
        wait_until(lambda: {p.suffix for p in root.glob("disk/*-files/*")} == {""})
        run("backup", str(root / "plain"), "--without-attachments")
        assert run("backup", str(root / "whole"), "--with-attachments").exit_code == 0
    shutil.rmtree(vault)
    shutil.copytree(root / "older", vault)
    return root, words


def test_a_restore_waits_and_then_knows_an_old_copy(lost, tmp_path):
    """Nothing outside changes until the commands that it names are run."""
    root, words = lost
    outside = [root / name for name in ("vault", "drop", "disk")]
    before, line = contents(*outside), CommandLine(tmp_path / "new")
    said = line.run("restore", str(root / "plain"), "--key-file", input=words).stdout
    assert "without attachments" in said
    assert all(str(each) in said for each in outside)

    with serving(tmp_path / "new") as daemon:
        api = daemon.api
        api.put_node("trial")
        line.run("sync")
        paused = api.get("/v1/status")["paused"]
        assert (len(paused), contents(*outside)) == (4, before)
        for each in paused:
            assert line.run(*each["command"].split()[1:]).exit_code == 0
        wait_until(lambda: is_in_step(api) and picture(api) == PICTURE)

        assert text(api, "bed") == (root / "vault/bed.md").read_bytes()
        assert (b"Peas" in text(api, "bed"), text(api, "new")) == (True, b"New.\n")
        assert api.get("/v1/status")["paused"] == []


@pytest.mark.parametrize("pattern", ["whole", "disk/*.backup"])
def test_one_backup_brings_the_attachments(lost, tmp_path, pattern):
    """A check says so before, and changes nothing."""
    root, words = lost
    file, line = min(root.glob(pattern)), CommandLine(tmp_path / "new")
    before = contents(root)
    checked = line.run("restore", "--check", str(file), input=words)
    assert (checked.exit_code, "Intact: 1 attachment" in checked.stdout) == (0, True)
    assert (contents(root), list(tmp_path.iterdir())) == (before, [])

    line.run("restore", str(file), "--key-file", input=words)
    with serving(tmp_path / "new") as daemon:
        assert picture(daemon.api) == PICTURE


@pytest.mark.parametrize("fault", ["Damaged", "Missing"])
def test_a_bad_attachment_is_named(lost, tmp_path, fault):
    """The check fails, and the graph is restored all the same."""
    root, words = lost
    whole, file = bytearray((root / "whole").read_bytes()), tmp_path / "bad"
    whole[-9000] ^= 1
    file.write_bytes(whole if fault == "Damaged" else whole[:-9000])
    for flag, status in (("--check", 1), ("--key-file", 0)):
        ran = CommandLine(tmp_path / "new").run("restore", str(file), flag, input=words)
        assert ran.exit_code == status
        assert f"{fault}: 1 attachment.\n  plan.png" in ran.stdout


def test_a_changed_attachment_is_restored_and_erased(tmp_path):
    """Its versions share chunks. The schedule has copied the first one whole."""
    vault, disk, home = (tmp_path / each for each in ("vault", "disk", "home"))
    words, content = make_home(home).words, os.urandom(1_000_000)
    vault.mkdir()
    disk.mkdir()
    (vault / "plan.png").write_bytes(content)
    with serving(home) as daemon:
        run = CommandLine(home).run
        run("folder", "add", str(vault))
        wait_until(lambda: daemon.api.space()["nodes"] == 1 and is_in_step(daemon.api))
        back_up_on_day(daemon, 1)
        (vault / "plan.png").write_bytes(content := content + b"more")
        wait_until(lambda: picture(daemon.api) == content)
        back_up_on_day(daemon, 2)
        copies = partial(automatic_folder(home).glob, "*-files/*")
        names = {each.name for each in (home / "files").iterdir()}
        wait_until(lambda: {each.name for each in copies()} == names)
        shutil.copytree(automatic_folder(home), disk, dirs_exist_ok=True)
        assert run("backup", str(tmp_path / "whole")).exit_code == 0
        assert sum(each.startswith("chunk-") for each in names) == 5

        assert run("erase", "plan.png", "--yes").exit_code == 0
        latest_backups(home)
        assert [*(home / "files").iterdir(), *copies()] == []

    for file in (tmp_path / "whole", scheduled := max(disk.glob("*.backup"))):
        new = tmp_path / f"from {file.name}"
        CommandLine(new).run("restore", str(file), "--key-file", input=words)
        with serving(new) as daemon:
            assert picture(daemon.api) == content
    max(disk.glob("*-files/chunk-*"), key=os.path.getsize).unlink()
    checked = CommandLine(new).run("restore", "--check", str(scheduled), input=words)
    assert "Damaged: 1 attachment.\n  plan.png" in checked.stdout


def test_a_recovery_only_reads_its_folder(lost, tmp_path):
    """The graph comes, and nothing is written there."""
    root, words = lost
    before, line = contents(root / "drop"), CommandLine(tmp_path / "new")
    said = line.run("recover", str(root / "drop"), "--key-file", input=words).stdout
    with serving(tmp_path / "new") as daemon:
        wait_until(lambda: daemon.api.space()["nodes"] >= 3)
        daemon.api.put_node("trial")
    assert f"relay add {root / 'drop'}" in said
    assert contents(root / "drop") == before


@pytest.mark.posix("/proc")
def test_cut_requests_leave_nothing_open(tmp_path):
    """SQLite keeps only the descriptors of the three exports that may run at once."""
    with serving(tmp_path / "home") as daemon:
        api, descriptors = daemon.api, Path(f"/proc/{daemon.pid}/fd")
        if not os.access(descriptors, os.R_OK):
            unavailable("needs root, to count the descriptors of a daemon")
        token, before = (
            (daemon.home / "token").read_text(),
            len(os.listdir(descriptors)),
        )
        head = f"HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer {token}\r\n\r\n"
        for path in ["backup?attachments=true", "export?format=markdown"] * 30:
            with socket.create_connection(("127.0.0.1", api.port)) as client:
                client.sendall(f"GET /v1/{path} {head}".encode())
        api.export()
        wait_until(lambda: len(os.listdir(descriptors)) <= before + 4)
