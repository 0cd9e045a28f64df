"""Each path in a notes folder is synced, left out by a rule, or reported."""

import os
import random
from pathlib import Path

import pytest

from crdt.store.sources.notes_folders import read_notes_folders
from daemon.formats.markdown.notes import MAX_NOTE_BYTES
from daemon.notes.folders.disk.errors import LINKED_EDITOR, NAME_REFUSED, NOT_FOLLOWED
from daemon.notes.folders.note_paths import STATUS_NOTE
from daemon.notes.folders.path_states import NotesFolderView, path_state
from daemon.notes.folders.skip_rules import SkipRule
from daemon.notes.foreign_files import shown_name
from daemon.notes.moving.folder_tree import is_within
from tests.support.replicas.exchanging import give
from tests.support.replicas.mirrored import exchange

pytestmark = pytest.mark.posix("links, pipes and names that are not UTF-8")

FOLDERS = ["", "", "a", "a/b c", "Übung", ".git", "drafts", "logseq/bak", "a/@eaDir"]
FOLDERS += [".obsidian", ".obsidian/plugins/p", ".obsidian/snippets", "a/.obsidian"]
NAMES = ["tea.md", "Öl.MD", "b.png", "README", ".hidden.md", "x.log", "tea.md~"]
NAMES += ["Thumbs.db", "#tea.md#", "c.part", "~$d.docx", STATUS_NOTE, "Icon\r"]
NAMES += ["app.json", "workspace.json", "main.js", "data.json", "wide.css"]
TROUBLED_NAMES = ["bad\udcff.md", "tab\t.png", ".cloud.md.icloud", "e.md.nextcloud"]
TROUBLED_NAMES += ["tea.sync-conflict-20270101-120000-ABCDEFG.md"]
TROUBLED_FOLDERS = ["odd\n", "/".join(["long" * 60] * 13)]


def opt_in(one):
    one.cycle.save()
    one.settings = {"syncs_settings": True, "syncs_plugins": True}
    one.begin()


def state_of(one, path, *, is_idle=True):
    folder = one.replica.read_store(read_notes_folders)[1]
    view = NotesFolderView(folder, None, one.cycle, one.cycle.left_out, is_idle)
    return path_state(view, path)


def plant(root, chance, *, is_troubled):
    """Fill a folder with all kinds of entries."""
    (root / ".fractalityignore").write_text("*.log\n/drafts/\n")
    for number in range(40):
        folder = root / chance.choice(FOLDERS + TROUBLED_FOLDERS * is_troubled)
        folder.mkdir(parents=True, exist_ok=True)
        path = folder / chance.choice(NAMES + TROUBLED_NAMES * is_troubled)
        kind = chance.choice(["file"] * 6 + ["link", "pipe", "folder"])
        if os.path.lexists(path) or (
            kind != "file" and path.name.endswith(("cloud", "\r"))
        ):
            continue
        if kind == "link" and (is_troubled or ".obsidian" not in path.parts):
            path.symlink_to(chance.choice([root, root / "tea.md", root / "nowhere"]))
        elif kind == "pipe":
            os.mkfifo(path)
        elif kind == "folder":
            path.mkdir()
        else:
            is_broken = is_troubled and chance.random() < 0.2
            path.write_text("{" if is_broken else f'{{"n": {number}}}')


def paths_below(root):
    for place, folders, files in os.walk(root):
        for name in (*folders, *files):
            yield Path(place, name).relative_to(root).as_posix()


