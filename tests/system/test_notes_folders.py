"""Folders with notes that real daemons keep in step."""

import os
import random
import re
import subprocess
from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any, Final
from urllib.parse import urlencode

import pytest

from daemon.notes.folders.ledger.ledger_file import LEDGER_FOLDER
from daemon.notes.folders.note_paths import STATUS_NOTE
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import (
    Daemon,
    make_home,
    node_path,
    serving,
    wait_until,
)
from tests.support.daemons.device_groups import QUIET, devices, start
from tests.support.daemons.disks import Disk, small_disk
from tests.support.replicas.other_files import OtherFiles
from tests.support.replicas.replicas import scratch_folder

ROUNDS: Final = int(os.environ.get("KILLS", "6"))
"""`make thorough` tries many more, and `make kills ROUNDS=1000` as many as you like."""
SEED: Final = int(os.environ.get("SEED", "1"))
WORD: Final = re.compile(r"\bw\d+\b")


@pytest.fixture
def daemon(tmp_path: Path) -> Iterator[Daemon]:
    """Run a daemon."""
    with serving(tmp_path / "home", *QUIET) as daemon:
        yield daemon


def add(daemon: Daemon, path: Path, **more: object) -> Any:
    """Keep a folder in step, and return what the daemon says."""
    asked = {"path": str(path), **more}
    return daemon.api.request("POST", "/v1/notes-folders", asked).document


def told(daemon: Daemon) -> Any:
    """Return what a daemon says of its only folder."""
    return daemon.api.get("/v1/status")["notes_folders"][0]


def read(folder: Path) -> dict[str, str]:
    """Return the text of each file in a folder, hidden ones too, but no ledger
    and no status note.
    """
    found = {}
    for path in folder.rglob("*"):
        with suppress(FileNotFoundError):
            if path.is_file() and path.parent.name != LEDGER_FOLDER:
                found[str(path.relative_to(folder))] = path.read_text()
    found.pop(STATUS_NOTE, None)
    return found


def test_a_folder_and_the_graph_follow_each_other(
    daemon: Daemon, tmp_path: Path
) -> None:
    """Also after a restart, but not while the folder is paused or removed."""
    notes = tmp_path / "notes"
    notes.mkdir()
    (notes / "tea.md").write_text("# Tea\n\nGreen.\n")
    assert add(daemon, notes)["source"] == "notes"

    wait_until(lambda: told(daemon)["notes"] == 1)
    assert daemon.api.get(node_path("tea"))["label"] == "Tea"
    body = b"# Tea\n\nGreen and black.\n"
    daemon.api.request("PUT", node_path("tea", "/body"), content=body)
    wait_until(lambda: (notes / "tea.md").read_bytes() == body)

    place = {"path": str(notes)}
    assert daemon.api.request("POST", "/v1/notes-folders/pause", place).status == 200
    (notes / "milk.md").write_text("Milk\n")
    daemon.restart()
    assert told(daemon)["cause"] == "paused on this device"
    daemon.api.request("POST", "/v1/notes-folders/resume", place)
    wait_until(lambda: told(daemon)["notes"] == 2)

    answer = daemon.api.request("DELETE", "/v1/notes-folders", query=place)
    assert answer.status == 204
    assert len(read(notes)) == daemon.api.space()["nodes"] == 2


def test_a_second_version_is_named_as_long_as_it_is_there(
    daemon: Daemon, tmp_path: Path
) -> None:
    """Another program put it beside a note, and the person deletes it."""
    add(daemon, tmp_path / "notes")
    copy = tmp_path / "notes" / "tea.sync-conflict-20261223-120000-ABCDEFG.md"
    copy.write_text("Green.\n")
    wait_until(lambda: list(told(daemon)["left_out"]) == [copy.name])
    copy.unlink()
    wait_until(lambda: told(daemon)["left_out"] == {})


def test_an_emptied_folder_is_no_deletion(daemon: Daemon, tmp_path: Path) -> None:
    """The person is asked, and gets the notes back or lets them go."""
    notes = tmp_path / "notes"
    notes.mkdir()
    for number in range(12):
        (notes / f"{number}.md").write_text(f"Note {number}\n")
    add(daemon, notes)
    wait_until(lambda: told(daemon)["notes"] == 12)
    before = read(notes)

    for are_deleted in (False, True):
        for path in notes.glob("*.md"):
            path.unlink()
        wait_until(lambda: told(daemon)["gone"] == 12)
        assert daemon.api.space()["nodes"] == 12
        answer = {"path": str(notes), "deleted": are_deleted}
        daemon.api.request("POST", "/v1/notes-folders/resume", answer)
        if not are_deleted:
            wait_until(lambda: read(notes) == before)
    wait_until(lambda: daemon.api.space()["nodes"] == 0)
    assert read(notes) == {}


