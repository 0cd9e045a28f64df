"""The move of a much-linked note leaves room for other writes, and loses nothing."""

from itertools import islice
from random import Random

import pytest

from crdt.errors import ConflictError
from crdt.graph.commands import PutBody
from crdt.read_model.graph_view import body_text
from daemon.notes.folders.scan import node_scanner
from daemon.notes.links import link_updates
from daemon.notes.moving import moving
from tests.support.replicas.mirrored import with_folders
from tests.support.replicas.moved_vaults import (
    ask,
    check_links,
    fill,
    move_steps,
    some_move,
    tangled_vault,
    undo,
)

BATCH, WRITERS = 2, 6
RENAME = {"paths": ["notes/x/Mill"], "name": "Weir"}


def vault(name):
    text = f'---\nup: "[[{name}]]"\n---\nFirst.\n\n[[{name}|it]] [a](../x/{name}.md)\n'
    return {f"x/{name}.md": "Water.\n"} | {f"y/{n}.md": text for n in range(WRITERS)}


@pytest.fixture
def one(monkeypatch):
    for module in (moving, link_updates):
        monkeypatch.setattr(module, "BATCH_TEXTS", BATCH)
    with with_folders(1) as (device,):
        yield device


def updated(one):
    return sum("Weir" in text for text in one.texts().values())


def begin_rename(one):
    """Return the remaining steps of a rename that has updated its first texts."""
    fill(one, vault("Mill"))
    steps = move_steps(one, **RENAME)
    while not updated(one):
        next(steps)
    return steps


def append(one, key, words):
    one.do(PutBody(key, body_text(one.replica, key) + words))


def test_no_step_changes_more_than_a_batch(one):
    """The steps together change all links, and one undo gives the bytes back."""
    fill(one, vault("Mill"))
    counts = [(each, updated(one)) for each in move_steps(one, **RENAME)]
    one.settle()

    assert sorted({count for _, count in counts}) == [0, 2, 4, 6]
    assert counts[-1][0].texts == WRITERS
    assert one.read() == vault("Weir")
    undo(one)
    one.settle()
    assert one.read() == vault("Mill")


@pytest.mark.parametrize("seed", range(3))
def test_batches_change_the_links_that_one_transaction_would(one, seed):
    """Each link keeps its meaning, among namesakes and in all styles."""
    dice = Random(seed)
    fill(one, tangled_vault(dice))
    for _ in range(12):
        before = one.read()
        try:
            ask(one, **some_move(dice, before))
        except ConflictError:
            continue
        one.settle()
        check_links(before, one.read())


def test_a_start_finishes_the_links_of_a_killed_move(one):
    """The remaining batches are in the store."""
    begin_rename(one)
    del one.replica.test_linker
    one.begin()
    one.settle()

    assert one.read() == vault("Weir")
    assert one.linked("y/5") == {"x/Mill"}


def test_edits_between_the_batches_outlast_the_move_and_its_undo(one):
    """It does not matter whether a text had got its new links by then."""
    steps = begin_rename(one)
    append(one, "y/0", "\nLater.\n")
    append(one, "y/5", "\nLater.\n")
    list(steps)

    for name in ("Weir", "Mill"):
        one.settle()
        files = vault(name)
        assert one.read() == files | {
            path: files[path] + "\nLater.\n" for path in ("y/0.md", "y/5.md")
        }
        undo(one)


@pytest.mark.parametrize("path", ["y/5.md", "x/Mill.md", "y/New.md"])
def test_a_saved_file_is_read_between_the_batches(one, path):
    """It reaches the graph while other texts still have the old name."""
    fill(one, vault("Mill") | {f"z/{n}.md": "[[Mill]]\n" for n in range(10)})
    steps = move_steps(one, **RENAME)
    while not updated(one):
        next(steps)
    one.write(path, one.read().get(path, "") + "\nSaved.\n")
    while not any("Saved." in text for text in one.texts().values()):
        one.look()
    assert updated(one) <= 3 * BATCH

    one.settle()
    files = vault("Weir") | {f"z/{n}.md": "[[Weir]]\n" for n in range(10)}
    path = path.replace("Mill", "Weir")
    assert one.read() == files | {path: files.get(path, "") + "\nSaved.\n"}
    assert one.linked("y/5") == {"x/Mill"}


def test_a_saved_file_is_read_between_the_rewritten_files(one, monkeypatch):
    """It reaches the graph while other files still have the old name."""
    monkeypatch.setattr(node_scanner, "_MOST_REWRITES", 1)
    list(begin_rename(one))
    while "Weir" not in "".join(one.read().values()):
        one.look()
    one.write("New.md", "Saved.\n")
    while "New" not in one.texts():
        one.look()
    assert "Mill" in one.read()["y/5.md"]

    one.settle()
    assert one.read() == vault("Weir") | {"New.md": "Saved.\n"}


def test_a_file_that_is_deleted_between_the_batches_stays_deleted(one):
    """It has no link that the move changes, and is saved just before."""
    fill(one, {"Other.md": "One.\n"} | {f"z/{n}.md": "[[Mill]]\n" for n in range(20)})
    begin_rename(one)
    one.write("Other.md", "Two.\n")
    while one.texts()["Other"] != "Two.\n":
        one.look()
    (one.folder / "Other.md").unlink()
    one.settle()

    assert "Other" not in one.texts()
    assert one.read().items() >= vault("Weir").items()


def test_an_undo_between_the_batches_ends_the_move(one):
    """No link gets a name that the note no longer has."""
    steps = begin_rename(one)
    undo(one)
    list(steps)
    one.settle()

    assert one.read() == vault("Mill")


def test_a_link_that_is_written_during_the_planning_follows(one):
    """A text that has changed since its batch is planned again."""
    fill(one, vault("Mill"))
    steps = move_steps(one, **RENAME)
    list(islice(steps, 2))
    append(one, "y/0", "[[x/mill]]\n")
    list(steps)

    assert one.texts()["y/0"].endswith("[[x/Weir]]\n")


def test_a_namesake_that_comes_during_the_planning_takes_no_link(one):
    """The targets that were found before it are dropped."""
    fill(one, vault("Mill"))
    steps = move_steps(one, **RENAME)
    list(islice(steps, 2))
    fill(one, {"y/Weir.md": "Another.\n"})
    list(steps)
    one.settle()

    assert one.linked("y/0") == {"x/Mill"}
