"""Routes that import and export the whole graph."""

import asyncio
import secrets
from collections.abc import AsyncIterator, Callable, Collection, Iterable, Iterator
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING, Final

import msgspec
from aiohttp import web

from crdt.errors import FractalityError, NotFoundError, StoreError
from crdt.store.store_files import DATABASE_NAME
from daemon.api.graph.batch import NDJSON, REQUEST_BYTES, Answer, Done, encode_line
from daemon.api.graph.packed_notes import GZIP, ZIP, read_zip, tar_chunks
from daemon.api.problems import Problem, problem_of
from daemon.api.routing import Call, route
from daemon.api.shapes import FormatQuery, ImportQuery
from daemon.api.streaming import send_chunks
from daemon.attachments.attachments import Attachments
from daemon.attachments.described import describe_unkept, hash_of
from daemon.attachments.in_threads import AttachmentsInThreads
from daemon.formats.chunks import gathered
from daemon.formats.records import KeepFile, KnownNotes
from daemon.notes.imports.importing import (
    ImportProgress,
    ImportStep,
    PassedOverError,
    Vanished,
    take_in_steps,
)
from fractality_client.messages import Message
from fractality_client.shapes import WithMessages

if TYPE_CHECKING:
    from daemon.formats.formats import Format, FormatReader
    from daemon.notes.imports.reading import SourceReading

_SENT_BYTES: Final = 256 * 1024
"""The least that an export sends at once, as each chunk costs a change of threads."""
_ARCHIVES: Final = (".zip", ".tar", ".tgz", ".gz", ".bz2", ".xz")
_MAX_LOG_BYTES: Final = 64 * 1024 * 1024
"""The snapshot of an export keeps SQLite from shortening its write-ahead log. Below
this size the client may wait: perhaps a person types a passphrase for `gpg`."""


class Count(msgspec.Struct, frozen=True):
    """The number of imported items that are durable."""

    applied: int
    changed: int
    """How many imported items and removed links changed the graph."""


class ProgressLine(msgspec.Struct, frozen=True):
    """The progress of an import."""

    progress: Count


class EffectLine(msgspec.Struct, frozen=True):
    """What became of a note, or another item of a folder or file."""

    item: str
    effect: str
    """See `daemon.notes.imports.importing.ItemEffect`."""


class RemarkLine(WithMessages, frozen=True):
    """A message about something that the import guessed or skipped."""

    remark: str


class ImportDone(Done, frozen=True):
    """The last line of the answer to an import from a folder or file."""

    source: str
    """The name by which the folder or file is known now."""
    effects: dict[str, int]
    """How many items had which effect."""
    unchanged: int
    vanished: Vanished | None
    """Set if so many of the source's items are missing that none was deleted."""
    unlinked: int
    """How many of its pictures and other files no thought links to."""


class ItemProblem(msgspec.Struct, frozen=True):
    """A part of the file that could not be imported."""

    item: str
    problem: Problem


def _load_format(name: str) -> Format:
    """Import the code of a format; it is slow, so call this in a thread."""
    from daemon.formats.formats import FORMATS

    return FORMATS[name]


async def _reader(call: Call, query: ImportQuery, remarks: list[str]) -> FormatReader:
    """Return the parser for the format of the file being imported."""
    await asyncio.to_thread(_load_format, "markdown")
    from daemon.formats.code_pages import checked
    from daemon.formats.foreign.whole_file import ReadOptions
    from daemon.formats.formats import reader_of
    from daemon.formats.note_apps.detection import ConversionOptions
    from daemon.notes.imports.synced_files import synced_files

    kind, synced = call.request.content_type, None
    if query.format != "markdown":
        synced = set[str]()
    elif not query.as_attachments:
        synced = await call.service.owner.run(
            partial(synced_files, place=query.place, source=query.source)
        )
    options = ConversionOptions(
        is_archive=query.format != "markdown"
        or kind in (ZIP, GZIP)
        or query.file.lower().endswith(_ARCHIVES),
        as_attachments=synced is None,
        synced=synced or (),
        name=query.file or query.place,
        can_ask=query.ask,
    )
    encoding = query.encoding and checked(query.encoding)
    reader = reader_of(query.format, ReadOptions(encoding, remarks), options)
    return reader.gzipped(query.file or "gzip") if kind == GZIP else reader