def test_a_file_that_makes_way_for_a_folder_is_noticed(
    daemon: Daemon, tmp_path: Path
) -> None:
    """What waited for that is written at once, not at the next look at all files."""
    first, second = tmp_path / "first", tmp_path / "second"
    (first / "recipes").mkdir(parents=True)
    (first / "recipes/rye.md").write_text("Rye needs time.\n")
    (first / "recipes/rye.png").write_text("A loaf.\n")
    second.mkdir()
    (second / "recipes").write_text("Flour, water.\n")
    (second / "stays.png").write_text("A cup.\n")
    add(daemon, first, source="notes")
    add(daemon, second, source="notes")
    wanted = {path: text for path, text in read(first).items() if "rye" in path}
    wait_until(
        lambda: len(daemon.api.get("/v1/notes-folders")["items"][1]["left_out"]) == 2
    )

    (second / "recipes").unlink()

    wait_until(lambda: read(second).items() >= wanted.items())


def test_a_folder_is_added_with_patterns(daemon: Daemon, tmp_path: Path) -> None:
    """They hold from the first reading on; a request that is refused writes none."""
    notes, line = tmp_path / "notes", CommandLine(daemon.home)
    (notes / "node_modules").mkdir(parents=True)
    for name in ("tea.md", "node_modules/pad.md", "build.log"):
        (notes / name).write_text(name)
    adding = "folder", "add", str(notes), "--ignore", "node_modules/", "--ignore"

    assert "must be patterns" in line.run(*adding, "[").stderr
    assert line.run(*adding, "*.log").exit_code == 0
    assert line.run(*adding, "*.md").exit_code != 0

    assert (notes / ".fractalityignore").read_text() == "node_modules/\n*.log\n"
    assert line.run("sync", "--check").exit_code == 0
    assert [each["key"] for each in daemon.api.get("/v1/nodes")["items"]] == ["tea"]


def test_the_ignore_file_takes_effect_while_the_daemon_runs(
    daemon: Daemon, tmp_path: Path
) -> None:
    """What it names no longer is watched; if it cannot be read, nothing is read."""
    notes, ignore = tmp_path / "notes", tmp_path / "notes/.fractalityignore"
    (notes / "diary").mkdir(parents=True)
    (notes / "diary/monday.md").write_text("Rain.\n")
    add(daemon, notes, ignore=["diary/"])
    ignore.write_bytes(b"diary/\ncaf\xe9\n")
    wait_until(lambda: "it is not UTF-8" in str(told(daemon)["cause"]))

    ignore.write_text("diary/\n")
    (notes / "tea.md").write_text("Green.\n")
    wait_until(lambda: told(daemon)["in_step"] and told(daemon)["notes"])
    assert b"Rain" not in daemon.api.export()

    ignore.unlink()
    wait_until(lambda: told(daemon)["in_step"] and told(daemon)["notes"] == 2)
    (notes / "diary/monday.md").write_text("Sun.\n")
    wait_until(lambda: b"Sun" in daemon.api.export())


@pytest.fixture
def disk(tmp_path: Path) -> Iterator[Disk]:
    """Mount a disk of 2 MiB."""
    with small_disk(tmp_path / "notes", "2m") as disk:
        yield disk


def test_a_disk_may_be_full_or_gone(disk: Disk, tmp_path: Path) -> None:
    """Nothing is lost on either side, and nothing is written where the disk was."""
    make_home(tmp_path / "home")
    daemon = Daemon(tmp_path / "home", disk=disk).start(*QUIET)
    try:
        seen = disk.seen(disk.root)
        (seen / "tea.md").write_text("Green.\n")
        add(daemon, disk.root)
        wait_until(lambda: told(daemon)["notes"] == 1)
        disk.fill()
        text = b"Black.\n" * 4_000
        daemon.api.request("PUT", node_path("tea", "/body"), content=text)
        wait_until(lambda: "full" in str(told(daemon)["cause"]))
        assert (seen / "tea.md").read_text() == "Green.\n"
        disk.free()
        wait_until(lambda: (seen / "tea.md").read_bytes() == text)

        subprocess.run([*disk.prefix, "umount", "--lazy", str(disk.root)], check=True)
        daemon.api.request("PUT", node_path("tea", "/body"), content=b"White.\n")
        wait_until(lambda: "not there now" in str(told(daemon)["cause"]))
        assert (
            daemon.api.request("GET", node_path("tea", "/body")).content == b"White.\n"
        )
        assert list(disk.root.iterdir()) == []
    finally:
        daemon.kill()


