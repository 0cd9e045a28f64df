"""Backups that nobody asked for, and the places where backups must not be."""

import shutil
import subprocess

import pytest

from crdt.errors import WrongKeyError
from crdt.keys.phrase import parse_phrase
from crdt.replica.backup import open_backup
from crdt.store.database import Database
from crdt.store.store_files import PAGE_BYTES
from daemon.core.home.home import automatic_folder
from daemon.core.home.passphrases import lock_anew
from daemon.core.home.setup import new_device, open_key
from daemon.core.home.space_folders import space_folders
from daemon.system.first_run.damaged_home import examined_home
from daemon.system.first_run.restoring import check_backup
from fractality_client import platform
from tests.support.daemons import later
from tests.support.daemons.backups import back_up_on_day, latest_backups
from tests.support.daemons.daemons import (
    PROGRAM,
    environment,
    make_home,
    serving,
    wait_until,
)
from tests.support.daemons.desktops import desktop_in
from tests.support.daemons.device_groups import QUIET, devices, peer_port, wait_in_step


def run(home, *words, typed=""):
    return subprocess.run(
        [PROGRAM, "--home", home, *words],
        input=typed,
        env=environment(),
        capture_output=True,
        text=True,
        check=False,
    )


def attach(api, key, content, query=""):
    file = api.request("PUT", f"/v1/files{query}", content=content).document
    node = {"label": key, "type": "file", "metadata": {"file": file}}
    assert api.request("PUT", f"/v1/nodes/{key}{query}", node).status == 201
    return f"/v1/files/{file['hash']}{query}"


def new_space(home):
    assert run(home, "space", "new", "Club", "--as", "Ada").returncode == 0
    return space_folders(home)[0].name


def test_only_the_usual_home_has_its_backups_outside(tmp_path, monkeypatch):
    """Any other home may be a throwaway, or confined by a sandbox."""
    monkeypatch.setattr(platform, "default_home", lambda _: tmp_path / "usual")

    assert automatic_folder(tmp_path / "usual") == tmp_path / "usual-automatic-backups"
    assert automatic_folder(tmp_path / "trial").parent == tmp_path / "trial"


def test_a_plain_backup_is_whole_and_opens_only_with_the_phrase(tmp_path):
    """Leaving attachments out takes a flag, and a device's keys open nothing."""
    home, words = tmp_path / "home", make_home(tmp_path / "home").words
    with serving(home, *QUIET) as daemon:
        attach(daemon.api, "plan", b"a mill")
        run(home, "backup", tmp_path / "whole")
        run(home, "backup", tmp_path / "bare", "--without-attachments")

    assert check_backup(tmp_path / "whole", words)[0].attachments.whole == 1
    assert check_backup(tmp_path / "bare", words)[0].attachments.missing == ["plan"]
    key = new_device(parse_phrase(words), None).backup_key()
    with pytest.raises(WrongKeyError), open_backup(tmp_path / "bare", key):
        pass


def test_one_command_replaces_a_damaged_database(tmp_path):
    """Spaces, attachments and folders come back; a wrong phrase moves nothing."""
    home, words = tmp_path / "home", make_home(tmp_path / "home").words
    vault = tmp_path / "vault"
    with serving(home, *QUIET) as daemon:
        daemon.api.request("POST", "/v1/notes-folders", {"path": str(vault)})
        shared = f"?space={new_space(home)}"
        files = [attach(daemon.api, "plan", b"a mill", each) for each in ("", shared)]
        back_up_on_day(daemon, 1)
        codes = str(daemon.api.get("/v1/attention"))
        assert "attention.backup_same_disk" in codes
        daemon.stop()
        assert "not damaged" in run(home, "restore", typed=words).stderr

        (home / "store.db").write_bytes(b"damaged")
        shutil.rmtree(home / "files")
        (vault / "Later.md").write_text("Written since.\n")
        assert "run: fractality restore" in run(home, "run", "--port", "0").stderr
        other = make_home(tmp_path / "other").words
        assert run(home, "restore", typed=other).returncode
        assert not (home / "damaged").exists()
        restored = run(home, "restore", typed=words)
        assert restored.returncode == 0, restored.stderr
        daemon.start(*QUIET)

        wait_until(lambda: "Later" in str(daemon.api.get("/v1/nodes")))
        assert [daemon.api.request("GET", e).content for e in files] == [b"a mill"] * 2
        assert (home / "damaged/1/store.db").read_bytes() == b"damaged"


def test_the_menu_offers_the_backup_once_a_backup_has_found_damage(tmp_path):
    """A start does not read every page."""
    with desktop_in(tmp_path) as desktop:
        home, words = desktop.home, make_home(desktop.home).words
        with serving(home, *QUIET) as daemon:
            daemon.api.put_node("roof", "Close the roof")
            back_up_on_day(daemon, 1)
            daemon.stop()
            with Database(home, open_key(home, None).key) as database:
                query = "SELECT rootpage FROM sqlite_schema WHERE name = 'stream_day'"
                offset = (database.writer.execute(query).get - 1) * PAGE_BYTES
            with (home / "store.db").open("r+b") as file:
                file.seek(offset)
                file.write(bytes(100))
            daemon.variables = {**daemon.variables, later.DAYS: "2"}
            daemon.start(*QUIET)
            wait_until(lambda: "open it again" in str(daemon.api.get("/v1/attention")))

        assert desktop.click().returncode == 0
        browser = desktop.browser()
        assert browser.get("/v1/setup")["damage"]["needs_words"]
        browser.request("POST", "/v1/setup/restore", {"words": words})

        assert browser.get("/v1/nodes/roof")["label"] == "Close the roof"


