"""A private file stays private on the other device, and a script executable."""

import os
import random
import stat
from collections.abc import Iterator
from contextlib import contextmanager

import msgspec
import pytest

from crdt.graph.commands import PutBody, PutUnlisted, Undo
from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import NotesFolder
from daemon.notes.folders.notes_disk import NotesDisk
from fractality_client import platform
from tests.support.replicas.exchanging import give
from tests.support.replicas.mirrored import Mirrored, exchange, with_folders
from tests.support.replicas.replicas import next_undo

pytestmark = pytest.mark.posix("the modes of files")
NAMES = ["diary.md", "tea.md", "run.sh", "scan.png"]
MODES = [0o600, 0o640, 0o644, 0o700, 0o750, 0o755]
ROUNDS = int(os.environ.get("MODE_ROUNDS", "8"))


@contextmanager
def umask(mask: int) -> Iterator[None]:
    before = os.umask(mask)
    try:
        yield
    finally:
        os.umask(before)


@pytest.fixture
def two() -> Iterator[list[Mirrored]]:
    with umask(0o022), with_folders(2) as devices:
        yield devices


def modes(one: Mirrored) -> dict[str, int]:
    return {e.name: stat.S_IMODE(e.stat().st_mode) for e in one.folder.iterdir()}


def save(one: Mirrored, name: str, mode: int | None, text: str = "") -> None:
    """Add a line if there is a text, and change the mode if there is one."""
    if text:
        with (one.folder / name).open("a") as file:
            file.write(f"{text}\n")
    if mode is not None:
        (one.folder / name).chmod(mode)


def around(one: Mirrored, context) -> None:
    """Let the daemon of a device, and nobody else, run within a context."""
    look = one.look

    def within(*ms: int, **how) -> bool:
        with context():
            return look(*ms, **how)

    one.look = within


@pytest.mark.parametrize("seed", range(ROUNDS))
def test_the_last_chmod_holds_on_both_devices(two, seed: int) -> None:
    """With or without an edit, a new name or a kill, on either device."""
    dice = random.Random(seed)
    wanted = {name: dice.choice(MODES) for name in NAMES}
    for name, mode in wanted.items():
        save(two[0], name, mode, name)
    for turn in range(4):
        exchange(*two)
        assert modes(two[0]) == modes(two[1]) == wanted
        for name in dice.sample(sorted(wanted), 3):
            one, act = dice.choice(two), dice.randrange(4)
            if act:
                wanted[name] = dice.choice(MODES)
                save(one, name, wanted[name], f"{turn}" if act == 1 else "")
            else:
                save(one, name, None, f"{turn}")
            if act == 2:
                (one.folder / name).rename(one.folder / f"{turn}{name}")
                wanted[f"{turn}{name}"] = wanted.pop(name)
        dice.choice(two).survive(dice.randrange(40))


@pytest.mark.parametrize("others", [0, 101])
def test_private_bytes_are_never_in_a_file_that_others_could_open(
    two, monkeypatch, others: int
) -> None:
    """Whoever has opened a file can read on, so the mode at its creation counts."""
    (laptop, phone), created, open_file = two, {}, platform.open_file

    def noting(path, flags, *mode):
        file = open_file(path, flags, *mode)
        if flags & os.O_CREAT:
            created[os.fstat(file).st_ino] = stat.S_IMODE(os.fstat(file).st_mode)
        return file

    save(laptop, "tea.md", 0o644, "Public at first.")
    save(laptop, "run.sh", 0o644, "Public at first.")
    exchange(laptop, phone)
    for number in range(others):
        laptop.write(f"{number}.md", f"Note {number}.\n")
    for name in NAMES:
        save(laptop, name, 0o600, f"Secret of {name}.")
    # What counts is the commit with the text, whatever follows it.
    monkeypatch.setattr(
        "daemon.notes.folders.apply.permissions.Permissions.compare", lambda *_: {}
    )
    monkeypatch.setattr(platform, "open_file", noting)
    exchange(laptop, phone)

    for name in NAMES:
        assert "Secret" in (phone.folder / name).read_text()
        assert created[(phone.folder / name).stat().st_ino] == 0o600


def test_a_umask_is_kept_and_does_not_travel(two) -> None:
    """A service runs with 077. Its device edits files, also after it forgot all."""
    laptop, server = two
    around(server, lambda: umask(0o077))
    wanted = dict(zip(NAMES, [0o600, 0o644, 0o755, 0o640], strict=True))
    for name, mode in wanted.items():
        save(laptop, name, mode, name)
    exchange(laptop, server)
    wanted["diary.md"] = 0o644
    save(laptop, "diary.md", 0o644)
    exchange(laptop, server)
    # So it is after an upgrade: the last element of each agreement is missing.
    server.cycle.save()
    server.replica.write_store(forget_modes)
    server.begin()
    for name in NAMES:
        save(server, name, None, "Edited.")
    exchange(laptop, server)

    assert all("Edited" in text for text in laptop.read().values())
    assert modes(laptop) == wanted
    assert modes(server) == {name: mode & 0o700 for name, mode in wanted.items()}


