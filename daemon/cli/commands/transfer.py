"""Commands that import and export whole graphs."""

import contextlib
import glob
import hashlib
import json
import os
import re
import sys
import tempfile
from collections.abc import Iterable, Iterator, Mapping
from functools import partial
from http import HTTPStatus
from pathlib import Path
from typing import IO, Final

import click
import msgspec

from crdt.errors import ConflictError
from daemon.cli.asking import confirm, with_source
from daemon.cli.exits import Exit
from daemon.cli.import_report import ImportReport, print_failures
from daemon.cli.importable import Importable, open_importable
from daemon.cli.model_hint import hint_at_model
from daemon.cli.output import hint, print_json
from daemon.cli.progress import ProgressBar, counted, progress
from daemon.cli.session import Session, pass_session
from daemon.cli.text import many, safe_line, size
from daemon.client import AnswerError, ApiAnswer, Client, ProblemError
from daemon.formats.chunks import gathered
from daemon.formats.note_apps.advice import unread_kinds
from daemon.notes.imports.packing.folder import Notes, missing_in, unpack
from fractality_client import platform
from fractality_client.spaces import spaces_of_home

type _Query = dict[str, str | bool]
_CHUNK_BYTES: Final = 64 * 1024
_SENT_BYTES: Final = 128 * 1024
_UNFINISHED: Final = ".unfinished"
"""Suffix of files that are being written."""
_FORMATS: Final = {".jsonl": "jsonl", ".graphml": "graphml", ".tar": "markdown"}
_CONTENT_TYPES: Final = {
    "jsonl": "application/x-ndjson",
    "graphml": "application/xml",
    "opml": "application/xml",
    "freemind": "application/xml",
    "json": "application/json",
    "canvas": "application/json",
    "csv": "text/csv",
    "enex": "application/xml",
    "jex": "application/x-tar",
    "xmind": "application/octet-stream",
    "markdown": "application/x-tar",
}
_HOW_TO_DELETE: Final = (
    "They were kept here. If they were deleted on purpose, use --force-deletions."
)
_NOT_WRITTEN: Final = {
    "left_out": "Not written, because a symbolic link is in the way:",
    "missing": "Not exported, because no reachable device has a complete copy:",
}
_LEFT_OUT: Final = {
    "texts": "text",
    "attachments": "attachment",
    "energy": "energy value",
    "origins": "file origin",
    "pins": "pin",
    "daily_template": "daily template",
    "trash": "deleted node",
    "history": "history record",
    "region_names": "region name",
    "circles": "circle",
    "spaces": "shared space",
}
_FORMAT_HELP: Final = "a .jsonl, .graphml or .tar file, or a folder for Markdown notes"


def _format_of(path: Path) -> str:
    """Return the format for the suffix of a file name, or raise a usage error."""
    try:
        return _FORMATS[path.suffix.lower()]
    except KeyError:
        text = f"{safe_line(path)} has an unknown format. Use {_FORMAT_HELP}."
        raise click.BadParameter(text) from None


@click.command("import", short_help="Import a file or a folder of notes.")
@click.argument("path", type=click.Path(exists=True, path_type=Path))
@click.option(
    "--source",
    metavar="NAME",
    help="Import into the source with this name, which may be a new one.",
)
@click.option(
    "--dry-run", is_flag=True, help="Show what would happen, without changing anything."
)
@click.option(
    "--force-deletions",
    is_flag=True,
    help="Move items that are missing from the source to the trash, even if most are"
    " missing.",
)
@click.option(
    "--encoding",
    metavar="NAME",
    default="",
    help="Encoding of a table, or of the file names in a .zip file, such as cp1250.",
)
@click.option(
    "--as-attachments",
    is_flag=True,
    help="Keep all files but .md notes as attachments, even if there is no note.",
)
@pass_session
def import_file(
    session: Session,
    path: Path,
    *,
    source: str | None,
    dry_run: bool,
    force_deletions: bool,
    encoding: str = "",
    as_attachments: bool = False,
) -> None:
    """Import PATH: a folder of notes with their attachments, or a file.

    A file can be a note (.md, .html), a .zip or .tar archive of notes, an export of
    Evernote (.enex), Joplin (.jex) or Google Keep (Takeout), a graph (.jsonl, .json,
    .graphml), a table of nodes or edges (.csv), or a mind map (.opml, .mm, .xmind,
    .canvas). It may be compressed: .gz, .bz2 or .xz.

    Importing it again applies only what changed in the source, and keeps your own
    edits. If some items cannot be imported, they are listed, the others are imported,
    and the exit status is 1.
    """
    options: _Query = {
        "file": path.absolute().name,
        "place": str(path.absolute()),
        "dry_run": dry_run,
        "force_deletions": force_deletions,
        "encoding": encoding,
        "as_attachments": as_attachments,
        "ask": sys.stdin.isatty() and not session.as_json,
    }
    query: _Query = {name: value for name, value in options.items() if value}
    send = partial(_import, session, path, query)
    report, notes = with_source(send, source, may_ask=not session.as_json)
    question = None if dry_run else report.question
    if question and sys.stdin.isatty() and not session.as_json:
        report.print(notes)
        if confirm(f"{question} Move them to the trash?"):
            given = open_importable(path, encoding)
            report = _send(session, given, {**query, "force_deletions": True})
            notes = given.notes
            question = None
    if not session.as_json:
        report.print(notes, is_trial=dry_run)
        if sys.stderr.isatty():
            hint_at_model(session)
    if question:
        click.echo(f"{question} {_HOW_TO_DELETE}", err=True)
    if question or report.failed:
        click.get_current_context().exit(Exit.FAILED)