@pytest.mark.parametrize("is_unticked", [False, True])
def test_the_usual_home_starts_at_login_unless_unticked(tmp_path, is_unticked):
    """Nothing is written before the person sets up a device."""
    with desktop_in(tmp_path) as desktop:
        desktop.home = tmp_path / ".local/state/fractality"
        del desktop.variables["FRACTALITY_HOME"]
        assert desktop.click().returncode == 0
        browser = desktop.browser()
        assert browser.get("/v1/autostart")["enabled"]
        assert not desktop.autostart.exists()
        if is_unticked:
            browser.request("PUT", "/v1/autostart", {"enabled": False})

        browser.request("POST", "/v1/setup/start", {"key_source": "key-file"})

        assert browser.get("/v1/autostart")["enabled"] != is_unticked
        assert desktop.autostart.exists() != is_unticked


def test_an_erasure_replaces_the_automatic_backups(tmp_path):
    """In a shared space too, and with the copy of the attachment."""
    home, words = tmp_path / "home", make_home(tmp_path / "home").words
    with serving(home, *QUIET) as daemon:
        space = new_space(home)
        attach(daemon.api, "secret", b"a mill", f"?space={space}")
        back_up_on_day(daemon, 1)
        back_up_on_day(daemon, 2)
        copies = "*-files/*"
        wait_until(lambda: any(automatic_folder(home).glob(copies)))
        before = check_backup(latest_backups(home)[0], words)[1].nodes

        assert run(home, "erase", "secret", "--yes", "--space", space).returncode == 0

        (backup,) = latest_backups(home)
        assert check_backup(backup, words)[1].nodes == before - 1
        assert not any(automatic_folder(home).glob(copies))


def test_a_device_that_joins_again_takes_over_the_backups_of_its_home(tmp_path):
    """Otherwise they would stay for ever, and no erasure would reach them."""
    with devices(tmp_path, "desk", "laptop") as (desk, laptop):
        desk.api.put_node("secret")
        wait_in_step(desk, laptop)
        back_up_on_day(laptop, 1)
        (former,) = latest_backups(laptop.home)
        assert laptop.stop() == 0
        code = desk.api.request("POST", "/v1/pairing", {}).document["code"]
        place = "--at", f"127.0.0.1:{peer_port(desk)}"
        joined = run(laptop.home, "join", code, *place, "--again", "--key-file")
        assert joined.returncode == 0, joined.stderr
        laptop.start(*QUIET)
        wait_until(lambda: laptop.api.request("GET", "/v1/nodes/secret").status == 200)

        assert run(laptop.home, "erase", "secret", "--yes").returncode == 0

        wait_until(lambda: not former.exists())
        assert len(latest_backups(laptop.home)) == 1


def test_a_home_with_a_passphrase_is_restored_and_keeps_it(tmp_path):
    """The backup opens with the phrase, and the new store has the former key."""
    home, words = tmp_path / "home", make_home(tmp_path / "home").words
    with serving(home, *QUIET) as daemon:
        daemon.api.put_node("roof", "Close the roof")
        back_up_on_day(daemon, 1)
        daemon.stop()
    key = lock_anew(home, words, lambda: "correct horse battery")
    (home / "store.db").write_bytes(b"damaged")

    examined_home(home, lambda: "correct horse battery").restore(words)

    assert open_key(home, lambda: "correct horse battery") == key
    assert key.source == "passphrase"
    with Database(home, key.key) as database:
        query = "SELECT label FROM node WHERE key = 'roof'"
        assert database.writer.execute(query).get == "Close the roof"


def test_a_transfer_folder_that_gets_into_a_notes_folder_is_paused(tmp_path):
    """Else each of its files would become an attachment, and cause more files."""
    home, vault, stick = tmp_path / "home", tmp_path / "vault", tmp_path / "a" / "stick"
    stick.mkdir(parents=True)
    with serving(home, *QUIET) as daemon:
        daemon.api.request("POST", "/v1/notes-folders", {"path": str(vault)})
        daemon.api.request("POST", "/v1/folders", {"path": str(stick)})
        wait_until(lambda: any(stick.iterdir()))
        daemon.stop()
        stick.parent.rename(vault / "a")
        stick.parent.symlink_to(vault / "a")

        daemon.start(*QUIET)

        wait_until(lambda: "in the notes folder" in str(daemon.api.get("/v1/folders")))
        assert daemon.api.get("/v1/folders")["items"][0]["paused"]


def test_places_and_notes_folders_are_kept_apart(tmp_path):
    """In both directions, across spaces and through links. An old one is paused."""
    home, vault, link = tmp_path / "home", tmp_path / "vault", tmp_path / "link"
    for each in ("vault/inner", "a/backups", "b/stick"):
        (tmp_path / each).mkdir(parents=True)
    link.symlink_to(vault / "inner")
    with serving(home, *QUIET) as daemon:
        api = daemon.api
        add = f"/v1/notes-folders?space={new_space(home)}"
        assert api.request("POST", add, {"path": str(vault)}).status == 201

        def use(backups, transfers):
            return [
                api.request("PUT", "/v1/backup/schedule", {"folder": str(backups)}),
                api.request("POST", "/v1/folders", {"path": str(transfers)}),
            ]

        for refusal in use(link, link):
            assert "must not be in the notes folder" in refusal.document["detail"]
        use(tmp_path / "a/backups", tmp_path / "b/stick")
        for name in "ab":
            refusal = api.request("POST", add, {"path": str(tmp_path / name)})
            assert "for backups or transfers" in refusal.document["detail"]

        (home / "config.toml").write_text(f'backup_folder = "{link}"\n')
        daemon.restart()
        wait_until(
            lambda: "in the notes folder" in str(daemon.api.get("/v1/attention"))
        )
        assert not any(link.iterdir())
