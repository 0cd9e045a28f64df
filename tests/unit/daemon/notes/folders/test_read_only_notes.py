"""A reader's folder shows the space; what is changed in it is kept and reported."""

from contextlib import contextmanager
from functools import partial

import pytest

from crdt.graph.commands import PatchNode, PutBody, PutNode
from crdt.roster.authoring import remove
from crdt.roster.roster import Role
from crdt.vectors import EMPTY_CHAIN
from daemon.notes.folders.disk.errors import READ_ONLY
from tests.support.replicas.exchanging import give
from tests.support.replicas.members import members, tell_roster
from tests.support.replicas.mirrored import Bytes, Mirrored, exchange

FILES = {"Plan.md": "See [[Shop]] and [[Later]] #soon\n", "Shop.md": "Rye\n"}
PICTURE = {"cat.png": "a cat"}


@contextmanager
def folders(**settings):
    with members(Role.READER) as devices:
        files = Bytes()
        both = [
            Mirrored(each, each.home.parent / f"notes {each.number}", files, **settings)
            for each in devices
        ]
        yield both
        reader = both[1]
        reader.replica.seal()
        assert reader.device.identity.device not in reader.replica.vector


@pytest.fixture
def filled():
    with folders() as (writer, reader):
        for path, text in (FILES | PICTURE).items():
            writer.write(path, text)
        exchange(writer, reader)
        assert reader.read() == FILES | PICTURE
        yield writer, reader


def left_out(reader):
    return reader.cycle.left_out | reader.cycle.left_out


def test_it_follows_edits_renames_and_deletions(filled):
    """Also a new label, which a writer's folder would put into the text."""
    writer, reader = filled
    (writer.folder / "Shop.md").rename(writer.folder / "Market.md")
    (writer.folder / "cat.png").unlink()
    exchange(writer, reader)
    key = next(key for key, label in writer.labels().items() if label == "Plan")
    writer.do(PatchNode(key, "Plans"))
    exchange(writer, reader)
    assert reader.read() == writer.read()
    assert left_out(reader) == {}


@pytest.mark.parametrize("path", ["Shop.md", "New.md", "new.png"])
def test_a_local_version_stays_until_it_makes_way(filled, path):
    """Not even a change of the same file by a writer, or a restart, replaces it."""
    writer, reader = filled
    reader.write(path, "mine\n")
    exchange(writer, reader)
    assert left_out(reader) == {path: READ_ONLY}
    writer.write(path, "theirs\n")
    exchange(writer, reader)
    reader.begin()
    exchange(writer, reader)
    (kept,) = (at for at, text in reader.read().items() if text == "mine\n")
    assert left_out(reader) == {kept: READ_ONLY}

    (reader.folder / kept).unlink()
    exchange(writer, reader)
    assert reader.read() == writer.read()
    assert left_out(reader) == {}


@pytest.mark.parametrize("path", ["Shop.md", "cat.png"])
def test_a_local_version_outlives_the_deletion_of_its_node(filled, path):
    """It is the only copy of the edit."""
    writer, reader = filled
    reader.write(path, "mine\n")
    (writer.folder / path).unlink()
    exchange(writer, reader)
    assert reader.read()[path] == "mine\n"
    assert left_out(reader) == {path: READ_ONLY}


def test_what_is_deleted_or_renamed_comes_back(filled):
    """The renamed files stay, too."""
    writer, reader = filled
    (reader.folder / "Plan.md").unlink()
    (reader.folder / "Shop.md").rename(reader.folder / "Mine.md")
    (reader.folder / "cat.png").rename(reader.folder / "mine.png")
    exchange(writer, reader)
    assert reader.read() == FILES | PICTURE | {"Mine.md": "Rye\n", "mine.png": "a cat"}
    assert left_out(reader) == dict.fromkeys(["Mine.md", "mine.png"], READ_ONLY)


def test_a_removed_device_leaves_its_files_alone(filled):
    """It still writes a note that has had no file, as in a new folder."""
    writer, removed = filled
    writer.write("New.md", "Just arrived\n")
    writer.settle()
    give(writer.device, removed.device)
    device, secret = removed.device.identity.device, bytes(32)
    removal = partial(remove, device=device, cut=EMPTY_CHAIN, new_epoch_secret=secret)
    writer.replica.make_statement(removal, writer.device.now_ms)
    tell_roster(writer.device, removed.device)

    (removed.folder / "Plan.md").unlink()
    (removed.folder / "Shop.md").rename(removed.folder / "Mine.md")
    removed.write("cat.png", "a dog")
    removed.settle()

    mine = {"Mine.md": "Rye\n", "cat.png": "a dog"}
    assert removed.read() == mine | {"New.md": "Just arrived\n"}


@pytest.mark.posix("file modes")
def test_a_changed_mode_stays_here(filled):
    """The node keeps its mode."""
    writer, reader = filled
    (reader.folder / "Shop.md").chmod(0o700)
    exchange(writer, reader)
    assert reader.replica.digest == writer.replica.digest
    assert left_out(reader) == {}


def test_a_file_that_equals_its_note_is_in_step(filled):
    """So a folder can be a copy of that of a writer."""
    writer, reader = filled
    for each in filled:
        each.write("New.md", "the same\n")
    exchange(writer, reader)
    writer.write("New.md", "changed\n")
    exchange(writer, reader)
    assert reader.read() == writer.read()
    assert left_out(reader) == {}


def test_thoughts_without_a_file_get_one():
    """No writer needs to have a notes folder."""
    with folders(has_new_thoughts=True) as (writer, reader):
        writer.look = lambda **_: False
        writer.do(PutNode("rye", "Rye"), PutBody("rye", "Flour\n"))
        exchange(writer, reader)
        writer.do(PutBody("rye", "Flour and salt\n"))
        exchange(writer, reader)
        (text,) = reader.read().values()
        assert text.endswith("Flour and salt\n")
