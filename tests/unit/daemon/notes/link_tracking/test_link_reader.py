"""Links are read beside the owner's thread, with its answers, in linear work."""

import asyncio
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from random import Random

import pytest

from crdt.graph.commands import (
    DeleteNode,
    MoveItem,
    PatchNode,
    PutBody,
    PutEdge,
    PutNode,
    RestoreNode,
)
from crdt.read_model.graph_view import CommittedView
from daemon.formats.markdown.links import MarkdownLink
from daemon.notes.link_tracking import link_reader
from daemon.notes.link_tracking.link_reader import LinkReader
from daemon.notes.link_tracking.mentions import first_mention
from daemon.notes.link_tracking.relabelling import NewLabel
from daemon.notes.link_tracking.requests import LinkRequest
from daemon.notes.links.names import GraphNames, LinkScope, scope_of
from tests.support.replicas.linkers import linker_of
from tests.support.replicas.mirrored import Bytes
from tests.support.replicas.read_sources import Readings
from tests.support.replicas.replicas import START_MS, Device, scratch_folder


@contextmanager
def reading():
    """Yield a replica, and a reader of its links."""
    with scratch_folder() as home:
        device = Device(home)
        with (
            device.running() as replica,
            CommittedView(device.database, replica.index) as view,
            ThreadPoolExecutor(1) as threads,
        ):
            reader = LinkReader(view, threads)
            replica.observe(reader.note_events)
            yield Readings(replica), reader


def meant(names, name, writer=""):
    """Return the key that a name means in the text of a node."""
    scope = scope_of(names.node(writer))
    found = names.resolve_node(MarkdownLink(name, is_relative=False), scope)
    return found and found.key


@pytest.mark.parametrize("most_changes", [1, 1000])
async def test_both_threads_answer_as_names_read_anew(monkeypatch, most_changes):
    """After any write, no cache of either thread is stale."""
    monkeypatch.setattr(link_reader, "_MOST_CHANGES", most_changes)
    random, words = Random(1), ["oak", "elm", "Ash", "yew"]
    notes = {"oak": "[[elm]] [[yew]]", "a/elm": "[[Ash]]", "b/elm": "[[oak]]"}
    keys = [*notes, "t1", "t2"]

    def answers(names):
        nodes = [*filter(None, map(names.node, keys))]
        return (
            [meant(names, word, key) for word in words for key in keys],
            [names.link_to(node, LinkScope()) for node in nodes],
        )

    with reading() as (it, reader):
        it.notes(notes)
        linker, seen = linker_of(it.replica), set()
        for _ in range(150):
            key, word = random.choice(keys), random.choice(words)
            path = f"{random.choice(['', 'a/', 'b/'])}{word}.md"
            commands = [
                PutNode(random.choice(keys[-2:]), word),
                PatchNode(key, metadata={"aliases": [word]}),
                PutEdge(source=key, target=random.choice(keys), type="link"),
                DeleteNode(key),
                RestoreNode(key),
            ]
            if item := it.item(key):
                commands.append(MoveItem(source=item[0], item=item[1], to=path))
            it.replica.apply([random.choice(commands)], START_MS)

            expected = answers(GraphNames(it.replica))
            assert await reader.read(answers) == expected
            assert answers(linker.names) == expected
            seen.add(str(expected))
        assert len(seen) > 30


async def test_a_write_passes_a_question_that_keeps_its_snapshot():
    """The write does not wait, and only the next question sees it."""
    begun, written = threading.Event(), threading.Event()

    def slow(names):
        before = meant(names, "Mill")
        begun.set()
        written.wait()
        return before, names.node("m").label

    with reading() as (it, reader):
        it.do(PutNode("m", "Mill"))
        answer = asyncio.ensure_future(reader.read(slow))
        await asyncio.to_thread(begun.wait)
        try:
            it.do(PatchNode("m", label="Weir"))
        finally:
            written.set()

        assert await answer == ("m", "Mill")
        assert await reader.read(lambda names: meant(names, "Weir")) == "m"


def backlink_from_a_list(it, size):
    """Return the work of a backlink from a note with many unwritten links."""
    books = "".join(f"- [[Book {number}]]\n" for number in range(size))
    it.notes({"Books": f"Back to [[Home]].\n\n{books}", "Home": "Hello."})
    names = linker_of(it.replica).names
    return lambda: first_mention(names, names.node("Books"), "Home")


def rename_with_backlinks(it, size):
    """Return the work of renaming a thought that others with its word link to."""
    it.do(PutNode("g", "Garden"))
    for key in map(str, range(size)):
        edge = PutEdge(source=key, target="g", type="link")
        it.do(PutNode(key, f"Garden log {key}"), PutBody(key, "[[Garden]]"), edge)
    request = LinkRequest(linker_of(it.replica), START_MS, b"rename")
    new = NewLabel(request.names, it.node("g"), "Yard")
    return lambda: new.give(request, Bytes(), with_links=True) == size


@pytest.mark.parametrize("prepare", [backlink_from_a_list, rename_with_backlinks])
def test_work_grows_no_faster_than_the_links(prepare):
    """Four times the links take at most five times the statements, in equal commits."""

    def work_for(size):
        with reading() as (it, _):
            work, statements = prepare(it, size), []
            store = it.replica.read_store(lambda connection: connection)
            store.exec_trace = lambda _, sql, __: statements.append(sql) or True
            assert work()
            return len(statements), statements.count("COMMIT")

    few, many = work_for(15), work_for(60)
    assert many[0] <= 5 * few[0]
    assert many[1] == few[1]