@route(
    "POST /v1/import", "Import a file", {200: NDJSON}, stream="application/octet-stream"
)
async def post_import(call: Call, query: ImportQuery) -> web.StreamResponse:
    """Import a file; answer a line for each failure and step, and a last line."""
    service = call.service
    service.owner.check_writable()
    report = _Report(Answer(call.request))
    file_format = await _reader(call, query, report.remarks)
    reading = await asyncio.to_thread(_reading, call, query)
    if reading is not None and await service.owner.run(reading.is_known):
        await report.answer.start()
        report.applied = reading.items
        return await report.finished(reading)
    if is_read := reading is not None and _is_parsed_by_client(call, query):
        await service.owner.run(reading.check_new)
    chunks = await _chunks(call, query, report)
    await report.answer.start()
    files = AttachmentsInThreads(service.files)
    keep = describe_unkept if query.dry_run else files.add
    try:
        if reading is None:
            plain, described = await asyncio.to_thread(
                _plain_steps, call, file_format, files.add
            )
            await take_in_steps(service.owner, plain, chunks, report.add)
        else:
            described = reading.export.files

            def steps(waiting: Iterable[bytes]) -> Iterator[ImportStep]:
                if is_read:
                    return _steps_of_lines(reading, waiting)
                again = file_format.read_again(waiting, reading.known, keep)
                return reading.steps(again)

            await take_in_steps(service.owner, steps, chunks, report.add)
    except FractalityError as error:
        return await report.broken_off(error)
    if described and not query.dry_run:
        report.remarks += await _missing_content(service.files, described)
    return await report.finished(reading)


async def _missing_content(files: Attachments, hashes: Collection[str]) -> list[str]:
    """Return a warning if no known device has the content of an imported attachment."""
    described = []
    for each in hashes:
        with suppress(NotFoundError):  # a node of this type need not have a file
            described.append(hash_of(each))
    try:
        lacking = await files.lacking(described)
    except StoreError:  # the status tells why attachments cannot be used
        return []
    count = sum(not files.copies(each).holders for each in lacking)
    remark = Message(
        "import.attachments_missing",
        "Attachments whose content is missing: {count}. The import had only their"
        " names. An export to a .tar file or a folder has the content.",
        count=count,
    )
    return [remark] if count else []


def _plain_steps(
    call: Call, file_format: FormatReader, keep: KeepFile
) -> tuple[Callable[[Iterable[bytes]], Iterator[ImportStep]], set[str]]:
    """Return the step generator for a one-off import, which registers no source, and a
    set that collects its attachments' hashes. Call this in a thread.
    """
    from daemon.notes.imports.plain_import import PlainImport

    plain = PlainImport(
        call.service.wikilinks.linker,
        call.service.wall_ms,
        secrets.token_bytes(REQUEST_BYTES),
    )
    known = KnownNotes(is_source=False)

    def steps(chunks: Iterable[bytes]) -> Iterator[ImportStep]:
        return plain.steps(file_format.read_again(chunks, known, keep))

    return steps, plain.export.files


async def _chunks(
    call: Call, query: ImportQuery, report: _Report
) -> AsyncIterator[bytes]:
    if query.format == "markdown" and call.request.content_type == ZIP:
        notes = await read_zip(call.request, query)
        report.remarks += notes.all_remarks()
        report.unreadable = notes.unreadable
        return tar_chunks(notes)
    return call.request.content.iter_any()


def _is_parsed_by_client(call: Call, query: ImportQuery) -> bool:
    """Whether the client sends notes already parsed; see docs/reference/formats.md."""
    return query.format == "markdown" and call.request.content_type == NDJSON


def _steps_of_lines(
    reading: SourceReading, chunks: Iterable[bytes]
) -> Iterator[ImportStep]:
    from daemon.notes.imports import read_lines

    return reading.steps_of(read_lines.read(chunks))