@pytest.mark.parametrize("seed", range(18))
def test_each_path_has_the_state_that_the_other_device_shows(two, seed):
    """A file is synced exactly if it arrives. Any other has a rule, or is reported."""
    laptop, phone = two
    is_troubled = seed % 2 == 1
    opt_in(phone)
    if seed % 3:
        opt_in(laptop)
    plant(laptop.folder, random.Random(seed), is_troubled=is_troubled)
    exchange(*two)

    listed = laptop.cycle.left_out
    for link in [at for at, why in listed.items() if why == NOT_FOLLOWED]:
        assert state_of(laptop, link).rule is SkipRule.LINK
        del listed[link]
    assert is_troubled or listed == {}
    for path in paths_below(laptop.folder):
        own, other = laptop.folder / path, phone.folder / path
        found = state_of(laptop, path)
        assert found.state in {"synced", "left_out", "attention"}, path
        assert (found.state == "left_out") == (found.rule is not None), path
        if found.state == "attention":
            assert any(
                found.cause == reason or is_within(each, shown_name(path))
                for each, reason in listed.items()
            ), path
        if own.is_symlink() or not own.is_dir():
            has_arrived = other.is_file() and other.read_bytes() == own.read_bytes()
            assert has_arrived == (found.state == "synced"), path
    assert all(state_of(laptop, e.rstrip("/")).state == "attention" for e in listed)
    assert state_of(laptop, "").state == ("attention" if listed else "synced")


@pytest.mark.parametrize(
    ("path", "rule"),
    [
        ("a/.git/config", SkipRule.HIDDEN),
        ("a/Thumbs.db", SkipRule.HELPER),
        ("a.md~", SkipRule.UNFINISHED),
        (".obsidian/app.json", SkipRule.EDITOR_OFF),
        (".obsidian/workspace.json", SkipRule.EDITOR_LOCAL),
        (STATUS_NOTE, SkipRule.STATUS_NOTE),
    ],
)
def test_a_rule_is_named(two, path, rule):
    """It is the one that the person would have to change."""
    two[0].write(path, "{}")
    assert state_of(two[0], path).rule is rule


def test_an_ignored_file_names_its_pattern(two):
    """That holds for the pattern of a folder around it, and for a file of the graph."""
    laptop, phone = two
    laptop.write(".fractalityignore", "*.log\n!keep.log\ndrafts/\n")
    laptop.write("a.log", "own")
    phone.write("a/drafts/plan.md", "plan\n")
    exchange(*two)

    file = str(laptop.folder / ".fractalityignore")
    assert state_of(laptop, "a.log").pattern == (file, "*.log")
    assert state_of(laptop, "a/drafts/plan.md").pattern == (file, "drafts/")
    assert state_of(laptop, "a/drafts/never.md").state == "missing"


def test_a_change_waits_until_it_is_on_both_sides(two):
    """So does a note that only the graph has yet."""
    laptop, phone = two
    states = [state_of(laptop, "z.md").state]
    for text in ("one\n", "one\ntwo\n"):
        laptop.write("z.md", text)
        states.append(state_of(laptop, "z.md").state)
        laptop.settle()
        states.append(state_of(laptop, "z.md").state)
    assert states == ["missing", *["attention", "synced"] * 2]

    give(laptop.device, phone.device)
    phone.refused = "z"  # the substitute name is refused, too
    phone.begin()
    phone.settle()
    assert state_of(phone, "z.md").cause == NAME_REFUSED


def test_a_note_that_is_too_large_is_reported(two):
    """It is not in the graph."""
    two[0].write("large.md", "a" * (MAX_NOTE_BYTES + 1))
    two[0].settle()

    assert state_of(two[0], "large.md").cause == two[0].cycle.left_out["large.md"]


@pytest.mark.parametrize("link", [".obsidian", ".obsidian/plugins/p"])
def test_a_link_that_keeps_chosen_files_out_is_reported(two, link):
    """So are the files that cannot arrive, and nothing is written through it."""
    laptop, phone = two
    target, path = laptop.folder.with_name("common"), ".obsidian/plugins/p/main.js"
    target.mkdir()
    opt_in(laptop), opt_in(phone)
    laptop.settle()
    (laptop.folder / link).parent.mkdir(parents=True, exist_ok=True)
    (laptop.folder / link).symlink_to(target)
    laptop.cycle.files_reported([link])
    laptop.cycle.step()
    assert laptop.cycle.left_out == {link: LINKED_EDITOR}

    phone.write(path, "run()")
    exchange(*two)
    assert laptop.cycle.left_out == {link: LINKED_EDITOR, path: NAME_REFUSED}
    assert os.listdir(target) == []

    (laptop.folder / link).unlink()
    exchange(*two)
    assert (laptop.read(), laptop.cycle.left_out) == ({path: "run()"}, {})
