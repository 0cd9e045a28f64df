"""Re-imports a Markdown export, changing only the parts that were edited.

Rules of this file:
1. An unedited note yields its node, text and links exactly as they were.
2. In an edited note, each part is compared with the export: the label, each property,
   the text, the links and the tags. Only parts that differ are imported.
3. A note counts as renamed if its text is unchanged and its old name is gone.
4. A missing note changes nothing: only some notes may have been copied.
"""

import posixpath
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, Final
from unicodedata import normalize

import msgspec
from msgspec.structs import replace

from crdt.errors import InvalidError
from crdt.graph.commands import ImportEdge, ImportNode, PutBody, text_tag
from crdt.graph.records import Metadata, has_same
from crdt.ids import EdgeId, NodeKey, edge_id
from crdt.properties import property_lines
from daemon.formats.held import HeldRecords
from daemon.formats.labels import label_of
from daemon.formats.markdown import notes, properties
from daemon.formats.markdown.attachments import told_by
from daemon.formats.markdown.graph_file import (
    GRAPH_FILE,
    GraphFile,
    NoteLine,
    digest_of,
)
from daemon.formats.markdown.migrations import legacy_export
from daemon.formats.markdown.note_bytes import TAGS, TITLE
from daemon.formats.markdown.note_index import NoteIndex
from daemon.formats.markdown.note_names import ResolvedLinks, folded, gives_edge
from daemon.formats.markdown.note_paths import tag_of
from daemon.formats.markdown.note_text import NoteForm, body_of, content_of, part
from daemon.formats.markdown.notes import TAGGED, Note, Pointers
from daemon.formats.records import (
    Imported,
    NodeExtras,
    RecordFailure,
    WrittenNode,
)
from daemon.formats.tar import ArchivedFile
from fractality_client.messages import Message, message_of

_FILES: Final = msgspec.json.Decoder(list[ArchivedFile])


class _Edited(msgspec.Struct, frozen=True):
    """An edited note's links and tags at the time of export, and now."""

    then: Pointers
    now: Pointers
    left_out: list[EdgeId]


class ExportedNotes:
    """The notes of an export, with their records in its hidden graph file."""

    def __init__(self) -> None:
        """Until a hidden file is found, no note counts as exported."""
        self._file = GraphFile()
        self._found: dict[NodeKey, _Edited | None] = {}
        """The nodes found so far, with their edits; None if a note is unedited."""
        self._unknown: HeldRecords[ArchivedFile] = HeldRecords(_FILES)
        self._renamed: dict[str, NoteLine] = {}
        """Notes missing from their exported paths, by the digests of file and text."""

    def begin(self, content: bytes) -> Iterator[Imported]:
        """Parse an export's hidden graph file; yield the nodes that have no note."""
        try:
            self._file = GraphFile(content)
        except InvalidError as error:
            yield RecordFailure(
                GRAPH_FILE,
                Message(
                    "import.graph_file_ignored",
                    "{reason}. The notes are read without it",
                    reason=message_of(error),
                ),
            )
            return
        yield from self._file.failures
        with_notes = {line.key for line in self._file.notes.values()}
        for key, node in self._file.nodes.items():
            if key not in with_notes:
                self._found[key] = None
                path = self._file.paths.get(key, "")
                yield from self._extras(key)
                yield WrittenNode(node, text_tag(""), path, told_by(node))
                yield node

    def _extras(self, key: str) -> list[NodeExtras]:
        extras = self._file.extras.get(key)
        return [] if extras is None else [extras]

    @property
    def files(self) -> Mapping[str, NodeKey]:
        """The nodes of files that are no notes, by their `folded` paths."""
        return self._file.files

    def hash_of(self, path: str) -> str:
        """Return the hash that the file at `path` was exported with, empty if none."""
        node = self._file.nodes.get(self.files.get(folded(path), NodeKey("")))
        return "" if node is None else told_by(node)

    def read_attached(self, path: str, metadata: Metadata) -> Iterator[Imported]:
        """Yield the changes for the exported attachment at `path`, one of `files`.

        `metadata` describes its current content.
        """
        node = self._file.nodes.get(self.files[folded(path)])
        if node is None:
            return
        changed = replace(node, metadata={**node.metadata, **metadata})
        if told_by(changed) == told_by(node):
            return
        if any(line.key == node.key for line in self._file.notes.values()):
            detail = Message(
                "import.changed_file_ignored",
                "it was changed, but its attachment has a text and keeps the old file",
            )
            yield RecordFailure(path, detail)
            return
        yield from self._extras(node.key)
        yield WrittenNode(node, text_tag(""), path, told_by(changed))
        yield changed

    def read(self, file: ArchivedFile) -> Note | None:
        """Parse a note; if an export had none at its path, defer it and return None.

        Raises `InvalidError` if it cannot be read.
        """
        if not self._file.notes:
            return legacy_export.parse(file) or notes.parse(file)
        line = self._file.notes.get(folded(file.path))
        if line is None:
            self._unknown.add(file)
            return None
        return self._note(file, line)

    def unknown(self) -> Iterator[ArchivedFile]:
        """Yield the notes that `read` deferred because their paths were unknown."""
        for line in self._file.notes.values():
            if line.key not in self._found:
                self._renamed |= {line.digest: line}
                if not line.shows_label:
                    self._renamed |= {line.text: line}
        yield from self._unknown.drain()

    def read_renamed(self, file: ArchivedFile) -> Note:
        """Parse a deferred note as a renamed exported note, or else as a new one."""
        digests = digest_of(file.content), text_tag(part(file.content).body)
        for line in filter(None, map(self._renamed.get, digests)):
            if line.key not in self._found:
                return self._note(file, line)
        return notes.parse(file)

    def pointers(self, index: NoteIndex) -> Iterator[Pointers]:
        """Yield the edges and edited links of each exported node that was found.
        `index` must already have all notes.
        """
        for key, edited in self._found.items():
            edges = [e for e in self._file.edges[key] if e.target in self._found]
            if edited is None:
                yield Pointers("", key, edges=edges)
            else:
                yield _compared(key, edited, edges, index)

    def _note(self, file: ArchivedFile, line: NoteLine) -> Note:
        key = NodeKey(line.key)
        node = self._file.nodes[key]
        path = file.path[: -len(notes.SUFFIX)]
        text = part(file.content)
        body = body_of(file.content.decode()) if line.is_raw else text.shown
        if text.fault is not None and text_tag(text.body) == line.text:
            body = text.body  # the node had this front matter in its text
        is_same_text = text_tag(body) == line.text
        faults = []
        self._found[key] = None
        if not _is_untouched(file, line):
            then = node.metadata if line.properties is None else line.properties
            now, labels = text.fields, notes.labels_in(file)
            label = node.label if label_of(node.label) in labels else labels.present
            if text.fault is not None:
                now, label = then, node.label
                detail = Message(
                    "import.changes_skipped",
                    "{reason}. What was changed there was left out",
                    reason=text.fault,
                )
                faults.append(RecordFailure(file.path, detail))
            types = {edge.type for edge in self._file.edges[key]}
            old = _pointers(path, then, body if is_same_text else "", types)
            new = _pointers(path, now, body, types)
            self._found[key] = _Edited(old, new, line.left_out)
            node = _changed(node, then, now, label)
        former_tag = text_tag("") if line.shows_label else line.text
        if line.original is not None:
            former_tag = text_tag(line.original)
            body = line.original if is_same_text else body
        digest = digest_of(file.content)
        written = WrittenNode(self._file.nodes[key], former_tag, file.path, digest)
        body = "" if is_same_text and line.shows_label else body
        put = PutBody(key=key, text=body, keeps_time=True)
        names = [*properties.aliases(text.fields)]
        commands: list[Imported] = [*self._extras(key), written, node, put]
        return Note(commands, Pointers(path, key, names=names), faults=faults)