def _import(
    session: Session, path: Path, query: _Query, source: str | None
) -> tuple[ImportReport, Notes | None]:
    """Import a file or folder. Adds the parameters for a follow-up request
    to `query`.
    """
    encoding = str(query.get("encoding", ""))
    given = open_importable(path, encoding)
    query |= {"format": given.file_format} | ({"source": source} if source else {})
    is_read_here = path.is_dir() and "dry_run" not in query
    report = _send_parsed(session, given, query) if is_read_here else None
    if report is None:
        query["digest"] = _digest(given)
        given = open_importable(path, encoding) if given.notes is None else given
        report = _send(session, given, query)
    return report, given.notes


def _send(
    session: Session, given: Importable, query: Mapping[str, str | bool]
) -> ImportReport:
    """Upload a file or folder to the daemon; return the import's report."""
    with progress("Importing", given.total_bytes) as bar:
        kind = _CONTENT_TYPES[given.file_format]
        return _sent(session, counted(given.chunks, bar), kind, query, bar)


def _send_parsed(
    session: Session, given: Importable, query: Mapping[str, str | bool]
) -> ImportReport | None:
    """Parse a vault in this process and upload the result. Return None if it is not
    plain Markdown, or was imported before.
    """
    from daemon.cli.reading_notes import is_plain_vault, read_notes

    if given.notes is None or not is_plain_vault(given.notes):
        return None
    try:
        with progress("Importing", given.total_bytes) as bar:
            lines = read_notes(given.notes, session.client(), bar.add_bytes)
            report = _sent(session, lines, _CONTENT_TYPES["jsonl"], query, bar)
    except ProblemError as error:
        if error.status != HTTPStatus.CONFLICT or "sources" in error.document:
            raise
        return None
    report.remarks += unread_kinds([file.as_posix() for file in given.notes.files])
    return report


def _sent(
    session: Session,
    chunks: Iterable[bytes],
    content_type: str,
    query: Mapping[str, str | bool],
    bar: ProgressBar,
) -> ImportReport:
    report = ImportReport()
    # Each chunk costs both sides some time, and a small note has three.
    gathering = gathered(chunks, _SENT_BYTES)
    with session.client().upload(
        "/v1/import", gathering, content_type=content_type, query=query
    ) as answer:
        for line in answer.lines():
            said = json.loads(line)
            if "sources" in said.get("problem", ()):
                raise ProblemError(said["problem"])
            report.add_line(said)
            bar.set_items(report.applied)
            if session.as_json:
                click.echo(line)
    if not report.is_told:
        raise AnswerError(
            f"The import stopped after {many(report.applied, 'item')}, which are"
            " saved. You can import again: nothing is added twice."
        )
    return report


def _digest(given: Importable) -> str:
    """Return a hash of the content to import, without timestamps.

    This consumes a file's chunks, so a file must be reopened; a folder need not be.
    """
    if given.notes is not None:
        return given.notes.digest()
    digest = hashlib.sha256()
    for chunk in given.chunks:
        digest.update(chunk)
    return digest.hexdigest()


@click.command(short_help="Export the whole graph, unencrypted.")
@click.argument("path", metavar="PATH")
@click.option("--force", is_flag=True, help="Replace existing files.")
@pass_session
def export(session: Session, path: str, *, force: bool) -> None:
    """Export the whole graph to PATH. The result is not encrypted.

    The extension of PATH selects the format: .tar (Markdown notes with attachments,
    pins and origins), .jsonl (no attachments) or .graphml (only nodes and edges). If
    PATH is a folder or ends in /, it gets the same files as the .tar archive. No format
    includes the trash, the history or circles; the command reports what it omits.
    """
    target = Path(path)
    client = session.client()
    if path.endswith(("/", os.sep)) or target.is_dir():
        _export_folder(session, client, target, force=force)
        return
    query = {"format": _format_of(target)}
    refuse_existing(target, force=force)
    with client.stream("/v1/export", query) as answer:
        written = save_answer(answer, target, "Exporting")
    left_out = _left_out(answer)
    missing = missing_in(target) if query["format"] == "markdown" else []
    if session.as_json:
        more = {"omitted": left_out, "missing": missing}
        saved = {"path": str(target), "bytes": written}
        print_json(saved | {name: each for name, each in more.items() if each})
    else:
        print_saved(session, target, written, "Exported to")
        _print_left_out(session, left_out)
        if missing:
            click.echo(_NOT_WRITTEN["missing"], err=True)
            print_failures(missing, len(missing))
    if missing:
        click.get_current_context().exit(Exit.FAILED)


