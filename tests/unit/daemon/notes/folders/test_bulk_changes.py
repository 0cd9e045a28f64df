"""The work for a change of many notes is in proportion to the change."""

import errno
import os
from contextlib import suppress

import pytest

from crdt.errors import InvalidError
from crdt.graph import limits
from crdt.graph.commands import PutEdge
from crdt.store.store_files import commit_number
from daemon.formats.markdown import links
from daemon.formats.markdown.parse_cache import ParseCache
from daemon.notes.folders.apply import to_graph
from daemon.notes.folders.graph.folder_graph import FolderGraph
from daemon.notes.folders.notes_disk import NotesDisk
from daemon.notes.folders.notes_folders import changed_keys
from daemon.notes.imports import changed_notes
from fractality_client import platform
from tests.support.replicas.exchanging import give
from tests.support.replicas.mirrored import KilledError, exchange
from tests.support.work import lines_run

NOTES = 30


def text(number, word):
    return f"# Note {number}\n\n{word} [[Note {(number + 1) % NOTES}]] #tea\n"


def write_all(device, word, folder="a"):
    for number in range(NOTES):
        device.write(f"{folder}/Note {number}.md", text(number, word))


def spy(monkeypatch, owner, name):
    """Return the list that gets the arguments of each call."""
    calls, function = [], getattr(owner, name)

    def counted(*arguments, **named):
        calls.append(arguments)
        return function(*arguments, **named)

    monkeypatch.setattr(owner, name, counted)
    return calls


def parses(monkeypatch):
    """Empty the cache, as a restart does, and return the list of later parses."""
    monkeypatch.setattr(links, "_FOUND", ParseCache(10_000, lambda _: 1))
    return spy(monkeypatch, links, "_parse")


def test_each_version_is_parsed_once_and_only_by_its_author(two, monkeypatch):
    """The other device writes the files without parsing them."""
    laptop, phone = two
    write_all(laptop, "old")
    exchange(*two)
    parsed = parses(monkeypatch)
    write_all(laptop, "new")
    laptop.settle()
    assert sorted(body for body, _ in parsed) == sorted(
        text(number, word) for number in range(NOTES) for word in ("old", "new")
    )
    parsed = parses(monkeypatch)
    exchange(*two)
    assert phone.read() == laptop.read()
    assert not parsed


def test_moved_notes_are_not_parsed_and_names_are_not_read_again(two, monkeypatch):
    """That holds on both devices."""
    laptop, phone = two
    write_all(laptop, "old")
    exchange(*two)
    parsed, readings = (
        parses(monkeypatch),
        spy(monkeypatch, changed_notes, "read_items"),
    )
    (laptop.folder / "a").rename(laptop.folder / "b")
    exchange(*two)
    assert [*phone.read()] == sorted(f"b/Note {each}.md" for each in range(NOTES))
    assert not parsed
    assert not readings