class _Report(msgspec.Struct):
    """Streams the progress and the result of an import to the client."""

    answer: Answer
    applied: int = 0
    changed: int = 0
    failed: int = 0
    remarks: list[str] = []
    unreadable: dict[str, str] = {}
    """Why files of a ZIP file cannot be read, by their paths."""

    async def add(self, progress: ImportProgress) -> None:
        """Send the response lines for one step of the import."""
        self.applied += progress.applied
        self.changed += progress.changed
        self.failed += len(progress.refusals)
        for refusal in progress.refusals:
            reason = self.unreadable.get(refusal.item)
            problem = problem_of(PassedOverError(reason) if reason else refusal.error)
            await self.answer.add(encode_line(ItemProblem(refusal.item, problem)))
        for each in progress.effects:
            await self.answer.add(encode_line(EffectLine(each.item, each.effect)))
        line = ProgressLine(Count(self.applied, self.changed))
        await self.answer.add(encode_line(line))

    async def broken_off(self, error: FractalityError) -> web.StreamResponse:
        """End the response after an error in the imported file."""
        await self.answer.add(encode_line(ItemProblem("the rest", problem_of(error))))
        return await self.answer.end(
            Done(done=False, applied=self.applied, failed=self.failed + 1)
        )

    async def finished(self, reading: SourceReading | None) -> web.StreamResponse:
        """End the response after the whole input was imported."""
        if reading is not None and reading.other_table:
            name = reading.other_table
            self.remarks.append(
                Message(
                    "import.shared_ids",
                    "Its ids mean the same nodes as those of '{name}'.",
                    name=name,
                )
            )
        if reading is not None and reading.similar:
            self.remarks.append(
                Message(
                    "import.kept_apart",
                    "It resembles '{name}', and was imported as a source of its own. To"
                    " merge the two, undo this and give that name with --source.",
                    name=reading.similar[0],
                )
            )
        for remark in self.remarks:
            await self.answer.add(encode_line(RemarkLine(remark)))
        done = Done(done=True, applied=self.applied, failed=self.failed)
        if reading is not None:
            done = ImportDone(
                done=True,
                applied=self.applied,
                failed=self.failed,
                source=reading.source,
                effects=dict(reading.effects),
                unchanged=reading.unchanged,
                vanished=reading.vanished,
                unlinked=reading.unlinked,
            )
        return await self.answer.end(done)


def _reading(call: Call, query: ImportQuery) -> SourceReading | None:
    """Return the importer for the query's source; None for a one-off import without
    one.
    """
    if not query.file and not query.source:
        return None
    # It is slow to import, as the formats are.
    from daemon.formats.formats import FORMATS, NOTE_FORMATS
    from daemon.notes.imports.reading import ReadingOptions, SourceReading

    options = ReadingOptions(
        query.file,
        query.place,
        query.source,
        query.digest and query.digest + query.encoding + "+" * query.as_attachments,
        is_trial=query.dry_run,
        may_delete=query.force_deletions,
        is_part=query.partial,
        can_ask=query.ask,
        has_short_items=query.format not in (*FORMATS, *NOTE_FORMATS),
    )
    request = secrets.token_bytes(REQUEST_BYTES)
    return SourceReading(
        options, call.service.wikilinks.linker, call.service.wall_ms, request
    )


@route("GET /v1/export", "Export the whole graph as a file", {200: "application/*"})
async def get_export(call: Call, query: FormatQuery) -> web.StreamResponse:
    """Return the whole graph, as it is now; a header counts what is left out."""
    log = call.service.home / f"{DATABASE_NAME}-wal"

    def is_in_the_way() -> bool:
        is_log_large = log.exists() and log.stat().st_size >= _MAX_LOG_BYTES
        return is_log_large or call.service.exports.is_awaited

    service = call.service
    file_format = await asyncio.to_thread(_load_format, query.format)
    from daemon.notes.imports.exported_graph import (
        SnapshotToExport,  # needs the formats
    )

    response = web.StreamResponse(
        headers={
            "Content-Type": file_format.media_type,
            "Content-Disposition": "attachment;"
            f' filename="fractality{file_format.suffix}"',
        }
    )
    files = AttachmentsInThreads(service.files)
    async with service.exports.taken(call.request):
        with service.snapshot() as snapshot:
            graph = SnapshotToExport(snapshot, files.open)
            left_out = await asyncio.to_thread(
                graph.left_out, file_format.leaves_out, service.wall_ms()
            )
            counts: list[tuple[str, int]] = [*left_out.items()]
            if not service.is_shared and (spaces := await service.spaces.all()):
                counts.append(("spaces", len(spaces)))
            response.headers["Fractality-Left-Out"] = ", ".join(
                f"{kind}={count}" for kind, count in counts
            )
            chunks = gathered(file_format.write(graph), _SENT_BYTES)
            await send_chunks(call.request, response, chunks, is_in_the_way)
    await response.write_eof()
    return response
