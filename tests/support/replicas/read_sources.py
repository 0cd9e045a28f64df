"""A replica into which folders and files are read again and again."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from functools import partial
from itertools import count
from typing import TYPE_CHECKING

import msgspec

from crdt.graph.commands import Executable
from crdt.graph.origin import origin_of, shown_metadata
from crdt.graph.records import Node
from crdt.read_model.rows import read_edge, read_node
from crdt.replica.replica import Replica
from crdt.store.bodies import load_body
from daemon.attachments.described import describe_unkept
from daemon.formats import tar
from daemon.formats.foreign.whole_file import ReadOptions
from daemon.formats.formats import reader_of
from daemon.formats.tar import ArchivedFile
from daemon.notes.imports.reading import ReadingOptions, SourceReading
from tests.support.replicas.linkers import linker_of
from tests.support.replicas.replicas import START_MS, Device, scratch_folder

if TYPE_CHECKING:
    from daemon.notes.imports.importing import ItemRefusal


class Readings:
    """Reads sources into one replica."""

    def __init__(self, replica: Replica) -> None:
        self.replica = replica
        self.refusals: list[ItemRefusal] = []
        self.remarks: list[str] = []
        self._requests = count(1)

    def notes(
        self, files: Mapping[str, str], place: str = "/notes", **options: object
    ) -> SourceReading:
        """Read a folder; `files` has the texts of notes by paths without `.md`."""
        archived = [
            ArchivedFile(f"{name}.md", text.encode()) for name, text in files.items()
        ]
        content = b"".join(tar.write(archived))
        return self.file("markdown", content, place, **options)

    def file(
        self, name: str, content: bytes, place: str, conversion=None, **options: object
    ) -> SourceReading:
        """Read a file of a format."""
        wanted = msgspec.convert(
            {"file_name": place.rpartition("/")[2], "place": place, **options},
            ReadingOptions,
        )
        request = b"import %d" % next(self._requests)
        reading = SourceReading(wanted, linker_of, lambda: START_MS, request)
        reader = reader_of(name, ReadOptions("", self.remarks), conversion)
        imported = reader.read_again([content], reading.known, describe_unkept)
        for step in reading.steps(imported):
            self.refusals += step(self.replica).refusals
        return reading

    def do(self, *commands: Executable) -> None:
        """Carry out commands of a person."""
        for outcome in self.replica.apply(commands, START_MS):
            assert not isinstance(outcome, Exception), outcome

    def node(self, key: str) -> Node | None:
        """Return a node, None if it is not visible."""
        number = self.replica.index.keys.number(key)
        node = self.replica.read_store(partial(read_node, number=number))
        return None if node is None or node.deleted_ms is not None else node

    def text(self, key: str) -> str:
        """Return the text of a node."""
        number = self.replica.index.keys.number(key)
        return self.replica.read_store(lambda store: load_body(store, number, 1).text())

    def links(self, key: str) -> set[tuple[str, str]]:
        """Return the visible edges from a node: their types and ends."""
        index = self.replica.index
        numbers = index.edges.outgoing(index.keys.number(key))
        edges = self.replica.read_store(
            lambda store: [read_edge(store, index, number) for number in numbers]
        )
        return {
            (edge.type, edge.target)
            for edge in edges
            if edge is not None and not edge.is_deleted and self.node(edge.target)
        }

    def targets(self, key: str) -> set[str]:
        """Return the nodes to which visible edges lead from a node."""
        return {target for _, target in self.links(key)}

    def labels(self) -> dict[str, str]:
        """Return the labels of all visible nodes by their keys."""
        rows = self.replica.read_store(
            lambda store: store.execute(
                "SELECT key, label FROM node WHERE state = 1"
            ).fetchall()
        )
        return {str(key): str(label) for key, label in rows}

    def metadata(self, key: str) -> dict[str, object]:
        """Return what a node shows of its metadata."""
        node = self.node(key)
        return {} if node is None else shown_metadata(node.metadata)

    def item(self, key: str) -> tuple[str, str] | None:
        """Return the source and the item of a node."""
        node = self.node(key)
        origin = None if node is None else origin_of(node)
        return None if origin is None else (origin.source, origin.item)


@contextmanager
def readings() -> Iterator[Readings]:
    """Open a new replica for readings."""
    with scratch_folder() as home, Device(home).running() as replica:
        yield Readings(replica)
