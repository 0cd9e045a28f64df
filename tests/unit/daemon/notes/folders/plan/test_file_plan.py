"""The plan for each combination of baseline, disk and graph."""

import hashlib

import msgspec
import pytest

from crdt.store.sources.notes_folders import BaselineEntry, FileMark
from daemon.attachments.described import DescribedFile
from daemon.notes.folders.baseline import Baseline
from daemon.notes.folders.match.matcher import match
from daemon.notes.folders.plan.planner import plan, plan_identities
from daemon.notes.folders.plan.states import (
    Absence,
    FileNow,
    FolderNodes,
    Known,
    NodeNow,
)
from daemon.notes.folders.plan.versions import state_of_file
from tests.support.replicas.memory_vault import MemoryVault


def digest(content):
    return hashlib.sha256(content.encode()).digest()


def mark(content):
    return FileMark(len(content), 1, 0)


def described(content):
    """Return a version: `x` is the first one, `xy` follows it, and `z` does not."""
    root = {digest(content[0]).hex()[:16]: 0}
    version = root | dict.fromkeys(content[1:], 1)
    return DescribedFile(digest(content).hex(), len(content), version=version)


def planned(ending, baseline, disk, graph, *, ignored="", **more):
    """Plan for files written as `name:content`; a node's key is its first name."""
    known = Known(Baseline(), FolderNodes(), lambda path: path[0] in ignored, **more)
    for name, content in (each.split(":") for each in baseline.split()):
        path, state = name + ending, state_of_file(described(content))
        entry = BaselineEntry(name, path, path, mark(content), digest(content), state)
        known.baseline.put(entry)
        known.nodes.put(name, Absence.DELETED)
    for names, content in (each.split(":") for each in graph.split()):
        key, item = names[0], names[-1] + ending
        if content.isupper():
            known.nodes.put(key, Absence[content])
            continue
        file = described(content)
        shown = None if ending == ".md" else file
        known.nodes.put(key, NodeNow(key, item, state_of_file(file), file=shown))
    files = dict.fromkeys(known.baseline.paths)
    for name, content in (each.split(":") for each in disk.split()):
        files[name + ending] = FileNow(mark(content), digest(content))
    keys = {*known.nodes.visible, *known.nodes.absent}
    if not known.is_read_only:
        verdicts = match(known.baseline, files, MemoryVault())
        known = msgspec.structs.replace(known, verdicts=verdicts)
    actions = plan_identities(known, files, keys) or plan(known, files, keys)
    return ", ".join(shown_action(each).replace(ending, "") for each in actions)


def shown_action(action):
    fields = (getattr(action, name, None) for name in ("node", "path", "to"))
    return " ".join([type(action).__name__, *filter(None, fields)])


@pytest.mark.parametrize("ending", [".md", ".png"])
@pytest.mark.parametrize(
    ("baseline", "disk", "graph", "wanted"),
    [
        ("", "a:x", "", "TakeFile a"),
        ("", "", "a:x", "WriteFile a a"),
        ("", "a:x", "a:x", "TakeFile a a"),
        ("", "a:z", "a:x", "TakeFile a a"),
        ("a:x", "a:x", "a:x", ""),
        ("a:x", "a:xy", "a:x", "TakeFile a a"),
        ("a:x", "a:x", "a:xy", "WriteFile a a"),
        ("a:x", "a:xz", "a:xy", "TakeFile a a"),
        ("a:x", "", "a:x", "RemoveNode a"),
        ("a:x", "a:x", "", "RemoveFile a"),
        ("a:x", "", "", "Forget a"),
        ("a:x", "", "a:xy", "WriteFile a a"),
        ("a:x", "a:xy", "", "TakeFile a a"),
        ("a:x", "a:x", "a:MIXED", "TakeFile a a"),
        ("a:x", "b:x", "a:x", "FileMoved a b"),
        ("a:x", "b:x", "a:xy", "FileMoved a b"),
        ("a:x", "b:x", "ac:x", "FileMoved a b"),
        ("a:x", "a:x", "ab:x", "MoveFile a b"),
        ("a:x", "a:xy", "ab:x", "TakeFile a a"),
        ("a:x", "", "ab:x", "WriteFile a a"),
        ("a:x", "a:x b:x", "a:x", "TakeFile b"),
        ("a:x", "b:z", "a:x", "RemoveNode a, TakeFile b"),
        ("a:x", "a:x b:z", "ab:x", "MoveFile a b 1, TakeFile b"),
        ("a:x b:x", "c:x d:x", "a:x b:x", "FileMoved a d, FileMoved b c"),
        ("a:x b:z", "b:x c:z", "a:x b:z", "FileMoved a b, FileMoved b c"),
        ("a:x b:z", "a:x b:z", "ab:x ba:z", "MoveFile a b 1, MoveFile b a"),
        ("a:x", "a:x", "a:x ba:z", "GiveItem b"),
    ],
)
def test_all_kinds_have_one_plan(ending, baseline, disk, graph, wanted):
    """`ab:x` is the node `a` with the item `b`."""
    assert planned(ending, baseline, disk, graph) == wanted


