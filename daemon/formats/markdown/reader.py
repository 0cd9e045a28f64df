"""Turns Markdown notes into import commands: first nodes and bodies, then edges.

Rules of this file:
1. A note that cannot be imported becomes a `RecordFailure`; the others are imported.
2. A note becomes a node of type `note`, whose key is its path without `.md`. Importing
   it again replaces that node. Of an export, `exported_notes` says what the notes mean.
"""

import hashlib
import unicodedata
from collections.abc import Callable, Iterable, Iterator, Mapping
from itertools import chain
from typing import Final

import msgspec

from crdt.errors import InvalidError
from crdt.graph.commands import ImportNode, PutNode
from crdt.ids import NodeKey
from daemon.formats import tar
from daemon.formats.held import HeldRecords
from daemon.formats.ignore_rules import IGNORE_FILE, MAX_IGNORE_BYTES, decoded
from daemon.formats.markdown import notes
from daemon.formats.markdown.attachments import (
    KeptFile,
    attachment_key,
    attachment_node,
    is_attachment,
    media_type_of,
)
from daemon.formats.markdown.edges import EdgeFinder
from daemon.formats.markdown.exported_notes import ExportedNotes
from daemon.formats.markdown.graph_file import GRAPH_FILE, MAX_GRAPH_FILE_BYTES
from daemon.formats.markdown.note_index import NoteIndex
from daemon.formats.markdown.note_names import folded
from daemon.formats.markdown.notes import (
    Note,
    Pointers,
)
from daemon.formats.records import (
    GoneEdge,
    Imported,
    KeepFile,
    KnownNote,
    KnownNotes,
    NotePlace,
    RecordFailure,
)
from daemon.formats.tar import ArchivedFile, StreamedFile
from fractality_client.messages import Message, message_of

MAX_NOTES: Final = 2_000_000
_DIGEST_BYTES: Final = 16
_POINTERS: Final = msgspec.json.Decoder(list[Pointers])


def read(chunks: Iterable[bytes]) -> Iterator[Imported]:
    """Yield the commands that import the notes of a tar archive.

    Raises `InvalidError` if the archive is damaged. The commands that were yielded
    before it are valid.
    """
    return commands(_files(chunks, lambda _: False))


def read_again(
    chunks: Iterable[bytes], known: KnownNotes, keep: KeepFile
) -> Iterator[Imported]:
    """Yield the commands that import the new and changed notes of a tar archive.

    Each node is preceded by its `NotePlace`. Attachments are stored with `keep`, and
    get nodes as well.
    """
    return commands(files_in(chunks), known, keep)


def files_in(
    chunks: Iterable[bytes], is_wanted: Callable[[str], bool] = lambda _: False
) -> Iterator[ArchivedFile | StreamedFile | RecordFailure]:
    """Yield the notes of a tar archive, and its other files as streams.

    Of hidden files, only those that `is_wanted` accepts are streamed.
    """
    return _files(chunks, lambda path: is_attachment(path) or is_wanted(path))


def _files(
    chunks: Iterable[bytes], is_streamed: Callable[[str], bool]
) -> Iterator[ArchivedFile | StreamedFile | RecordFailure]:
    hidden = {GRAPH_FILE: MAX_GRAPH_FILE_BYTES, IGNORE_FILE: MAX_IGNORE_BYTES}
    limit = notes.MAX_NOTE_BYTES
    return tar.read(chunks, notes.SUFFIX, limit, hidden, is_streamed)


def commands(
    files: Iterable[ArchivedFile | StreamedFile | KeptFile | RecordFailure],
    known: KnownNotes | None = None,
    keep: KeepFile | None = None,
) -> Iterator[Imported]:
    """Yield the commands that import `files`; skip hidden files.

    Files that are no notes are skipped, too, if nothing can `keep` them. If they are an
    export, its hidden file must come first.
    """
    vault, learnt = _Vault(known), known or KnownNotes()
    export = ExportedNotes()
    for file in files:
        if isinstance(file, RecordFailure):
            yield file
        elif isinstance(file, StreamedFile | KeptFile):
            is_wanted = learnt.is_source or folded(file.path) in export.files
            if keep is not None and is_wanted:
                yield from vault.attach(file, keep, export)
        elif file.path == GRAPH_FILE:
            known = None  # every note of an export must be read
            yield from export.begin(file.content)
            vault.add_attachments(export.files)
        elif file.path == IGNORE_FILE:
            learnt.ignored = decoded(file.content)
        elif notes.is_note(file.path) and not _is_unchanged(file, known):
            yield from vault.take(file, export.read)
    for file in export.unknown():
        yield from vault.take(file, export.read_renamed)
    yield from vault.connect(export)


