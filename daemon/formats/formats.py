"""The table of export and import formats, by their names in the API."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import partial
from itertools import chain
from typing import Final

import msgspec

from daemon.formats import graphml, graphml_reader, jsonl
from daemon.formats.chunks import gathered
from daemon.formats.compression import decompressed
from daemon.formats.foreign import json_file, outlines, table
from daemon.formats.foreign.rows import with_remark
from daemon.formats.foreign.whole_file import ReadOptions
from daemon.formats.markdown import reader as markdown_reader
from daemon.formats.markdown import writer as markdown_writer
from daemon.formats.note_apps import xmind
from daemon.formats.note_apps.advice import is_hidden_json
from daemon.formats.note_apps.detection import ConversionOptions, NoteFinder
from daemon.formats.note_apps.google_keep import MAX_KEEP_BYTES, keep_note
from daemon.formats.records import (
    ExportedGraph,
    Imported,
    KeepFile,
    KnownNotes,
    Omission,
)
from daemon.formats.tar import StreamedFile

_IN_NO_FORMAT: Final[tuple[Omission, ...]] = (
    "trash",
    "history",
    "region_names",
    "circles",
)


class FormatReader(msgspec.Struct, frozen=True):
    """The functions that read a format."""

    read: Callable[[Iterable[bytes]], Iterator[Imported]]
    read_again: Callable[[Iterable[bytes], KnownNotes, KeepFile], Iterator[Imported]]
    """Reads only new or changed items, if the format allows that, and also attachments,
    if it has any.
    """

    def gzipped(self, name: str) -> FormatReader:
        """Return the reader for the same format, compressed by gzip."""
        unpack = partial(decompressed, suffix=".gz", name=name)
        return FormatReader(
            lambda chunks: self.read(unpack(chunks)),
            lambda chunks, known, keep: self.read_again(unpack(chunks), known, keep),
        )


class Format(FormatReader, frozen=True, kw_only=True):
    """A format: the functions that write and read it, and its types of file."""

    media_type: str
    suffix: str
    """The suffix of file names, with its dot."""
    write: Callable[[ExportedGraph], Iterator[bytes]]
    leaves_out: tuple[Omission, ...] = _IN_NO_FORMAT


def _all(
    read: Callable[[Iterable[bytes]], Iterator[Imported]],
) -> Callable[[Iterable[bytes], KnownNotes, KeepFile], Iterator[Imported]]:
    return lambda chunks, _known, _keep: read(chunks)


FORMATS: Final[Mapping[str, Format]] = {
    "jsonl": Format(
        jsonl.read,
        _all(jsonl.read),
        media_type="application/x-ndjson",
        suffix=".jsonl",
        write=jsonl.write,
        leaves_out=("attachments", *_IN_NO_FORMAT),
    ),
    "graphml": Format(
        graphml_reader.read,
        _all(graphml_reader.read),
        media_type="application/graphml+xml",
        suffix=".graphml",
        write=graphml.write,
        leaves_out=(
            "texts",
            "attachments",
            "energy",
            "origins",
            "pins",
            "daily_template",
            *_IN_NO_FORMAT,
        ),
    ),
    "markdown": Format(
        markdown_reader.read,
        markdown_reader.read_again,
        media_type="application/x-tar",
        suffix=".tar",
        write=markdown_writer.write,
    ),
}
_FOREIGN: Final = {
    "jsonl": json_file.read_lines,
    "json": json_file.read,
    "canvas": json_file.read,
    "opml": outlines.read,
    "freemind": outlines.read,
    "csv": table.read,
}


NOTE_FORMATS: Final = ("markdown", "enex", "jex")
"""The formats that yield notes; other apps' formats are converted to Markdown."""


def reader_of(
    name: str, reading: ReadOptions, options: ConversionOptions | None = None
) -> FormatReader:
    """Return the reader for a format name, including import-only formats."""
    if name in NOTE_FORMATS:
        return _with_files(
            partial(_read_notes, name, reading, options or ConversionOptions())
        )
    if name == "xmind":
        return _with_files(partial(xmind.read, reading))
    if name not in _FOREIGN:
        return FORMATS[name]

    def read(chunks: Iterable[bytes]) -> Iterator[Imported]:
        return with_remark(_FOREIGN[name](chunks, reading), reading.remarks)

    def read_json(
        chunks: Iterable[bytes], known: KnownNotes, keep: KeepFile
    ) -> Iterator[Imported]:
        parts = gathered(chunks, MAX_KEEP_BYTES + 1)
        first = next(parts, b"")
        if keep_note(first) is None:
            yield from read(chain((first,), parts))
            return
        file = StreamedFile("note.json", len(first), iter((first,)))
        finder = NoteFinder(known, keep, ConversionOptions(), reading)
        yield from markdown_reader.commands(finder.files([file]), known, keep)

    return FormatReader(read, read_json if name == "json" else _all(read))


def _with_files(
    read: Callable[[Iterable[bytes], KnownNotes, KeepFile], Iterator[Imported]],
) -> FormatReader:
    """Return a `FormatReader` whose `read_again` is the given function, and whose
    `read` is that function without storing attachments.
    """
    return FormatReader(
        lambda chunks: read(chunks, KnownNotes(is_source=False), lambda *_: {}), read
    )


def _read_notes(  # noqa: PLR0917 - the first three are bound
    name: str,
    reading: ReadOptions,
    options: ConversionOptions,
    chunks: Iterable[bytes],
    known: KnownNotes,
    keep: KeepFile,
) -> Iterator[Imported]:
    finder = NoteFinder(known, keep, options, reading)
    if name == "enex":
        files = chain(finder.notebook(chunks), finder.files(()))
    else:
        files = chain(finder.files(markdown_reader.files_in(chunks, is_hidden_json)))
    return markdown_reader.commands(files, known, keep)