def forget_modes(store) -> None:
    for table in ("agreed_note", "agreed_file"):
        for node, state in [*store.execute(f"SELECT node, state FROM {table}")]:
            old = msgspec.msgpack.encode(msgspec.msgpack.decode(state)[:-1])
            store.execute(f"UPDATE {table} SET state = ? WHERE node = ?", (old, node))


def test_a_disk_without_modes_neither_takes_nor_gives_any(two) -> None:
    """On exFAT all files have 755, and `chmod` does nothing."""
    laptop, stick = two

    @contextmanager
    def exfat() -> Iterator[None]:
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(platform, "set_mode", lambda *_: None)
            yield
        for name in modes(stick):
            if modes(stick)[name] != 0o755:
                save(stick, name, 0o755)

    around(stick, exfat)
    wanted = dict(zip(NAMES, [0o600, 0o644, 0o750, 0o640], strict=True))
    for name, mode in wanted.items():
        save(laptop, name, mode, name)
    exchange(laptop, stick)
    for name in (*NAMES, "new.md", "new.png"):
        save(stick, name, 0o755, "Edited.")
    exchange(laptop, stick)

    assert all("Edited" in text for text in laptop.read().values())
    assert modes(laptop) == wanted | {"new.md": 0o644, "new.png": 0o644}


def test_changes_on_devices_that_are_apart_both_count(two) -> None:
    """One makes a file private, the other one executable."""
    for name in NAMES:
        save(two[0], name, 0o644, name)
    exchange(*two)
    for name in NAMES:
        save(two[0], name, 0o600)
        save(two[1], name, 0o755)
    exchange(*two)

    assert modes(two[0]) == modes(two[1]) == dict.fromkeys(NAMES, 0o700)


@pytest.mark.parametrize("is_later", [False, True])
def test_the_files_of_a_private_folder_are_private(two, is_later) -> None:
    """Also in a subfolder, and until the folder is opened again."""
    here, there = (each.folder / "Diary" for each in two)
    (here / "2027").mkdir(parents=True)
    for name in NAMES:
        save(two[0], f"Diary/2027/{name}", 0o644, name)
    save(two[0], "list.md", 0o644, "milk")
    two[0].folder.chmod(0o700)
    if is_later:
        exchange(*two)

    for folder_mode, mode in ((0o700, 0o600), (0o750, 0o640), (0o755, 0o644)):
        here.chmod(folder_mode)
        exchange(*two)

        found = {stat.S_IMODE(e.stat().st_mode) for e in (there / "2027").iterdir()}
        assert found == {mode}
        assert modes(two[1])["list.md"] == 0o644


def test_no_other_bits_travel(two) -> None:
    """Neither setuid nor the right of all to write, whatever a node says."""
    laptop, phone = two
    save(laptop, "run.sh", 0o7777, "echo")
    save(laptop, "tea.md", 0o644, "Green.")
    laptop.settle()
    odd = {".fractality/private": -0o7001, ".fractality/executable": 0o4755}
    laptop.do(PutUnlisted(key=NodeKey("tea"), metadata=odd))
    give(laptop.device, phone.device)
    phone.settle()

    assert modes(phone) == {"run.sh": 0o755, "tea.md": 0o600}


def test_an_undo_does_not_open_a_private_file(two) -> None:
    """It takes back the edit before the `chmod`, and nothing else."""
    laptop = two[0]
    save(laptop, "tea.md", 0o644, "Green.")
    laptop.settle()
    laptop.do(PutBody("tea", "Black.\n"))
    laptop.settle()
    save(laptop, "tea.md", 0o600)
    laptop.settle()

    laptop.do(Undo(step=next_undo(laptop.device).step))
    exchange(*two)

    assert two[1].read() == {"tea.md": "Green.\n"}
    assert modes(two[0]) == modes(two[1]) == {"tea.md": 0o600}


def test_a_chmod_during_a_write_is_kept(two) -> None:
    """It comes between the preparation of the new file and its renaming."""
    laptop, disk = two[0], NotesDisk(NotesFolder(str(two[0].folder), "notes", "0"))
    save(laptop, "tea.md", 0o644, "Green.")
    temporary = disk.prepare("tea.md", [b"Black.\n"])
    save(laptop, "tea.md", 0o600)

    disk.place(temporary, "tea.md", disk.mark("tea.md"))

    assert modes(laptop) == {"tea.md": 0o600}
