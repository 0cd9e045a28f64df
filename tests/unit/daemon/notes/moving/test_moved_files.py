"""Notes, files and folders move on all devices, and links keep their meaning."""

from random import Random

import pytest

from crdt.errors import ConflictError, RefusedError
from crdt.graph.commands import PutBody, PutNode
from crdt.read_model.tree import TreePlace, read_branches
from daemon.notes.moving.folder_tree import FolderTree
from tests.support.replicas.linkers import linker_of
from tests.support.replicas.mirrored import exchange, with_folders
from tests.support.replicas.moved_vaults import (
    ask,
    check_links,
    fill,
    some_move,
    tangled_vault,
    undo,
)


def edges(one):
    return {key: one.linked(key) for key in one.labels()}


@pytest.fixture
def one():
    with with_folders(1) as (device,):
        yield device


@pytest.mark.parametrize("seed", [*range(3), 163])
def test_links_keep_their_meaning_after_any_moves(seed):
    """Only links change that must, on both devices; one undo gives the bytes back."""
    dice, changed = Random(seed), 0
    with with_folders(2) as devices:
        fill(devices[0], tangled_vault(dice))
        exchange(*devices)
        graph = edges(devices[0])
        for moves in range(40):
            if moves >= 8 and changed:
                break
            mover = dice.choice(devices)
            before = mover.read()
            try:
                files = ask(mover, **some_move(dice, before)).files
            except ConflictError as error:
                if error.args[0].code == "tree.link_lost":
                    raise
                files = 0
            exchange(*devices)
            after = mover.read()
            assert (after != before) == bool(files)
            changed += check_links(before, after)
            if files and dice.random() < 0.3:
                undo(mover)
                exchange(*devices)
                after = before
            assert [each.read() for each in devices] == [after, after]
            assert [edges(each) for each in devices] == [graph, graph]
    assert changed


@pytest.mark.parametrize(
    ("files", "wanted", "changes"),
    [
        (  # a short name needs no change
            {"a.md": "[[b]] ![[p.png]]", "b.md": "", "p.png": "1"},
            {"paths": ["notes/b", "notes/p.png"], "to": "notes/x"},
            {"a.md": "[[b]] ![[p.png]]", "x/b.md": "", "x/p.png": "1"},
        ),
        (  # another note is shadowed
            {"a.md": "[[log]] [[y/log]]", "x/log.md": "1", "y/log.md": "2"},
            {"paths": ["notes/y/log.md"], "to": "notes"},
            {"a.md": "[[x/log]] [[log]]"} | {"log.md": "2"},
        ),
        (  # so is an alias
            {"a.md": "[[Tea]]", "b.md": "---\naliases: [Tea]\n---\n", "c.md": "3"},
            {"keys": ["c"], "name": "Tea.md"},
            {"a.md": "[[b]]", "Tea.md": "3"},
        ),
        (  # a path without a file names the same place
            {"x/a.md": "[b](../gone.md) [c](../../out.pdf) [d](a.example)"},
            {"keys": ["x/a"], "to": "notes/y/z"},
            {"y/z/a.md": "[b](../../gone.md) [c](../../../out.pdf) [d](a.example)"},
        ),
        (  # and moves with its folder
            {"x/a.md": "[b](./gone.md) ![](./p.png)", "x/p.png": "1"},
            {"paths": ["notes/x", "notes/x/a"], "to": "notes/y"},
            {"y/x/a.md": "[b](./gone.md) ![](./p.png)", "y/x/p.png": "1"},
        ),
        (
            {"a.md": "[[Tea]] [t](Tea.md)", "Tea.md": "1"},
            {"keys": ["Tea"], "name": "tea"},
            {"a.md": "[[Tea]] [t](tea.md)", "tea.md": "1"},
        ),
        (
            {"a.md": "[[b#c]] [t](b.md) [u](<b.md>)", "b.md": "[[b#c]]"},
            {"keys": ["b"], "name": "50% (é)"},
            {"a.md": "[[50% (é)#c]] [t](50%25%20%28é%29.md) [u](<50%25 (é).md>)"},
        ),
    ],
)
def test_a_link_keeps_its_style(one, files, wanted, changes):
    """It gets the shortest change that gives it its meaning again."""
    fill(one, files)
    ask(one, **wanted)
    one.settle()
    assert {path: one.read().get(path) for path in changes} == changes
    assert len(one.read()) == len(files)


def test_thoughts_keep_their_links_and_can_get_files(one):
    """Also links without edges, and those to a thought that a file would shadow."""
    fill(one, {"x/log.md": "1", "y/log.md": "2", "a.md": "[[Idea]]", "b.md": "3"})
    one.do(PutNode("t1", "Idea"), PutNode("t2", "Plan"), PutBody("t2", "[[y/log]]"))
    one.settle()
    ask(one, paths=["notes/b"], name="Idea")
    ask(one, keys=["t2"], to="notes/x")
    one.settle()
    assert (one.read()["a.md"], one.read()["x/Plan.md"]) == ("[[t1]]", "[[y/log]]")
    assert (one.linked("a"), one.linked("t2")) == ({"t1"}, {"y/log"})
    undo(one)
    one.settle()
    assert "x/Plan.md" not in one.read()
    assert one.labels()["t2"] == "Plan"