def _is_unchanged(file: ArchivedFile, known: KnownNotes | None) -> bool:
    if known is None or not known.digests:
        return False
    path = unicodedata.normalize("NFC", file.path)
    if known.digests.get(path) != _digest(file):
        return False
    known.unchanged.add(path)
    return True


def _digest(file: ArchivedFile) -> bytes:
    return hashlib.sha256(file.content).digest()[:_DIGEST_BYTES]


def place_of(file: ArchivedFile, note: Note) -> NotePlace | None:
    """Return a note file's path, front matter and hash, for its node's origin. None if
    the note restores a node of a Fractality export.
    """
    is_own = any(
        isinstance(each, PutNode) or (isinstance(each, ImportNode) and each.is_item)
        for each in note.commands
    )
    if not is_own:
        return None
    path = unicodedata.normalize("NFC", file.path)
    return NotePlace(path, note.form.front, note.form.words, _digest(file))


def index_of(known: Iterable[KnownNote]) -> NoteIndex:
    """Return an index of known notes."""
    index = NoteIndex()
    for note in known:
        index.add(note.path, note.key, note.names, note.day)
    return index


class _Vault:
    """The notes read so far, with their links, tags and edges."""

    def __init__(self, known: KnownNotes | None) -> None:
        self._with_places = known is not None
        self._hashes = {} if known is None else known.hashes
        self._index = index_of(() if known is None else known.notes)
        for path in () if known is None else known.files:
            self._index.add_attachment(path, attachment_key(path))
        self._read: set[NodeKey] = set()
        self._pointers: HeldRecords[Pointers] = HeldRecords(_POINTERS)

    def take(
        self, file: ArchivedFile, parse: Callable[[ArchivedFile], Note | None]
    ) -> Iterator[Imported]:
        """Add a note, and yield its commands, or why it cannot be imported."""
        try:
            note = parse(file)
            if note is not None:
                self._add(note)
        except InvalidError as error:
            yield RecordFailure(file.path, message_of(error))
        else:
            if note is not None:
                place = place_of(file, note) if self._with_places else None
                if place is not None:
                    yield place
                yield from note.commands
                yield from note.faults

    def add_attachments(self, files: Mapping[str, NodeKey]) -> None:
        """Add the files of an export, so that links find them."""
        for path, key in files.items():
            self._index.add_attachment(path, key)

    def attach(
        self, file: StreamedFile | KeptFile, keep: KeepFile, export: ExportedNotes
    ) -> Iterator[Imported]:
        """Store an attachment, and yield its node or a failure."""
        path = unicodedata.normalize("NFC", file.path)
        try:
            if isinstance(file, KeptFile):
                metadata = file.metadata
            else:
                likely = self._hashes.get(path) or export.hash_of(path)
                metadata = keep(file.chunks, media_type_of(path), likely)
            if folded(path) in export.files:
                yield from export.read_attached(path, metadata)
                return
            node = attachment_node(path, metadata)
            self._note_key(NodeKey(node.key))
        except InvalidError as error:
            yield RecordFailure(file.path, message_of(error))
            return
        self._index.add_attachment(path, NodeKey(node.key))
        yield NotePlace(path, front="", form="")
        yield node

    def _note_key(self, key: NodeKey) -> None:
        if key in self._read:
            raise InvalidError(
                "key", Message("note.key_taken", "another note has this key already")
            )
        if len(self._read) == MAX_NOTES:
            raise InvalidError(
                "archive",
                Message(
                    "import.too_many_notes",
                    "it holds more than {limit} notes",
                    limit=MAX_NOTES,
                ),
            )
        self._read.add(key)

    def _add(self, note: Note) -> None:
        pointers = note.pointers
        if note.commands:  # else it has only more edges of another note
            self._note_key(pointers.source)
            self._index.add(
                pointers.path, pointers.source, pointers.names, pointers.day
            )
        self._pointers.add(pointers)

    def connect(self, export: ExportedNotes) -> Iterator[Imported]:
        """Yield all edges; a missing target node is yielded before its edge."""
        linking = EdgeFinder(self._index)
        for pointers in chain(self._pointers.drain(), export.pointers(self._index)):
            yield from linking.edges_of(pointers)
            yield from map(GoneEdge, pointers.gone)
