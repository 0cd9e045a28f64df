"""A daemon with a folder for backups makes one there each day."""

from pathlib import Path

from daemon.core.home.home import has_store
from daemon.core.home.setup import restore
from tests.support.daemons.daemons import make_home, serving, wait_until


def test_a_backup_appears_in_the_folder(tmp_path: Path) -> None:
    """The 24 words open it; a second start on the same day makes no other one."""
    folder, home = tmp_path / "disk", tmp_path / "home"
    folder.mkdir()
    (folder / "fractality-2026-99-99.backup").write_text("not ours")
    made = make_home(home)
    (home / "config.toml").write_text(f'backup_folder = "{folder}"\n')
    pattern = f"fractality-{made.device[:8]}-*.backup"

    with serving(home) as daemon:
        wait_until((home / "backed-up").exists)
        (file,) = folder.glob(pattern)
        written = file.stat().st_mtime_ns
        daemon.restart()
        daemon.api.get("/v1/status")

    assert [each.stat().st_mtime_ns for each in folder.glob(pattern)] == [written]
    restore(
        tmp_path / "new",
        file,
        made.words,
        name=None,
        key_source="key-file",
        ask_passphrase=None,
    )
    assert has_store(tmp_path / "new")


def test_attachments_are_in_the_folder_too(tmp_path: Path) -> None:
    """Each is copied once, and the restored device opens it."""
    folder, home, new = tmp_path / "disk", tmp_path / "home", tmp_path / "new"
    folder.mkdir()
    made = make_home(home)
    with serving(home) as daemon:
        described = daemon.api.request("PUT", "/v1/files", content=b"a mill").document
        daemon.api.put_node("plan", type="file", metadata={"file": described})
        daemon.stop()
        (home / "config.toml").write_text(f'backup_folder = "{folder}"\n')
        daemon.start()
        wait_until(lambda: {path.suffix for path in folder.glob("*-files/*")} == {""})

    (backup,) = folder.glob("*.backup")
    restore(
        new, backup, made.words, name=None, key_source="key-file", ask_passphrase=None
    )
    (copied,) = folder.glob("fractality-*-files")
    copied.rename(new / "files")  # as the manual of 0.5.0 says
    with serving(new) as daemon:
        path = f"/v1/files/{described['hash']}"
        assert daemon.api.request("GET", path).content == b"a mill"


def test_a_folder_that_is_gone_is_not_made(tmp_path: Path) -> None:
    """It may be a disk that is not plugged in: the daemon serves, and logs it."""
    home = tmp_path / "home"
    make_home(home)
    (home / "config.toml").write_text(f'backup_folder = "{tmp_path / "disk"}"\n')

    with serving(home) as daemon:
        wait_until(lambda: "scheduled backup to" in daemon.log)
        assert daemon.api.get("/v1/status")

    assert not (tmp_path / "disk").exists()


def test_the_folder_can_be_named_while_the_daemon_runs(tmp_path: Path) -> None:
    """It holds after a restart, and the daemon says if it is not there."""
    folder, path = tmp_path / "disk", "/v1/backup/schedule"
    folder.mkdir()
    with serving(tmp_path / "home") as daemon:
        inside = daemon.api.request("PUT", path, {"folder": str(tmp_path / "home")})
        assert inside.document["field"] == "folder"
        assert daemon.api.request("PUT", path, {"folder": str(folder)}).status == 200
        wait_until(lambda: daemon.api.get(path)["backed_up_at"])
        assert len([*folder.glob("*.backup")]) == 1

        folder.rename(tmp_path / "unplugged")
        daemon.restart()
        wait_until(lambda: daemon.api.get(path)["cause"] == "No such file or directory")
        daemon.api.request("PUT", path, {"folder": None})
        daemon.restart()
        assert daemon.api.get(path)["folder"] is None