def _left_out(answer: ApiAnswer) -> dict[str, int]:
    """Return the counts, by kind, of the graph's items that an export omitted."""
    pairs = re.findall(r"(\w+)=(\d+)", answer.header("Fractality-Left-Out"))
    return {kind: int(count) for kind, count in pairs}


def _print_left_out(session: Session, counts: Mapping[str, int]) -> None:
    if counts:
        parts = (many(n, _LEFT_OUT.get(kind, kind)) for kind, n in counts.items())
        click.echo(f"Omitted: {', '.join(parts)}.", err=True)
    if "spaces" in counts:
        names = (e.name for e in spaces_of_home(session.home) if not e.personal)
        hint(f"To export a shared space, add --space: {safe_line(', '.join(names))}.")
    if "attachments" in counts:
        hint("To keep the attachments, export to a .tar file or a folder.")


def _export_folder(
    session: Session, client: Client, folder: Path, *, force: bool
) -> None:
    if not force and folder.is_dir() and any(folder.iterdir()):
        text = (
            f"{folder} is not empty, so nothing was written. To write there anyway, use"
            " --force."
        )
        raise ConflictError(text)
    folder.mkdir(parents=True, exist_ok=True)
    with (
        client.stream("/v1/export", {"format": "markdown"}) as answer,
        progress("Exporting", answer.size) as bar,
    ):
        outcome = unpack(_CountedAnswer(answer, bar), folder)
    failures = {"left_out": outcome.left_out, "missing": outcome.missing}
    failures = {kind: names for kind, names in failures.items() if names}
    if session.as_json:
        omitted = {"omitted": left_out} if (left_out := _left_out(answer)) else {}
        print_json(
            {"path": str(folder), "files": outcome.written, **failures, **omitted}
        )
    else:
        others = f" and {many(outcome.others, 'other file')}" if outcome.others else ""
        notes = many(outcome.written, "note")
        click.echo(f"Exported {notes}{others} to {safe_line(folder)}.")
        _print_left_out(session, _left_out(answer))
        for kind, names in failures.items():
            click.echo(_NOT_WRITTEN[kind], err=True)
            print_failures(names, len(names))
    if failures:
        click.get_current_context().exit(Exit.FAILED)


class _CountedAnswer(msgspec.Struct, frozen=True):
    """An HTTP response that reports each read to a progress bar."""

    answer: ApiAnswer
    bar: ProgressBar

    def read(self, count: int, /) -> bytes:
        content = self.answer.read(count)
        self.bar.add_bytes(len(content))
        return content


def refuse_existing(target: Path, *, force: bool) -> None:
    """Raise a conflict if `target` would be replaced without `force`."""
    if target.exists() and not force:
        text = (
            f"{target} already exists, so nothing was written. To replace it, use"
            " --force."
        )
        raise ConflictError(text)


def save_answer(answer: ApiAnswer, target: Path, title: str) -> int:
    """Write an answer to `target`, and return the number of bytes.

    The file appears only when it is complete and on the disk. Only its owner can read
    it.
    """
    written = 0
    with _new_file(target) as file, progress(title, answer.size) as bar:
        while chunk := answer.read(_CHUNK_BYTES):
            written += file.write(chunk)
            bar.add_bytes(len(chunk))
    return written


@contextlib.contextmanager
def _new_file(target: Path) -> Iterator[IO[bytes]]:
    """Open a temporary file that replaces `target` at the end; remove it on errors."""
    _remove_abandoned(target)
    handle, name = tempfile.mkstemp(_UNFINISHED, f".{target.name}.", target.parent)
    os.close(handle)
    try:
        with open(name, "r+b", opener=platform.open_file) as file:
            with contextlib.suppress(OSError):  # not every disk has rights and locks
                platform.lock(file.fileno())
                platform.make_private(Path(name))
            yield file
            file.flush()
            platform.flush(file.fileno())
            platform.patiently(lambda: os.replace(name, target))
            # Some network drives do not support this.
            with contextlib.suppress(OSError):
                platform.flush_path(target.parent)
    except BaseException:
        Path(name).unlink(missing_ok=True)
        raise


def _remove_abandoned(target: Path) -> None:
    """Remove the temporary files for `target` of commands that were killed."""
    pattern = f".{glob.escape(target.name)}.*{_UNFINISHED}"
    for path in target.parent.glob(pattern):
        # A file that cannot be locked belongs to a command that still writes it.
        with (
            contextlib.suppress(OSError),
            open(path, "rb", opener=platform.open_file) as file,
        ):
            platform.lock(file.fileno())
            path.unlink()


def print_saved(session: Session, target: Path, written: int, verb: str) -> None:
    """Print the path and size of a saved download."""
    if session.as_json:
        print_json({"path": str(target), "bytes": written})
        return
    click.echo(f"{verb} {safe_line(target)} ({size(written)}).")