@pytest.mark.parametrize("typing", [(), ("a",)])
def test_a_link_that_was_just_written_follows(one, typing):
    """It has no edge yet."""
    fill(one, {"a.md": "", "b.md": "1"})
    linker_of(one.replica).typing = typing
    one.do(PutBody("a", "[[b]]"))
    ask(one, keys=["b"], name="c")
    assert one.texts()["a"] == "[[c]]"


def test_an_undo_leaves_links_that_the_new_name_had_met(one):
    """A notes folder does not take it for a rename that lost against another one."""
    files = {"a.md": "[[New]] [[Old]]", "Old.md": "1"}
    fill(one, files)
    ask(one, keys=["Old"], name="New")
    one.settle()
    assert one.labels()["Old"] == "New"
    undo(one)
    one.settle()
    assert (one.read(), one.labels()["Old"]) == (files, "Old")


BLOCK = "6450a1f2-0000-4000-8000-000000000001"
REFUSED = [
    *(
        ({"keys": ["a"], "name": name}, code)
        for names, code in [
            (["", " ", ".md"], "value.empty"),
            (["..", ".hidden", "end."], "file_name.dot"),
            (["x/y", "x\\y", "Why?", "C#", "[a]", "a|b"], "file_name.signs"),
            (["NUL", "com1.tar"], "file_name.reserved"),
            (["a\nb"], "value.control_characters"),
            (["é" * 121], "file_name.too_long"),
            (["a (conflicted copy)"], "file_name.foreign"),
            (["b", "B", "b.md"], "tree.name_taken"),
        ]
        for name in names
    ),
    ({"keys": ["a"], "to": "notes/x/.."}, "file_name.dot"),
    ({"keys": ["a"], "to": "notes/X"}, "tree.name_taken"),
    ({"keys": ["a"], "to": "notes/b.md"}, "tree.name_taken"),
    ({"keys": ["a"], "to": "../elsewhere"}, "tree.no_source"),
    ({"keys": ["b", "a"], "to": "notes/x"}, "tree.name_taken"),
    ({"keys": ["a", "x/A"], "to": "notes/new"}, "tree.name_taken"),
    ({"keys": ["a", "b"], "name": "c"}, "tree.one_name"),
    ({"keys": ["a", "none"], "to": "notes/new"}, "node.not_found"),
    ({"keys": ["tag:t"], "to": "notes"}, "tree.no_file"),
    ({"paths": ["notes/none"], "to": "notes"}, "tree.not_found"),
    ({"paths": ["notes/p.png"], "name": "p.md"}, "file_name.of_note"),
    ({"paths": ["notes/x"], "to": "notes/x/y"}, "tree.into_itself"),
    ({"paths": ["notes/x"], "name": "Pages"}, "tree.name_taken"),
    ({"paths": ["notes"], "name": "other"}, "tree.whole_source"),
    ({"paths": ["notes/pages/p"], "to": "notes"}, "tree.link_lost"),
]


def test_a_refused_move_changes_nothing(one):
    """Each says why, by a code of its own."""
    pages = {"pages/p.md": f"- x\n  id:: {BLOCK}\n", "pages/q.md": f"- (({BLOCK}))\n"}
    fill(one, {"a.md": "#t", "b.md": "[[a]]", "x/A.md": "3", "p.png": "4", **pages})
    before = dict(one.replica.vector), one.replica.totals.events
    for wanted, code in REFUSED:
        with pytest.raises(RefusedError) as raised:
            ask(one, **wanted)
        message = getattr(raised.value, "detail", raised.value.args[0])
        assert message.code == code, wanted
    assert (dict(one.replica.vector), one.replica.totals.events) == before


def test_a_file_that_the_graph_does_not_know_is_not_overwritten(one):
    """Another program has saved it a moment before."""
    fill(one, {"a.md": "old", "p.png": "old picture"})
    one.write("x/a.md", "new")
    one.write("x/p.png", "new picture")
    ask(one, paths=["notes/a", "notes/p.png"], to="notes/x")
    one.settle()
    assert sorted(one.read().values()) == ["new", "new picture", "old", "old picture"]


def test_an_empty_folder_is_on_all_devices_until_it_is_removed():
    """It moves like others."""

    def names(device, below):
        place, graph = TreePlace("folder", below), device.replica
        found = graph.read_store(lambda e: read_branches(e, graph.index, place))
        return [each.name for each in found]

    with with_folders(2) as (one, other):
        fill(one, {"a.md": "1"})
        one.do(*FolderTree(one.replica).making("notes/x/y")[1])
        done = ask(one, paths=["notes/x"], name="z")
        exchange(one, other)
        assert done.empty_folders == {"notes/x/y": "notes/z/y"}
        assert (names(other, "notes"), names(other, "notes/z")) == (["z", "a"], ["y"])
        ask(other, keys=["a"], to="notes/z/y")
        with pytest.raises(ConflictError):
            FolderTree(other.replica).removing("notes/z")
        ask(other, keys=["a"], to="notes")
        exchange(one, other)
        assert one.folders() == other.folders() == {"z", "z/y"}
        other.do(*FolderTree(other.replica).removing("notes/z"))
        exchange(one, other)
        assert (names(one, "notes"), one.folders(), other.folders()) == (
            ["a"],
            set(),
            set(),
        )
