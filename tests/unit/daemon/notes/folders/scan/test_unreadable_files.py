"""A file that the system lists is never taken for deleted, and costs only itself."""

import errno
import os
import sys
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from types import SimpleNamespace

import pytest

from daemon.formats.ignore_rules import IGNORE_FILE, IgnoreFileError, read_rules
from daemon.notes.folders.disk.errors import UNOPENABLE
from daemon.notes.foreign_files import PLACEHOLDER
from fractality_client import platform
from fractality_client.platform import cloud_files
from tests.support.replicas.mirrored import Mirrored, exchange, with_folders

FILES = ["a/tea.md", "a/cup.png", "b/milk.md", "b/jug.png", "c/rye.md", "c/loaf.png"]
MAX_PATH = 260


@pytest.fixture
def two() -> Iterator[list[Mirrored]]:
    with with_folders(2) as devices:
        for path in FILES:
            devices[0].write(path, f"{path}\n")
        exchange(*devices)
        devices[0].settle = partial(scan_once, devices[0])
        yield devices


def scan_once(one: Mirrored) -> None:
    """Scan, then work until nothing waits. Each scan tries unreadable files again."""
    one.look()
    with pytest.MonkeyPatch.context() as patch:
        for each in one.cycle, one.cycle:
            patch.setattr(each, "look_again", lambda: None)
        Mirrored.settle(one)


def left_out(one: Mirrored) -> dict[str, str]:
    return one.cycle.left_out | one.cycle.left_out


def fail(patch: pytest.MonkeyPatch, number: int, applies, *functions) -> None:
    """Let some functions of the system fail for the paths to which this applies."""

    def failing(real):
        def call(path, *arguments, **options):
            if not isinstance(path, int) and applies(os.fspath(path)):
                raise OSError(number, os.strerror(number), os.fspath(path))
            return real(path, *arguments, **options)

        return call

    for module, name in functions:
        patch.setattr(module, name, failing(getattr(module, name)))


def limit_paths(patch: pytest.MonkeyPatch) -> None:
    """Behave as Windows does unless long paths are on; Wine has no such limit."""

    def is_refused(path: str) -> bool:
        is_verbatim = path.startswith("\\\\?\\")
        return "/" in path if is_verbatim else len(path) >= MAX_PATH

    used = [(os, name) for name in ("lstat", "scandir", "listdir")]
    fail(patch, errno.ENOENT, is_refused, (platform, "open_file"), *used)


def is_below(one: Mirrored, *folders: str):
    starts = [f"{one.folder / each}{os.sep}" for each in folders]
    return lambda path: any(each in f"{path}{os.sep}" for each in starts)


def dataless(number: int):
    def evict(patch: pytest.MonkeyPatch, one: Mirrored) -> None:
        for path in FILES[:2]:  # the eviction changes the time of the inode
            os.utime(one.folder / path)
        is_evicted = is_below(one, "a", "moved")
        fail(
            patch,
            number,
            lambda path: is_evicted(path) and not path.endswith(".tmp"),
            (platform, "open_file"),
        )

    return evict


def dataless_folder(patch: pytest.MonkeyPatch, one: Mirrored) -> None:
    used = [(os, "scandir"), (os, "listdir"), (platform, "open_file")]
    fail(patch, errno.EDEADLK, is_below(one, "a", "moved"), *used)


@pytest.mark.parametrize("is_moved", [False, True])
@pytest.mark.parametrize(
    ("evict", "is_cloud"),
    [
        pytest.param(dataless(errno.EDEADLK), True, id="macOS"),
        pytest.param(dataless_folder, True, id="folder"),
        pytest.param(dataless(errno.ETIMEDOUT), False, id="offline"),
        pytest.param(dataless(errno.EINVAL), False, id="Windows"),
    ],
)
def test_a_dataless_file_costs_only_itself(two, evict, is_cloud, is_moved) -> None:
    """Also if its folder is renamed meanwhile; edits and deletions of others go on."""
    laptop, desk = two
    keys, folder = set(desk.labels()), "moved" if is_moved else "a"
    with pytest.MonkeyPatch.context() as patch:
        evict(patch, laptop)
        (laptop.folder / "a").rename(laptop.folder / folder)
        laptop.write("b/milk.md", "Oat.\n")
        (laptop.folder / "b/jug.png").unlink()
        desk.write("c/rye.md", "Dark.\n")
        exchange(*two)
        desk.write("a/tea.md", "Green.\n")
        exchange(*two)

        assert set(desk.read()) == set(FILES) - {"b/jug.png"}
        assert desk.read()["b/milk.md"] == "Oat.\n"
        assert (laptop.folder / "c/rye.md").read_bytes() == b"Dark.\n"
        assert "a/tea.md" in left_out(laptop)
        assert (set(left_out(laptop).values()) == {PLACEHOLDER}) is is_cloud
    exchange(*two)

    assert laptop.read() == desk.read()
    assert laptop.read()[f"{folder}/tea.md"] == "Green.\n"
    assert len(desk.labels()) == len(keys) - 1
    assert set(desk.labels()) < keys
    assert left_out(laptop) == {}


