"""Converts Google Keep's Takeout, which has a JSON file and an HTML file per note."""

import posixpath
from collections.abc import Iterator
from typing import Final

import msgspec

from crdt.graph.schema import MAX_TIME_MS
from daemon.interchange.chunks import as_utf8
from daemon.interchange.escaping import escaped_lines, link_text
from daemon.interchange.note_apps.conversion import (
    ATTACHMENTS,
    NOTE_TOO_LARGE,
    Conversion,
    WaitingFile,
    damaged_note,
)
from daemon.interchange.note_apps.converted_notes import (
    ConvertedNote,
    name_notes,
    task_line,
)
from daemon.interchange.records import RecordFailure
from daemon.interchange.tar import ArchivedFile

MAX_KEEP_BYTES: Final = 4 * 1024 * 1024
"""Keep allows 20,000 characters, or 1,000 items, for a note."""
_TITLE_CHARACTERS: Final = 80


class _Entry(msgspec.Struct, rename="camel"):
    """An item of any of the lists in a note."""

    text: str | None = None
    is_checked: bool = False
    name: str = ""
    file_path: str = ""
    url: str = ""
    title: str | None = None
    email: str = ""


class KeepNote(msgspec.Struct, rename="camel"):
    """The JSON file of a note."""

    is_trashed: bool
    title: str | None = None
    text_content: str | None = None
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


def keep_note(content: bytes) -> KeepNote | None:
    """Return the note in a JSON file; None if it is not one of Keep."""
    if len(content) > MAX_KEEP_BYTES:
        return None
    text = b"".join(as_utf8((content,))).decode("utf-8-sig", "replace")
    if 'TimestampUsec"' not in text:
        return None
    try:
        return msgspec.json.decode(text, type=KeepNote, strict=False)
    except (msgspec.MsgspecError, RecursionError):
        return None


def convert_keep(conversion: Conversion) -> Iterator[ArchivedFile | RecordFailure]:
    """Yield the notes among the held files; drop the other copies of them.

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
            text = _text(raw)
            note.title = note.title or _first_line(raw)
            embedded = map(note.embedding, files.take(file, raw))
            yield note.file("\n\n".join(filter(None, (text, *embedded))))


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
    """Return milliseconds, or 0: an odd time does not cost the note."""
    digits = str(microseconds)[:20]
    time_ms = int(digits) // 1000 if digits.isdecimal() else 0
    return time_ms if time_ms <= MAX_TIME_MS else 0


def _text(raw: KeepNote) -> str:
    text = (raw.text_content or "").strip("\r\n")
    tasks = (
        task_line(e.text or "", is_done=e.is_checked) for e in raw.list_content or ()
    )
    links = (
        f"[{link_text(each.title or each.url)}](<{each.url}>)"
        for each in raw.annotations or ()
        if each.url not in text
    )
    written = escaped_lines(text, has_hashtags=True)
    return "\n\n".join(filter(None, (written, "\n".join(tasks), *links)))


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