def _is_untouched(file: ArchivedFile, line: NoteLine) -> bool:
    """Whether a note has the same name and content as when it was exported."""
    names = (
        normalize("NFC", posixpath.basename(path)) for path in (file.path, line.note)
    )
    return len({*names}) == 1 and digest_of(file.content) == line.digest


def _changed(node: ImportNode, then: Metadata, now: Metadata, label: str) -> ImportNode:
    """Return a node with the label and the changed properties of its note.

    `then` are the properties that were written: the flat ones of the metadata, and what
    the export added to them, such as links.
    """
    changed = {name for name in {**then, **now} if not has_same(then, now, name)}
    metadata = {n: value for n, value in node.metadata.items() if n not in changed}
    for name in changed & now.keys():
        own = _items(node.metadata.get(name))
        added = [item for item in _items(then.get(name)) if item not in own]
        items = [item for item in _items(now[name]) if item not in added]
        if not added:
            metadata[name] = now[name]
        elif name in node.metadata or not (name in (TITLE, TAGS) or _are_links(items)):
            metadata[name] = items if len(items) != 1 else items[0]
    is_said = label_of(node.label) in ("", label_of(label))
    return replace(node, label=node.label if is_said else label, metadata=metadata)


def _items(value: Any) -> list[Any]:
    if isinstance(value, list):
        return value
    return [] if value is None else [value]


def _are_links(items: Iterable[Any]) -> bool:
    return all(
        isinstance(e, str) and e.startswith("[[") and e.endswith("]]") for e in items
    )


def _pointers(path: str, fields: Metadata, text: str, types: set[str]) -> Pointers:
    """Return the links and tags in a note whose node has edges of these types."""
    content = content_of(NoteForm(property_lines.with_fields("", fields)), text)
    said = notes.parse(ArchivedFile(path + notes.SUFFIX, content)).pointers
    return replace(said, types=[*types])


def _compared(
    key: NodeKey, edited: _Edited, edges: list[ImportEdge], index: NoteIndex
) -> Pointers:
    """Return the kept, removed and new links of an edited note."""
    then, now = edited.then, edited.now
    links = now.by_type()
    resolved = {
        kind: ResolvedLinks(index, found, now.path) for kind, found in links.items()
    }

    def is_there(edge: ImportEdge) -> bool:
        target = NodeKey(edge.target)
        tag = tag_of(target) if edge.type == TAGGED else None
        if tag is not None:
            return tag in now.tags
        is_shown = edge_id(key, edge.type, target) not in edited.left_out
        return not is_shown or gives_edge(edge.type, target, resolved)

    old = {link for link, _ in then.links}
    return replace(
        now,
        source=key,
        links=[(link, count) for link, count in now.links if link not in old],
        named=[each for each in now.named if each not in then.named],
        tags=[tag for tag in now.tags if tag not in then.tags],
        edges=[edge for edge in edges if is_there(edge)],
        gone=[edge for edge in edges if not is_there(edge)],
    )
