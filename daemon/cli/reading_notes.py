"""Parses a folder's notes in the command's process, while the daemon stores them.

That takes half of the time on a machine with two cores. Only the first import does it:
later the daemon knows which notes it need not read.
"""

import json
from collections.abc import Callable, Iterable, Iterator
from functools import partial
from typing import IO, Final

from crdt.errors import InvalidError
from crdt.graph.records import Metadata
from crdt.ids import has_control_characters
from daemon.attachments.described import FILE_FIELD
from daemon.client import Client
from daemon.formats.ignore_rules import IGNORE_FILE
from daemon.formats.markdown import reader
from daemon.formats.markdown.graph_file import GRAPH_FILE, MAX_GRAPH_FILE_BYTES
from daemon.formats.markdown.note_index import OTHER_SUFFIXES
from daemon.formats.markdown.notes import MAX_NOTE_BYTES
from daemon.formats.note_apps.joplin import ITEM_PATH
from daemon.formats.note_apps.titles import BUNDLES, UNTITLED_PATH
from daemon.formats.records import KnownNotes, RecordFailure
from daemon.formats.tar import ArchivedFile, StreamedFile
from daemon.notes.imports import read_lines
from daemon.notes.imports.packing.folder import NOTE, FilesDigest, Notes
from daemon.notes.imports.parts import WholeDigest

_PART_BYTES: Final = 256 * 1024


def is_plain_vault(notes: Notes) -> bool:
    """Whether a folder has Markdown notes, and nothing that the daemon converts."""
    paths = [file.as_posix() for file in notes.files]
    has_others = any(each.lower().endswith(OTHER_SUFFIXES) for each in paths)
    own = [each for each in paths if each.lower().endswith(NOTE)]
    is_converted = any(ITEM_PATH.fullmatch(e) or UNTITLED_PATH.search(e) for e in own)
    is_converted |= notes.folder.resolve().suffix.lower() in BUNDLES
    return bool(own) and not has_others and not is_converted


def read_notes(
    notes: Notes, client: Client, count: Callable[[int], None]
) -> Iterator[bytes]:
    """Yield a folder's parsed notes as NDJSON lines for the daemon.

    Attachments are uploaded at once. `count` is called with the numbers of bytes read.
    The last line has the digest of all files.
    """
    digest, known = FilesDigest(), KnownNotes()
    files = _files(notes, count, digest)
    yield from read_lines.write(reader.commands(files, known, partial(_keep, client)))
    yield read_lines.line_of(WholeDigest(digest.text(), known.ignored))


def _files(
    notes: Notes, count: Callable[[int], None], digest: FilesDigest
) -> Iterator[ArchivedFile | StreamedFile | RecordFailure]:
    for file in notes.files:
        path = file.as_posix()
        if has_control_characters(path):
            shown = path.encode(errors="replace").decode()
            yield RecordFailure(shown, "its name is not UTF-8 text")
            continue
        is_whole = path.lower().endswith(NOTE) or path in (GRAPH_FILE, IGNORE_FILE)
        limit = MAX_GRAPH_FILE_BYTES if path == GRAPH_FILE else MAX_NOTE_BYTES
        try:
            with notes.open(file) as opened:
                changed_ms = opened.changed * 1000
                count(opened.size)
                if not is_whole:
                    parts = digest.add(file, _parts(opened.stream))
                    yield StreamedFile(path, opened.size, parts, changed_ms)
                    continue
                # Python allocates the full requested size, so ask for little more than
                # the file has.
                content = opened.stream.read(min(opened.size + _PART_BYTES, limit) + 1)
        except OSError as error:
            yield RecordFailure(path, error.strerror or "it is unreadable")
            continue
        for _ in digest.add(file, (content,)):
            pass
        if len(content) > limit:
            yield RecordFailure(path, f"it is larger than {limit} bytes")
        else:
            yield ArchivedFile(path, content, changed_ms)


def _parts(stream: IO[bytes]) -> Iterator[bytes]:
    try:
        while part := stream.read(_PART_BYTES):
            yield part
    except OSError as error:
        raise InvalidError("file", error.strerror or "it is unreadable") from None


def _keep(
    client: Client, chunks: Iterable[bytes], media_type: str, _likely: str
) -> Metadata:
    """Store a file; return the metadata for its node."""
    upload = client.upload(
        "/v1/files", chunks, content_type=media_type, query={}, method="PUT"
    )
    with upload as answer:
        return {FILE_FIELD: json.loads("".join(answer.lines()))}
