"""Ignored files are left alone, and ignoring deletes nothing anywhere."""

import os
import random
import re
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

import pytest

from daemon.formats.ignore_rules import IGNORE_FILE, IgnoreRules
from daemon.notes.folders.scan.watching import Watcher
from fractality_client import platform
from tests.support.daemons.daemons import wait_until
from tests.support.replicas.mirrored import Mirrored, exchange, with_folders

PATHS = [f"{at}{name}" for at in ("", "a/", "a/b/") for name in ("x.md", "y.png")]
PATTERNS = ["a/", "b/", "*.md", "*.png", "/x.md", "!a/x.md", "a/*"]
WORD = re.compile(r"w\d+")
ROUNDS = int(os.environ.get("IGNORE_ROUNDS", "12"))


@pytest.fixture
def two() -> Iterator[list[Mirrored]]:
    with with_folders(2) as devices:
        for number, path in enumerate(PATHS):
            devices[0].write(path, f"w{number}\n")
        exchange(*devices)
        yield devices


def ignore(one: Mirrored, *patterns: str) -> IgnoreRules:
    one.write(IGNORE_FILE, "\n".join(patterns))
    one.settle()
    return IgnoreRules("\n".join(patterns))


def files(one: Mirrored) -> dict[str, str]:
    return {path: text for path, text in one.read().items() if path != IGNORE_FILE}


def stamps(one: Mirrored, rules: IgnoreRules) -> dict[str, object]:
    found = {path: (one.folder / path).stat() for path in files(one)}
    return {
        at: (e.st_ino, e.st_ctime_ns) for at, e in found.items() if rules.ignores(at)
    }


def in_graph(one: Mirrored) -> set[str]:
    stored = b" ".join(one.files.files.values()).decode()
    return {*WORD.findall(" ".join([*one.texts().values(), stored]))}


@pytest.mark.parametrize("seed", range(ROUNDS))
def test_nothing_ignored_is_touched_and_nothing_is_lost(two, seed: int) -> None:
    """Files are edited on both devices, and deleted on one while they are ignored."""
    dice, (laptop, phone) = random.Random(seed), two
    written = {f"w{number}" for number in range(len(PATHS))}
    for turn in range(3):
        rules = ignore(laptop, *dice.sample(PATTERNS, 2))
        exchange(laptop, phone)
        private = set[str]()
        for path in dice.sample(PATHS, 4):
            both = [one for one in two if (one.folder / path).exists()]
            is_equal = len({files(one).get(path) for one in two}) == 1
            if rules.ignores(path) and is_equal and both and dice.random() < 0.4:
                (dice.choice(both).folder / path).unlink()
                continue
            for one in dice.sample(both, dice.randint(0, len(both))):
                written.add(word := f"w{len(written)}")
                one.write(path, f"{files(one)[path]}{word}\n")
                private |= {word} if one is laptop and rules.ignores(path) else set()
        before, others = stamps(laptop, rules), files(phone).keys()
        laptop.survive(dice.randrange(40) + turn)
        exchange(laptop, phone)

        assert stamps(laptop, rules) == before
        assert private.isdisjoint(in_graph(laptop))
        assert files(phone).keys() >= others
        shared = [
            {k: e for k, e in files(d).items() if not rules.ignores(k)} for d in two
        ]
        assert shared[0] == shared[1]
        assert not laptop.cycle.left_out | laptop.cycle.left_out

    (laptop.folder / IGNORE_FILE).unlink()
    if seed % 2:
        laptop.begin()
    exchange(laptop, phone)

    assert files(laptop) == files(phone)
    assert files(laptop).keys() >= {*PATHS}
    assert {*WORD.findall(" ".join(files(laptop).values()))} == written
    notes = " ".join(text for at, text in files(laptop).items() if at.endswith(".md"))
    assert max(Counter(WORD.findall(notes)).values()) == 1