def test_a_renamed_dataless_file_is_known_by_its_inode(two) -> None:
    """Neither its name nor its content can tell."""
    laptop, desk = two
    with pytest.MonkeyPatch.context() as patch:
        fail(patch, errno.EDEADLK, is_below(laptop, "a"), (platform, "open_file"))
        for path in FILES[:2]:
            (laptop.folder / path).rename(laptop.folder / path.replace("/", "/new "))
        exchange(*two)
        assert set(desk.read()) == set(FILES)
    exchange(*two)
    assert desk.read() == laptop.read()


def test_placeholders_in_a_renamed_folder_are_not_deleted(two) -> None:
    """But a placeholder of one note does not keep another of that name alive."""
    laptop, desk = two
    laptop.write("c/tea.md", "Black.\n")
    exchange(*two)
    for path in FILES[:2]:
        (laptop.folder / path).unlink()
        laptop.write(f"{path}.nextcloud", " ")
    (laptop.folder / "c/tea.md").unlink()
    exchange(*two)
    (laptop.folder / "a").rename(laptop.folder / "moved")
    exchange(*two)

    assert set(desk.read()) == set(FILES)
    assert left_out(laptop)["moved/tea.md"] == PLACEHOLDER


@pytest.mark.parametrize("beyond", [-4, 10], ids=["file", "folder"])
def test_a_path_that_is_too_long_is_no_deletion(two, beyond: int) -> None:
    """Windows reads it by its prefix. Where nothing can read it, it is named."""
    laptop, desk = two
    keys = set(desk.labels())
    name = "x" * (MAX_PATH + beyond - len(f"{laptop.folder}/"))
    (laptop.folder / "a").rename(laptop.folder / name)
    with pytest.MonkeyPatch.context() as patch:
        limit_paths(patch)
        laptop.settle()
        assert set(laptop.labels()) == keys
        if sys.platform == "win32":
            assert left_out(laptop) == {}
        else:
            assert set(left_out(laptop).values()) == {UNOPENABLE}
            assert any(name in each for each in left_out(laptop))
    exchange(*two)

    assert desk.read() == laptop.read()
    assert (set(desk.labels()), left_out(laptop)) == (keys, {})


@pytest.mark.windows
@pytest.mark.parametrize(
    ("path", "long"),
    [
        ("C:/Users/me/notes", r"\\?\C:\Users\me\notes"),
        (r"\\nas\notes\work", r"\\?\UNC\nas\notes\work"),
        (r"\\?\C:\notes", r"\\?\C:\notes"),
    ],
)
def test_a_long_path_has_the_prefix_once(path: str, long: str) -> None:
    """A share has another one than a drive."""
    assert platform.long_path(path) == long


@pytest.mark.parametrize(
    ("found", "is_dataless"),
    [
        ({"st_flags": 0x40000020}, True),
        ({"st_file_attributes": 0x401620}, True),
        ({"st_flags": 0x20, "st_file_attributes": 0x20}, False),
    ],
)
def test_a_failed_download_is_known_by_the_flags(found, is_dataless) -> None:
    """Its error can be any."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(os, "lstat", lambda _: SimpleNamespace(**found))
        answer = cloud_files.means_dataless(TimeoutError(), "tea.md")
    assert answer is is_dataless


@pytest.mark.parametrize("name", cloud_files.placeholder_names(IGNORE_FILE))
def test_an_ignore_file_in_the_cloud_still_counts(tmp_path: Path, name: str) -> None:
    """Else the files that it names would be synced."""
    (tmp_path / name).write_bytes(b" ")
    with pytest.raises(IgnoreFileError, match="only in the cloud"):
        read_rules(tmp_path)
