"""Writes a graph as Markdown notes for other programs, in one tar archive.

What notes cannot hold is in the `graph_file`, which comes first: a reader needs it to
understand the notes.
"""

from collections.abc import Iterable, Iterator, Mapping
from itertools import chain

import msgspec

from crdt.graph.commands import text_tag
from crdt.graph.derived import is_derived
from crdt.graph.records import is_same
from crdt.ids import NodeKey
from daemon.formats import tar
from daemon.formats.held import HeldRecords
from daemon.formats.markdown import graph_file, properties
from daemon.formats.markdown.export_links import ExportLinks
from daemon.formats.markdown.graph_file import (
    GRAPH_FILE,
    MISSING_FILE,
    FileLine,
    NoteLine,
    digest_of,
)
from daemon.formats.markdown.note_bytes import (
    WrittenNote,
    shown_text,
    written_note,
)
from daemon.formats.markdown.note_names import NoteNames
from daemon.formats.markdown.note_paths import (
    attachment_paths,
    label_name,
    nested_sources,
    note_origin,
    note_paths,
    tag_of,
)
from daemon.formats.markdown.note_text import NoteForm, content_of, part
from daemon.formats.markdown.notes import SUFFIX
from daemon.formats.records import ExportedGraph, ExportedNode
from daemon.formats.tar import ArchivedFile, StreamedFile


class _Frame(msgspec.Struct, frozen=True):
    """A note without its text, until the text is read a second time."""

    path: str
    """Without `.md`."""
    form: NoteForm
    text: str | None
    """The text, if its links are changed."""


def write(graph: ExportedGraph) -> Iterator[bytes]:
    """Yield `graph` as chunks of one tar archive: notes, then pictures and others.

    If nodes describe files, the last one lists those that are missing.
    """
    files = _attachment_paths(graph)
    yield from tar.write(chain(notes(graph, files), _attachments(graph, files)))


def _attachment_paths(graph: ExportedGraph) -> dict[NodeKey, str]:
    nested = nested_sources(graph.nodes(with_bodies=False))
    return attachment_paths(graph.nodes(with_bodies=False), nested)


def _attachments(
    graph: ExportedGraph, paths: Mapping[NodeKey, str]
) -> Iterator[ArchivedFile | StreamedFile]:
    """Yield the graph's attachments, then a list of the unavailable ones."""
    if not paths:
        return
    missing: list[FileLine] = []
    for exported in graph.nodes(with_bodies=False):
        node = exported.node
        if node.key not in paths:
            continue
        found = graph.attachment(node)
        if found is None:
            missing.append(FileLine(paths[node.key], node.key))
        else:
            yield StreamedFile(paths[node.key], *found, node.updated_ms)
    yield ArchivedFile(MISSING_FILE, graph_file.write_missing(missing))


def notes(
    graph: ExportedGraph, files: Mapping[NodeKey, str] | None = None
) -> Iterator[ArchivedFile]:
    """Yield the hidden file and the notes of `graph`, with one text at a time.

    `files` has the paths of the files that nodes describe.
    """
    files = files or {}
    paths, names = _paths_and_names(graph, files)
    links = ExportLinks(graph.nodes(with_bodies=False), names)
    frames = HeldRecords(msgspec.json.Decoder(list[_Frame]))
    lines: list[NoteLine | FileLine] = [FileLine(path, k) for k, path in files.items()]
    for exported in graph.nodes(with_bodies=True):
        path = paths.get(exported.node.key)
        if path is not None:
            edges = [*graph.edges_from(exported.node.key)]
            relinked = links.relinked(exported, edges, path)
            written = written_note(relinked, edges, path, names)
            lines.append(_line(exported, written, path + SUFFIX))
            is_same_text = written.text == shown_text(exported, path)
            frames.add(
                _Frame(path, written.form, None if is_same_text else written.text)
            )
    yield ArchivedFile(GRAPH_FILE, graph_file.write(graph, lines))
    del lines, links
    exported_notes = (
        each for each in graph.nodes(with_bodies=True) if each.node.key in paths
    )
    for exported, frame in zip(exported_notes, frames.drain(), strict=True):
        content = content_of(frame.form, frame.text or shown_text(exported, frame.path))
        modified_ms = exported.node.updated_ms
        yield ArchivedFile(frame.path + SUFFIX, content, modified_ms)


def one_note(graph: ExportedGraph, exported: ExportedNode) -> ArchivedFile:
    """Return the note of one node of `graph`, as `write` has it.

    A node that gets no note there, such as a tag, gets one here. All nodes are read for
    their names, unless the note has a path already and its text has all its links.
    """
    node, origin = exported.node, note_origin(exported)
    edges = [*graph.edges_from(node.key)]
    if origin and all(is_derived(each) or tag_of(each.target) for each in edges):
        edges = [each for each in edges if tag_of(each.target)]
        path, names = origin.item[: -len(SUFFIX)], NoteNames({})
    else:
        files = _attachment_paths(graph) if edges else {}
        paths, names = _paths_and_names(graph, files)
        path = paths.get(node.key) or label_name(node.label) or "note"
    written = written_note(exported, edges, path, names)
    return ArchivedFile(path + SUFFIX, written.content, node.updated_ms)


def _paths_and_names(
    graph: ExportedGraph, files: Mapping[NodeKey, str]
) -> tuple[dict[NodeKey, str], NoteNames]:
    others: dict[NodeKey, list[str]] = {}
    nested = nested_sources(graph.nodes(with_bodies=False))
    paths = note_paths(_noting_names(graph.nodes(with_bodies=False), others), nested)
    return paths, NoteNames(paths, others, files)


def _noting_names(
    nodes: Iterable[ExportedNode], names: dict[NodeKey, list[str]]
) -> Iterator[ExportedNode]:
    """Yield `nodes`; add the labels and aliases of notes from folders to `names`."""
    for exported in nodes:
        if note_origin(exported) is not None:
            node = exported.node
            names[node.key] = [node.label, *properties.aliases(node.metadata)]
        yield exported


def _line(exported: ExportedNode, written: WrittenNote, path: str) -> NoteLine:
    content, text = written.content, written.text
    metadata = exported.node.metadata
    may_be_raw = "\r" in text or text.startswith("\ufeff")
    has_metadata = is_same(written.properties, metadata)
    return NoteLine(
        note=path,
        key=exported.node.key,
        digest=digest_of(content),
        text=text_tag(text),
        shows_label=not exported.body and bool(text),
        is_raw=may_be_raw and part(content).body != text,
        properties=None if has_metadata else written.properties,
        left_out=written.left_out,
        original=exported.body if exported.body and exported.body != text else None,
    )
