"""Converts Google Keep's Takeout, which has a JSON file and an HTML file per note."""

import posixpath
import re
from collections.abc import Iterator
from contextlib import suppress
from typing import Any, Final

import msgspec

from crdt.errors import InvalidError
from crdt.graph.schema import MAX_TIME_MS
from crdt.properties.days import read_time
from daemon.formats.chunks import as_utf8
from daemon.formats.escaping import escaped, escaped_lines, link_text
from daemon.formats.note_apps.conversion import (
    ATTACHMENTS,
    NOTE_TOO_LARGE,
    Conversion,
    WaitingFile,
    damaged_note,
)
from daemon.formats.note_apps.converted_notes import (
    ConvertedNote,
    name_notes,
    task_line,
)
from daemon.formats.records import RecordFailure
from daemon.formats.tar import ArchivedFile

MAX_KEEP_BYTES: Final = 4 * 1024 * 1024
"""Keep allows 20,000 characters, or 1,000 items, for a note."""
_TITLE_CHARACTERS: Final = 80
_FORMATTING: Final = re.compile(
    r"<(?:h[1-6]|[abius]|strong|em|[ou]l)[\s>]|font-weight:\s*(?:bold|[6-9]00)"
    r"|font-style:\s*italic|text-decoration:[^;]{0,40}(?:underline|line-through)"
)
_TIMES: Final = ("createdTimestampUsec", "userEditedTimestampUsec")
_NO_NUMBER: Final = re.compile(r'(TimestampUsec"\s*+:\s*+)(NaN|-?Infinity)')
"""NaN or infinite timestamps, which Python writes although JSON forbids them."""
_SMALLEST_MS: Final = 10**11
"""A time in 1973. A smaller timestamp was not given in microseconds."""


class _Entry(msgspec.Struct, rename="camel"):
    """An item of any of the lists in a note."""

    text: str | None = None
    text_html: str | None = None
    is_checked: bool = False
    name: str = ""
    file_path: str = ""
    url: str = ""
    title: str | None = None
    description: str | None = None
    email: str = ""


class KeepNote(msgspec.Struct, rename="camel"):
    """The JSON file of a note."""

    is_trashed: bool
    title: str | None = None
    text_content: str | None = None
    text_content_html: str | None = None
    list_content: list[_Entry] | None = None
    labels: list[_Entry] | None = None
    attachments: list[_Entry] | None = None
    annotations: list[_Entry] | None = None
    sharees: list[_Entry] | None = None
    color: str | None = None
    is_pinned: bool = False
    is_archived: bool = False
    created_timestamp_usec: object = None
    user_edited_timestamp_usec: object = None


_OF_ENTRIES: Final = (
    *_Entry.__struct_encode_fields__,
    "mimetype",
    "source",
    "isOwner",
    "type",
)


def _decoded(content: bytes) -> str:
    text = b"".join(as_utf8((content,))).decode("utf-8-sig", "replace")
    return _NO_NUMBER.sub(r'\1"\2"', text)


def keep_note(content: bytes) -> KeepNote | None:
    """Return the note in a JSON file; None if it is not one of Keep."""
    if len(content) > MAX_KEEP_BYTES:
        return None
    text = _decoded(content)
    if 'TimestampUsec"' not in text:
        return None
    try:
        return msgspec.json.decode(text, type=KeepNote, strict=False)
    except msgspec.MsgspecError, RecursionError:
        return None


def convert_keep(conversion: Conversion) -> Iterator[ArchivedFile | RecordFailure]:
    """Convert the buffered Google Keep notes to Markdown; drop their HTML copies.

    The folders of a Takeout have names in the user's language, and are not kept.
    """
    found = [
        (file, _described(raw))
        for path, file in sorted(conversion.held.items())
        if path.lower().endswith(".json") and (raw := keep_note(file.content.read()))
    ]
    folders = {posixpath.dirname(file.path) for file, _ in found}
    for file, _ in found:
        del conversion.held[file.path]
    for path in [e for e in conversion.held if posixpath.dirname(e) in folders]:
        stem, suffix = posixpath.splitext(path)
        if suffix == ".json":
            is_large = len(conversion.held[path].content.read()) > MAX_KEEP_BYTES
            yield (
                RecordFailure(path, NOTE_TOO_LARGE) if is_large else damaged_note(path)
            )
        elif suffix != ".html" and posixpath.basename(stem) != "Labels":
            continue
        del conversion.held[path]
    name_notes([note for _, note in found if not note.fields["trashed"]])
    files = _Files(conversion)
    for file, note in sorted(found, key=lambda each: each[1].fields["trashed"]):
        raw = keep_note(file.content.read())
        if raw is not None and raw.is_trashed:
            conversion.omitted["trash"] += 1
            files.drop(file, raw)
        elif raw is not None:
            _count_fields(file, conversion)
            text = _text(raw, note, conversion)
            note.title = note.title or _first_line(raw)
            embedded = map(note.embedding, files.take(file, raw))
            body = "\n\n".join(filter(None, (text, *embedded)))
            yield note.file(body, 0 if note.created_ms else file.modified_ms)