def test_a_disk_that_is_mounted_again_is_watched(disk: Disk, tmp_path: Path) -> None:
    """The system drops its watches without a word."""
    make_home(tmp_path / "home")
    daemon = Daemon(tmp_path / "home", disk=disk).start(*QUIET)
    try:
        add(daemon, disk.root)
        wait_until(lambda: told(daemon)["in_step"])
        again = 'umount --lazy "$0" && mount -t tmpfs tmpfs "$0"'
        subprocess.run([*disk.prefix, "sh", "-c", again, str(disk.root)], check=True)
        for count, name in enumerate(("tea.md", "milk.md"), start=1):
            (disk.seen(disk.root) / name).write_text(name)
            wait_until(lambda: told(daemon)["notes"] == count)  # noqa: B023  # used at once
            wait_until(lambda: told(daemon)["in_step"])
    finally:
        daemon.kill()


def test_a_folder_is_not_in_step_while_a_file_is_left_out(
    daemon: Daemon, tmp_path: Path
) -> None:
    """The file is named, and the others go on."""
    notes = tmp_path / "notes"
    add(daemon, notes)
    wait_until(lambda: told(daemon)["in_step"])
    odd = notes / os.fsdecode(b"Caf\xe9.md")
    odd.write_text("Old.\n")
    wait_until(lambda: list(told(daemon)["left_out"]) == ["Caf\\xe9.md"])
    (notes / "tea.md").write_text("Green.\n")
    wait_until(lambda: told(daemon)["notes"] == 1)
    assert not told(daemon)["in_step"]
    odd.rename(notes / "Café.md")
    wait_until(lambda: told(daemon)["in_step"] and told(daemon)["notes"] == 2)


class Author:
    """Writes words that nobody else writes, in files and in the graph."""

    def __init__(self, places: list[tuple[Daemon, Path]]) -> None:
        self.places = places
        self.dice = random.Random(SEED)
        self.written = 0
        self.others = OtherFiles()
        self.others.fill(places[0][1])

    def line(self) -> str:
        """Return a line that was never written before."""
        self.written += 1
        return f"w{self.written}\n"

    def write(self) -> None:
        """Add a line to a note, in a file or in the graph, or change a file."""
        daemon, folder = self.dice.choice(self.places)
        path = folder / f"{self.dice.randrange(5)}.md"
        match self.dice.randrange(8):
            case 6 | 7:
                with daemon.standing_still():
                    self.others.act(folder, self.dice)
            case 0 | 1 | 2:
                before = path.read_text() if path.exists() else ""
                beside = path.with_suffix(".tmp")
                beside.write_text(before + self.line())
                with daemon.standing_still():
                    # An editor, too, asks if the file is another one by now, or gone.
                    if (path.read_text() if path.exists() else "") == before:
                        beside.replace(path)
                        return
                self.written -= 1
                beside.unlink()
            case 3:
                other = folder / f"{self.dice.randrange(5)}.md"
                # Else a note that gets this name just now would be lost, as by `mv -f`.
                with daemon.standing_still():
                    if path.exists() and not other.exists():
                        path.rename(other)
            case _ if daemon.process is not None:
                key = node_path(path.stem, "/body")
                answer = daemon.api.request("GET", key)
                if answer.status == 200:
                    text, tag = answer.content, answer.headers["etag"]
                    sent = {"If-Match": tag}
                    body = text + self.line().encode()
                    answer = daemon.api.request("PUT", key, content=body, headers=sent)
                    if answer.status != 204:  # it says that nothing was written
                        assert answer.status in (404, 409), answer
                        self.written -= 1
            case _:
                pass


@pytest.mark.timeout(1200 + 60 * ROUNDS)  # starts take long on a busy machine
def test_kills_lose_and_double_nothing() -> None:
    """Two devices with a folder each are killed again and again while both write."""
    with scratch_folder() as scratch, devices(scratch, "laptop", "phone") as two:
        places = []
        for each in two:
            folder = scratch / f"on {each.home.name}" / "notes"
            folder.mkdir(parents=True)
            add(each, folder, source="notes")
            places.append((each, folder))
        author = Author(places)
        for number in range(ROUNDS):
            if number % 20 == 19:  # one is away for long
                two[1].kill()
                for _ in range(60):
                    author.write()
                start(two[1])
            confirm_deletions(places)
            for _ in range(author.dice.randrange(1, 12)):
                author.write()
            victim = author.dice.choice(two)
            victim.kill()
            for _ in range(author.dice.randrange(4)):
                author.write()
            start(victim)

        wait_until(lambda: confirm_deletions(places) or is_in_step(places))
        author.others.check(read(places[0][1]))
        words = Counter(WORD.findall(" ".join(read(places[0][1]).values())))
        assert words == Counter(f"w{number + 1}" for number in range(author.written))