@pytest.mark.posix("exact file times")
def test_a_renamed_folder_is_sent_in_parts(two, monkeypatch):
    """The other device moves files before the last part is committed. No file is read,
    nobody is asked about a deletion, and no link gets a placeholder on the sender.
    """
    monkeypatch.setattr(to_graph, "_MOVED", NOTES // 3 + 1)
    laptop, phone = two
    write_all(laptop, "old")
    exchange(*two)
    keys, rename, moved = laptop.texts().keys(), FolderGraph.rename, []

    def send(graph, *arguments):
        rename(graph, *arguments)
        give(laptop.device, phone.device)
        phone.settle()
        moved.append(sum(path.startswith("b/") for path in phone.read()))

    monkeypatch.setattr(FolderGraph, "rename", send)
    reads = spy(monkeypatch, NotesDisk, "read")
    (laptop.folder / "a").rename(laptop.folder / "b")
    laptop.settle()

    assert 0 < moved[0] < moved[1] < moved[2] == NOTES
    assert not reads
    exchange(*two)
    assert phone.read() == laptop.read()
    assert laptop.texts().keys() == phone.texts().keys() == keys


@pytest.mark.parametrize("ticks", range(0, 60, 3))
def test_a_kill_between_the_parts_of_a_rename_changes_no_note(two, monkeypatch, ticks):
    """The next start finds the rest of the rename, and relative links keep working."""
    monkeypatch.setattr(to_graph, "_MOVED", 2)
    laptop, phone = two
    texts = {f"{n}.md": f"[next](./{(n + 1) % 6}.md)\n" for n in range(6)}
    for name, content in texts.items():
        laptop.write(f"a/{name}", content)
    exchange(*two)
    (laptop.folder / "a").rename(laptop.folder / "b")
    laptop.ticks = ticks
    with suppress(KilledError):
        laptop.settle()
    give(laptop.device, phone.device)
    phone.settle()
    laptop.begin()
    exchange(*two)

    for one in two:
        assert one.read() == {f"b/{name}": each for name, each in texts.items()}
        links = {key: one.linked(key) for key in one.texts()}
        assert links == {f"a/{n}": {f"a/{(n + 1) % 6}"} for n in range(6)}


def test_the_relative_links_of_a_moved_note_follow_its_folder(two):
    """Such a note is parsed, as its edges change."""
    laptop, _ = two
    for path in "a/tea.md", "b/tea.md":
        laptop.write(path, path)
    laptop.write("a/list.md", "[tea](tea.md)")
    laptop.settle()
    assert laptop.linked("a/list") == {"a/tea"}
    laptop.write("c/pot.md", "[cup](../d/e/cup.md)")
    laptop.write("d/e/cup.md", "A cup.")
    laptop.write("f/d/e/cup.md", "Another cup.")
    laptop.settle()
    (laptop.folder / "a/list.md").rename(laptop.folder / "b/list.md")
    (laptop.folder / "c").rename(laptop.folder / "f/c")
    laptop.settle()
    assert laptop.linked("a/list") == {"b/tea"}
    assert laptop.linked("c/pot") == {"f/d/e/cup"}


def test_a_link_without_an_edge_finds_one_of_many_moved_notes(two, monkeypatch):
    """It is found by the name of the new folder."""
    monkeypatch.setattr("daemon.notes.links.affected._MOST_SOUGHT", 5)
    laptop, _ = two
    write_all(laptop, "old")
    laptop.write("list.md", "[one](./garden/Note%201/)")
    laptop.settle()
    assert not laptop.linked("list")
    (laptop.folder / "a").rename(laptop.folder / "garden")
    laptop.settle()
    assert laptop.linked("list") == {"a/Note 1"}


def test_a_property_follows_the_name_of_a_renamed_note(two):
    """Only notes with edges that are not in their text are written anew for that."""
    laptop, _ = two
    laptop.write("tea.md", "Green.\n")
    laptop.write("pot.md", "Clay.\n")
    laptop.settle()
    laptop.do(PutEdge("pot", "tea", "holds"))
    laptop.settle()
    (laptop.folder / "tea.md").rename(laptop.folder / "chai.md")
    laptop.settle()
    assert "[[chai]]" in laptop.read()["pot.md"]


@pytest.mark.posix("a disk with fine times")
def test_changed_files_share_a_transaction_and_are_read_once(two, monkeypatch):
    """The number of commits does not grow with the number of files."""
    laptop, _ = two
    write_all(laptop, "old")
    laptop.settle()
    before = laptop.replica.read_store(commit_number)
    reads = spy(monkeypatch, NotesDisk, "read")
    write_all(laptop, "new")
    laptop.settle()
    assert laptop.texts()["a/Note 7"] == text(7, "new")
    assert laptop.replica.read_store(commit_number) - before <= 3
    assert len(reads) == NOTES


def test_a_refused_file_costs_only_itself(two, monkeypatch):
    """The other files of its transaction are taken."""
    laptop, _ = two
    write_all(laptop, "old")
    laptop.settle()

    def check(body):
        if body.startswith("# Note 7\n"):
            raise InvalidError("text", "it is refused")

    monkeypatch.setattr(limits, "check_body", check)
    write_all(laptop, "new")
    laptop.settle()
    assert [*laptop.cycle.left_out] == ["a/Note 7.md"]
    assert [key for key, body in laptop.texts().items() if "old" in body] == [
        "a/Note 7"
    ]
    assert laptop.read()["a/Note 7.md"] == text(7, "new")


def test_files_of_one_transaction_share_a_placeholder(two):
    """That holds however they spell its name."""
    laptop, _ = two
    for name in "one", "two":
        laptop.write(f"{name}.md", "old")
    laptop.settle()
    laptop.write("one.md", "[[Kettle]]")
    laptop.write("two.md", "[[kettle]]")
    laptop.settle()
    assert len(laptop.linked("one")) == 1
    assert laptop.linked("one") == laptop.linked("two")


@pytest.mark.posix("inodes")
def test_each_file_is_flushed_before_it_gets_its_name(two, monkeypatch):
    """One whose fsync fails is left out alone, and leaves no temporary file."""
    laptop, phone = two
    write_all(laptop, "old")
    flushed, flush, place = set(), platform.flush, NotesDisk.place

    def failing_flush(file):
        found = os.fstat(file)
        if found.st_size == len(text(NOTES - 1, "old")) and failing == {}:
            failing[found.st_ino] = True
            raise OSError(errno.EIO, "I/O error")
        flush(file)
        flushed.add(found.st_ino)

    def checked_place(disk, temporary, *arguments):
        assert (phone.folder / temporary).stat().st_ino in flushed
        return place(disk, temporary, *arguments)

    failing = {}
    monkeypatch.setattr(platform, "flush_in_group", failing_flush)
    monkeypatch.setattr(NotesDisk, "place", checked_place)
    exchange(*two)
    assert failing
    assert phone.read() == laptop.read()


def _work_of(one, path):
    """Return the lines of Python and the round trips that a reported change takes."""
    one.round_trips = 0

    def sync():
        for _ in range(4):
            if committed := one.replica.take_committed():
                one.cycle.nodes_changed(changed_keys(committed))
            one.cycle.step()
            one.device.monotonic_ms += 1_000
        one.cycle.save()

    one.write(path, f"New at {one.device.now_ms}.\n")
    one.cycle.files_changed([path])
    lines, _ = lines_run(sync)
    return lines, one.round_trips


def test_a_change_costs_the_same_among_many_notes(two):
    """A save, a new note and a new picture; a save has at most eight round trips."""
    work = []
    for one, count in zip(two, (110, 1_100), strict=True):
        for number in range(count):
            one.write(f"{number}.md", f"Note {number}.\n")
        one.settle()
        paths = "2.md", "warm.md", "warm.png", "1.md", "fresh.md", "fresh.png"
        work.append([_work_of(one, path) for path in paths][3:])
    assert work[1][0][1] <= 8
    assert all(many[0] < 1.1 * few[0] for few, many in zip(*work, strict=True)), work