@pytest.mark.parametrize(
    ("states", "more", "wanted"),
    [
        (("a:xy", "a:xy", "a:xyz"), {}, "WriteFile a a"),
        (("a:xy", "a:xy", "a:xz"), {}, "TakeFile a a"),
        (("a:x", "a:x", "ba:x"), {}, "NodeRenamed a b"),
        (("a:x", "a:x", "a:z"), {}, "TakeFile a a"),
        (("a:x", "a:x", "a:UNSEEN"), {}, "TakeFile a a"),
        (("a:x", "a:x", "a:NO_FILE"), {}, "LeaveOut a"),
        (("", "a:x", ""), {"erased": {"a.png"}}, "LeaveOut a"),
        (("a:x", "", "a:x"), {"ignored": "a"}, ""),
        (("a:x", "a:x", ""), {"ignored": "a"}, ""),
        (("", "", "a:x"), {"ignored": "a"}, ""),
        (("a:x", "a:x", "ab:x"), {"ignored": "a"}, "Forget a"),
        (("a:x", "a:x", "ab:xy"), {"ignored": "b"}, "UpdateEntry, WriteFile a a"),
        (("a:x", "", "a:x"), {"is_read_only": True}, "WriteFile a a"),
        (("a:xy", "a:xy", "a:xz"), {"is_read_only": True}, "WriteFile a a"),
        (("A:x", "A:x", "A:x a:z"), {"is_folding": True}, "WriteFile a a 1"),
    ],
)
def test_versions_and_settings_change_the_plan(states, more, wanted):
    """A file gives way only to a version whose author knew it."""
    assert planned(".png", *states, **more) == wanted


@pytest.mark.parametrize(
    ("disk", "heirs", "wanted"),
    [
        ("a:x", {}, "RemoveFile a, WriteFile b a"),
        ("a:xy", {}, "TakeFile a a, WriteFile b a 1"),
        ("a:xy", {"b": "a"}, "NodeRenamed a b"),
    ],
)
def test_a_file_stays_with_its_note_when_another_takes_the_path(disk, heirs, wanted):
    """Else its edit would be merged into that other note. Only an heir gets it."""
    assert planned(".md", "a:x", disk, "ba:z", heirs=heirs) == wanted


@pytest.mark.parametrize("path", ["a_b/Why_~627fe4.md", "a_b/Why_ 2.md", "a_b/Why_.md"])
def test_a_file_keeps_its_substitute_path(path):
    """Else an update would rename the files on a stick."""
    item, known = "a:b/Why?.md", Known(Baseline(), FolderNodes(), lambda _: False)
    known.baseline.put(BaselineEntry("a", item, path, mark("x"), digest("x"), b"x"))
    known.nodes.put("a", NodeNow("a", item, b"x"))
    assert [e.path for e in plan(known, {}, ["a"])] == [item]
    assert plan(msgspec.structs.replace(known, refused={item}), {}, ["a"]) == []