def confirm_deletions(places: list[tuple[Daemon, Path]]) -> None:
    """Answer questions about pictures and canvases; nobody deletes a note."""
    for daemon, folder in places:
        if told(daemon)["gone"]:
            answer = {"path": str(folder), "deleted": True}
            daemon.api.request("POST", "/v1/notes-folders/resume", answer)


def is_in_step(places: list[tuple[Daemon, Path]]) -> bool:
    """Whether all folders are equal, and all daemons say that they are in step."""
    texts = [read(folder) for _, folder in places]
    spaces = [daemon.api.space() for daemon, _ in places]
    return (
        texts[0] == texts[1]
        and all(told(daemon)["in_step"] for daemon, _ in places)
        and spaces[0]["digest"] == spaces[1]["digest"]
    )


def test_pictures_follow_on_the_other_device(tmp_path: Path) -> None:
    """They appear, are replaced, renamed and removed there, byte for byte."""
    with devices(tmp_path, "laptop", "phone") as (laptop, phone):
        here, there = tmp_path / "here", tmp_path / "there"
        for daemon, folder in ((laptop, here), (phone, there)):
            folder.mkdir()
            add(daemon, folder, source="notes")
        picture = random.Random(1).randbytes(600_000)

        (here / "tea.md").write_text("![[tea.png]]\n")
        (here / "pictures").mkdir()
        (here / "pictures" / "tea.png").write_bytes(picture)
        wait_until(lambda: bytes_of(there / "pictures" / "tea.png") == picture)
        place = {"from": "tea", "to": "pictures/tea.png", "type": "attachment"}
        wait_until(lambda: len(phone.api.get("/v1/edges", **place)["items"]) == 1)

        (there / "pictures" / "tea.png").write_bytes(picture[::-1])
        wait_until(lambda: bytes_of(here / "pictures" / "tea.png") == picture[::-1])
        (here / "pictures" / "tea.png").rename(here / "cup.png")
        wait_until(lambda: bytes_of(there / "cup.png") == picture[::-1])
        assert (there / "pictures").is_dir()
        (here / "pictures").rmdir()
        wait_until(lambda: not (there / "pictures").exists())
        assert phone.api.get(node_path("pictures/tea.png"))["label"] == "cup.png"

        (here / "pot.png").write_bytes(b"pot")
        wait_until(lambda: bytes_of(there / "pot.png") == b"pot")
        (there / "cup.png").unlink()
        wait_until(lambda: not (here / "cup.png").exists())
        assert (
            read(here) == read(there) == {"tea.md": "![[tea.png]]\n", "pot.png": "pot"}
        )


def bytes_of(path: Path) -> bytes | None:
    """Return what is in a file, None if there is none."""
    try:
        return path.read_bytes()
    except FileNotFoundError:
        return None


def test_why_tells_the_state_of_any_path(daemon: Daemon, tmp_path: Path) -> None:
    """Also through a link to the folder, and of a shared folder that nobody syncs."""
    notes = tmp_path / "notes"
    (notes / "stray").mkdir(parents=True)
    for name in ("tea.md", "a.log", "stray/a.md", "stray/.fractality-space"):
        (notes / name).write_text("text\n")
    (tmp_path / "shortcut").symlink_to(notes)
    (notes / "link.md").symlink_to(notes / "tea.md")
    add(daemon, notes, ignore=["*.log"])
    wait_until(lambda: told(daemon)["in_step"])

    def ask(path: Path) -> Any:
        return daemon.api.get("/v1/path-state?" + urlencode({"path": path}))

    wait_until(lambda: ask(tmp_path / "shortcut/tea.md")["state"] == "synced")
    assert ask(notes / "link.md")["rule"] == "link"
    stray = ask(notes / "stray/a.md")
    listed = daemon.api.get("/v1/attention")["items"]
    causes = [e["cause"] for e in listed if e["subject"] == str(notes / "stray")]
    assert (stray["state"], [stray["cause"]]) == ("attention", causes)
    assert ask(notes / "gone.md")["state"] == "missing"
    assert ask(notes / "../shortcut.md")["state"] == "outside"
    said = CommandLine(daemon.home).run("why", str(notes / "a.log"))
    assert f"*.log in {notes / '.fractalityignore'}" in said.stdout

    daemon.api.request("POST", "/v1/notes-folders/pause", {"path": str(notes)})
    assert "paused" in ask(notes / "tea.md")["cause"]
