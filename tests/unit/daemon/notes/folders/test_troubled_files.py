"""One file costs only itself, and a loss is never passed on unasked."""

import errno
import os
import random
import unicodedata
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from daemon.sync.store_and_forward.careful_renames import rename_if_free
from tests.support.replicas.mirrored import (
    Mirrored,
    exchange,
    unprivileged,
    with_folders,
)

FILES = [f"{folder}/{name}" for folder in "abc" for name in ("tea.md", "cup.png")]
LONG_AGO = 1_560_000_000


@pytest.fixture
def two() -> Iterator[list[Mirrored]]:
    """Run two devices that have the same notes and pictures in three folders."""
    with with_folders(2) as devices:
        for path in FILES:
            devices[0].write(path, f"{path}\n")
        exchange(*devices)
        yield devices


def left_out(one: Mirrored) -> set[str]:
    """Return what a device names."""
    return {*one.cycle.left_out, *one.cycle.left_out}


def rights(mode: int) -> Callable[[Path], Callable[[], object]]:
    """Return what gives a folder other rights, and returns what undoes that."""

    def change(folder: Path) -> Callable[[], object]:
        folder.chmod(mode)
        return lambda: folder.chmod(0o777)

    return change


def linked(folder: Path) -> Callable[[], object]:
    """Move a folder to another disk, and put a link in its place."""
    away = folder.rename(folder.parent.parent / "away")
    folder.symlink_to(away)
    return lambda: (folder.unlink(), away.rename(folder))


def in_cloud(form: str) -> Callable[[Path], Callable[[], object]]:
    """Return what frees the space of a folder, as the program of a cloud does."""

    def evict(folder: Path) -> Callable[[], object]:
        contents = {path: path.read_bytes() for path in folder.iterdir()}
        for path in contents:
            path.with_name(form.format(path.name)).write_bytes(b" ")
            path.unlink()

        def download() -> None:
            for path, content in contents.items():
                path.write_bytes(content)
                path.with_name(form.format(path.name)).unlink()

        return download

    return evict


@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize(
    "trouble",
    [
        rights(0o555),
        rights(0),
        linked,
        in_cloud(".{}.icloud"),
        in_cloud("{}.nextcloud"),
    ],
    ids=["read-only", "unreadable", "link", "icloud", "nextcloud"],
)
@pytest.mark.posix("modes and symbolic links")
def test_a_troubled_folder_costs_only_itself(
    two: list[Mirrored], trouble: Callable[[Path], Callable[[], object]], seed: int
) -> None:
    """It is named, nothing is deleted, all else goes on, and it follows later."""
    (laptop, phone), dice = two, random.Random(seed)
    for path in (laptop.folder.parent, laptop.folder, *laptop.folder.rglob("*")):
        path.chmod(0o777 if path.is_dir() else 0o666)
    mend = trouble(laptop.folder / "a")
    phone.write("a/tea.md", "Green.\n")
    for number, path in enumerate(dice.sample(FILES[1:], 4)):
        match dice.randrange(3):
            case 0:
                phone.write(path, f"edit {number}\n")
            case 1:
                (phone.folder / path).rename(phone.folder / path.replace("/", "/new "))
            case _:
                (phone.folder / path).unlink()
    phone.write("b/milk.md", "Oat.\n")
    wanted = phone.read()
    exchange(phone)
    settle = laptop.settle

    def settle_as_a_user() -> None:
        with unprivileged():
            settle()

    laptop.settle = settle_as_a_user
    exchange(*two)
    assert phone.read() == wanted
    assert left_out(laptop)
    assert all(f"{path}/".startswith("a/") for path in left_out(laptop))
    for path, text in wanted.items():
        assert path.startswith("a/") or (laptop.folder / path).read_text() == text

    mend()
    exchange(*two)
    assert laptop.read() == wanted == phone.read()
    assert left_out(laptop) == set()


@pytest.mark.posix("a disk that allows all names")
def test_a_name_that_is_no_text_is_named(two: list[Mirrored]) -> None:
    """In a form that can be sent; the other files go on."""
    laptop, phone = two
    for name in (b"Caf\xe9.md", b"Caf\xe9.png", b"\xff/tea.md"):
        laptop.write(os.fsdecode(name), "Old.\n")
    laptop.write("milk.md", "Oat.\n")
    exchange(*two)
    assert left_out(laptop) == {"Caf\\xe9.md", "Caf\\xe9.png", "\\xff"}
    assert phone.read().keys() == {*FILES, "milk.md"}