@pytest.mark.parametrize("name", ["x.md", "y.png"])
def test_a_file_keeps_its_name_if_the_new_one_is_ignored(two, name: str) -> None:
    """It stays in step, and gets that name when it is no longer ignored."""
    laptop, phone = two
    ignore(laptop, "old/")
    (phone.folder / "old").mkdir()
    (phone.folder / name).rename(phone.folder / "old" / name)
    exchange(laptop, phone)
    phone.write(f"old/{name}", "Edited.\n")
    exchange(laptop, phone)

    assert files(laptop)[name] == "Edited.\n"
    assert not (laptop.folder / "old").exists()
    ignore(laptop)
    exchange(laptop, phone)
    assert files(laptop) == files(phone)
    assert name not in files(laptop)


@pytest.mark.parametrize("name", ["x.md", "y.png"])
def test_a_file_that_leaves_an_ignored_name_appears(two, name: str) -> None:
    """The ignored file stays as it is."""
    laptop, phone = two
    before = files(laptop)
    ignore(laptop, "a/")
    (phone.folder / "a" / name).rename(phone.folder / f"new {name}")
    exchange(laptop, phone)

    assert files(laptop) == before | {f"new {name}": before[f"a/{name}"]}


def test_an_editor_that_empties_the_ignore_file_lets_nothing_out(two) -> None:
    """It writes the file again a moment later."""
    laptop = two[0]
    ignore(laptop, "diary*")
    laptop.write("diary.md", "w100\n")
    laptop.write("diary.png", "w101\n")
    laptop.write(IGNORE_FILE, "")
    for _ in range(3):
        laptop.look(400)
    ignore(laptop, "diary*", "*.log")

    assert in_graph(laptop).isdisjoint({"w100", "w101"})


def test_an_ignored_folder_is_not_walked(two, monkeypatch) -> None:
    """Neither by the mirrors nor by the watcher."""
    laptop, listed, scandir = two[0], set[Path](), os.scandir
    ignore(laptop, "b/")
    laptop.begin()

    with monkeypatch.context() as patch:
        patch.setattr(os, "scandir", lambda at: listed.add(Path(at)) or scandir(at))
        laptop.settle()
        watcher = Watcher(laptop.folder, lambda _: None)
        watcher.wait()
        watcher.end()
    wait_until(lambda: not watcher.is_watching)  # Windows keeps a watched folder

    root = Path(platform.long_path(laptop.folder))
    assert listed == {root, root / "a"}


@pytest.mark.parametrize("name", ["Life", "a"], ids=["new folder", "known folder"])
def test_an_ignore_file_holds_for_its_subfolder(two, name) -> None:
    """Its patterns count from there, and re-include nothing that the top ignores."""
    laptop, phone = two
    ignore(laptop, "*.log")
    laptop.write(f"{name}/{IGNORE_FILE}", "private/\n/top.md\n!*.log\n")
    synced = "private/p.md", "top.md", f"{name}/in/top.md"
    left_out = (f"{name}/{e}" for e in ("in/private/p.md", "top.md", "run.log"))
    for path in (*synced, *left_out):
        laptop.write(path, "w9\n")
    exchange(*two)

    assert phone.read().keys() == {*PATHS, *synced}


def test_an_inner_ignore_file_that_an_upgrade_finds_deletes_nothing(two) -> None:
    """Nor does a file that is deleted while it is ignored."""
    laptop, phone = two
    before = files(phone)
    laptop.write(f"a/{IGNORE_FILE}", "b/\n")
    laptop.begin()
    exchange(*two)
    (laptop.folder / "a/b/x.md").unlink()
    exchange(*two)
    assert files(phone) == before

    (laptop.folder / "a" / IGNORE_FILE).unlink()
    exchange(*two)
    assert files(laptop) == before == files(phone)


def test_an_unreadable_inner_ignore_file_stops_only_its_subfolder(two) -> None:
    """That may have private files."""
    laptop, phone = two
    (laptop.folder / "a" / IGNORE_FILE).write_bytes(b"\xff")
    for path in ("a/new.md", "new.md"):
        laptop.write(path, "w9\n")
    exchange(*two)

    assert phone.read().keys() == {*PATHS, "new.md"}
    assert "not UTF-8" in laptop.cycle.remarks["a/"]