def _count_fields(file: WaitingFile, conversion: Conversion) -> None:
    """Record a note's unknown fields and unreadable times as unconverted."""
    unconverted = conversion.unconverted
    try:
        fields: dict[str, Any] = msgspec.json.decode(_decoded(file.content.read()))
    except msgspec.MsgspecError, RecursionError:  # such as a number out of range
        unconverted.add(posixpath.basename(file.path))
        return
    unconverted.add_fields(fields, KeepNote.__struct_encode_fields__)
    for name in _TIMES:
        is_set = fields.get(name) not in (None, 0, "0", "")
        unconverted.add(name, is_set and not _time(fields[name]))
    for name in ("listContent", "labels", "attachments", "annotations", "sharees"):
        for entry in fields.get(name) or ():
            unconverted.add_fields(entry, _OF_ENTRIES)
            if name == "annotations" and not entry.get("url"):
                unconverted.add(name)


def _described(raw: KeepNote) -> ConvertedNote:
    updated = _time(raw.user_edited_timestamp_usec)
    fields = {
        "trashed": raw.is_trashed,
        "archived": raw.is_archived,
        "pinned": raw.is_pinned,
        "color": raw.color != "DEFAULT" and (raw.color or "").lower(),
        "shared-with": [each.email for each in raw.sharees or () if each.email],
    }
    created = _time(raw.created_timestamp_usec) or updated
    tags = [each.name for each in raw.labels or ()]
    title = " ".join((raw.title or "").split())
    return ConvertedNote(title, created, updated, tags, fields)


def _time(microseconds: object) -> int:
    """Convert a timestamp to milliseconds; 0 if invalid, so the note is not lost."""
    text = str(microseconds)[:40]
    try:
        number = int(float(text))
    except ValueError, OverflowError:
        return read_time(text) or 0
    # Other tools write these files, too: with milliseconds, or with seconds.
    times = (number // 1000, number, number * 1000)
    return next((each for each in times if _SMALLEST_MS <= each <= MAX_TIME_MS), 0)


def _text(raw: KeepNote, note: ConvertedNote, conversion: Conversion) -> str:
    def formatted(plain: str | None, html: str | None) -> str:
        """Return `html` as Markdown if it only adds formatting to `plain`, or if
        `plain` is empty; else an empty string.
        """
        if not html or (plain and not _FORMATTING.search(html)):
            return ""
        from daemon.formats.note_apps.html_text import markdown_of, parse_html

        with suppress(InvalidError):
            page = parse_html(html)
            if not plain or "".join(page.text.split()) == "".join(plain.split()):
                for each in page.select("p"):  # a line, not a paragraph
                    each.tag = "div"
                return markdown_of(page, note, conversion, lambda _: None).strip()
        conversion.unconverted.add("textContentHtml")
        return ""

    def task(item: _Entry) -> str:
        if words := " ".join(formatted(item.text, item.text_html).split()):
            return task_line("", is_done=item.is_checked) + words
        return task_line(item.text or "", is_done=item.is_checked)

    text = (raw.text_content or "").strip("\r\n")
    tasks = "\n".join(map(task, raw.list_content or ()))
    links = (_preview(each) for each in raw.annotations or () if each.url not in text)
    written = formatted(text, raw.text_content_html)
    written = written or escaped_lines(text, has_hashtags=True)
    return "\n\n".join(filter(None, (written, tasks, *links)))


def _preview(link: _Entry) -> str:
    """Return the link of a web page's preview, with its description."""
    words = escaped(" ".join((link.description or "").split()), starts_line=False)
    return f"[{link_text(link.title or link.url)}](<{link.url}>) {words}".rstrip()


def _first_line(raw: KeepNote) -> str:
    texts = (raw.text_content, *(each.text for each in raw.list_content or ()))
    text = next((each.strip() for each in texts if each and each.strip()), "")
    return text.partition("\n")[0][:_TITLE_CHARACTERS]


class _Files:
    """Finds attachments without their suffixes: a note says `.jpeg` for `.jpg`."""

    def __init__(self, conversion: Conversion) -> None:
        self._conversion = conversion
        self._waiting = {posixpath.splitext(path)[0]: path for path in conversion.files}
        self._taken: dict[str, str] = {}

    def take(self, file: WaitingFile, raw: KeepNote) -> Iterator[str]:
        for stem in self._stems(file, raw):
            if path := self._waiting.pop(stem, None):
                to = f"{ATTACHMENTS}/{posixpath.basename(path)}"
                self._taken[stem] = self._conversion.move(path, to)
            if stem in self._taken:
                yield self._taken[stem]
            else:
                self._conversion.omitted["files"] += 1

    def drop(self, file: WaitingFile, raw: KeepNote) -> None:
        for stem in self._stems(file, raw):
            self._conversion.files.pop(self._waiting.pop(stem, ""), None)

    def _stems(self, file: WaitingFile, raw: KeepNote) -> Iterator[str]:
        for each in raw.attachments or ():
            path = posixpath.join(posixpath.dirname(file.path), each.file_path)
            yield posixpath.splitext(path)[0]