@pytest.mark.parametrize("number", [errno.ENOENT, errno.EINVAL])
@pytest.mark.posix("a disk that allows all names")
def test_a_name_that_is_refused_at_last_gets_another_one(
    two: list[Mirrored], monkeypatch: pytest.MonkeyPatch, number: int
) -> None:
    """Disks with FAT refuse it only when the temporary file is renamed."""

    def rename(path: str, to: str) -> None:
        if "?" in to:
            raise OSError(number, os.strerror(number))
        rename_if_free(path, to)

    monkeypatch.setattr("daemon.notes.folders.notes_disk.rename_if_free", rename)
    laptop, phone = two
    laptop.write("Why?.md", "Because.\n")
    laptop.write("Why?.png", "picture")
    exchange(*two)
    new = [text for path, text in phone.read().items() if path not in FILES]
    assert (sorted(new), left_out(phone)) == (["Because.\n", "picture"], set())


@pytest.mark.parametrize("ending", ["md", "png"])
@pytest.mark.parametrize("are_deleted", [False, True])
def test_many_emptied_files_wait_for_an_answer(
    two: list[Mirrored], ending: str, *, are_deleted: bool
) -> None:
    """Then they are empty on both devices, or whole. One alone is an edit."""
    laptop, phone = two
    paths = [f"{number}.{ending}" for number in range(12)]
    for path in paths:
        laptop.write(path, path)
    exchange(*two)
    laptop.write(f"a/{'tea.md' if ending == 'md' else 'cup.png'}", "")
    exchange(*two)
    before = phone.read()
    assert "" in before.values()

    for path in paths:
        laptop.write(path, "")
    exchange(*two)
    asking = laptop.cycle
    assert asking.gone is not None
    assert phone.read() == before

    asking.answer(are_deleted=are_deleted)
    exchange(*two)
    after = before | dict.fromkeys(paths if are_deleted else (), "")
    assert laptop.read() == after == phone.read()


@pytest.mark.parametrize("path", FILES[:2])
def test_a_change_that_keeps_size_and_time_is_seen(
    two: list[Mirrored], path: str
) -> None:
    """Programs for the tags of songs save so."""
    laptop, phone = two
    before = (laptop.folder / path).stat()
    laptop.write(path, f"{path.upper()}\n")
    os.utime(laptop.folder / path, ns=(before.st_atime_ns, before.st_mtime_ns))
    exchange(*two)
    assert phone.read()[path] == f"{path.upper()}\n"


@pytest.mark.parametrize("others", [0, 110])
def test_files_keep_their_times(two: list[Mirrored], others: int) -> None:
    """Also renamed ones, and changes that are found late; but no time goes back."""
    laptop, phone = two

    def save(text: str, seconds: int, *paths: str) -> None:
        for path in paths:
            laptop.write(path, f"{text} {path}")
            os.utime(laptop.folder / path, (seconds, seconds))
        laptop.settle()

    def times() -> set[float]:
        exchange(*two)
        return {(phone.folder / each).stat().st_mtime for each in ("b.md", "b.png")}

    save("one", LONG_AGO, "a.md", "a.png", *(f"{n}.md" for n in range(others)))
    for ending in ("md", "png"):
        (laptop.folder / f"a.{ending}").rename(laptop.folder / f"b.{ending}")
    assert times() == {LONG_AGO}
    save("two", LONG_AGO + 60, "b.md", "b.png")
    assert times() == {LONG_AGO + 60}
    save("three", LONG_AGO - 60, "b.md", "b.png")
    assert min(times()) > LONG_AGO + 60


def test_files_that_lie_together_stay_together(two: list[Mirrored]) -> None:
    """A folder from a Mac keeps its form, and gets what other devices put into it."""
    laptop, phone = two
    kitchen = unicodedata.normalize("NFD", "Küche")
    for name in ("Brötchen.md", "Brötchen.png"):
        laptop.write(unicodedata.normalize("NFD", f"Küche/{name}"), name)
    before = laptop.read()
    exchange(*two)
    assert laptop.read() == before

    for name in ("Öl.md", "Öl.png", "Brötchen.md", "Brötchen.png"):
        phone.write(f"Küche/{name}", f"new {name}")
    for path in FILES[:2]:
        (phone.folder / path).rename(phone.folder / path.replace("a/", "Küche/", 1))
    exchange(*two)
    assert {path.name for path in laptop.folder.iterdir()} == {kitchen, "a", "b", "c"}
    found = [(unicodedata.normalize("NFC", at), e) for at, e in laptop.read().items()]
    assert sorted(found) == sorted(phone.read().items())


def test_many_new_notes_are_only_more_notes(two: list[Mirrored]) -> None:
    """Those that were there stay, and links between old and new ones are found."""
    laptop, phone = two
    laptop.write("b/tea.md", "[[7]]\n")
    exchange(*two)
    for number in range(110):
        laptop.write(f"new/{number}.md", f"{number} [[a/tea]]\n")
    wanted = laptop.read()
    exchange(*two)
    assert laptop.read() == wanted == phone.read()
    assert (phone.linked("b/tea"), phone.linked("new/7")) == ({"new/7"}, {"a/tea"})
