"""Parses Evernote's export format as a stream, skipping damaged notes."""

import binascii
import hashlib
import html
import io
import re
from collections.abc import Iterable, Iterator
from typing import Final

import msgspec

from crdt.errors import InvalidError
from crdt.properties.days import read_time
from daemon.formats.chunks import as_utf8
from daemon.formats.markdown.notes import MAX_NOTE_BYTES
from daemon.formats.note_apps.conversion import NOTE_TOO_LARGE, Conversion, HeldText
from daemon.formats.records import RecordFailure
from daemon.formats.xml_parser import XmlParser
from fractality_client.messages import Message

MAX_RESOURCE_BYTES: Final = 256 * 1024 * 1024
"""Evernote allows 200 MB for a note."""
_MAX_DEPTH: Final = 64
_MAX_ELEMENTS: Final = 100_000
_ROOT: Final = "en-export"
_NOTE: Final = b"<note>"
_CONTROL: Final = bytes(set(range(32)) - {9, 10, 13})
"""Control characters, which Evernote writes although XML forbids them."""
_NOT_BASE64: Final = re.compile(r"[^A-Za-z0-9+/]+")
_TIME: Final = re.compile(r"(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z?")
_OF_RESOURCES: Final = (
    *("mime", "file-name", "width", "height", "duration", "timestamp", "attachment"),
    *("source-url", "reco-type", "application-data"),
)
"""The known fields of a resource. Only its name and type are used."""


class EnexNote(msgspec.Struct):
    """A `note` element."""

    fields: dict[str, str] = {}
    """The texts of `title`, `created` and so on, and of its attributes."""
    tags: list[str] = []
    tasks: list[dict[str, str]] = []
    files: dict[str, str] = {}
    """The paths of its attachments, by the MD5 hashes that its text names."""
    content: HeldText | None = None


def evernote_time(text: str) -> int:
    """Return a time such as `20240131T101500Z` or ISO's in milliseconds; else 0."""
    return read_time(_TIME.sub(r"\1-\2-\3T\4:\5:\6Z", text.strip())) or 0


def read_enex(
    chunks: Iterable[bytes], conversion: Conversion
) -> Iterator[EnexNote | RecordFailure]:
    """Yield the notes, and store their attachments."""
    found: list[EnexNote] = []
    parser: _Parser | None = _Parser(found, conversion)
    line = start = 1
    for part in _parts(chunks):
        if part.startswith(_NOTE):
            start = line
            if parser is None:
                parser = _Parser(found, conversion)
                parser.parse(f"<{_ROOT}>".encode())
        line += part.count(b"\n")
        try:
            if parser is not None:
                parser.parse(part) if part else parser.close()
        except InvalidError as error:
            title = parser and parser.title
            place = f"line {start}" + (f" ({title[:80]})" if title else "")
            yield RecordFailure(place, error.detail)
            parser = None
        yield from found
        found.clear()


def _parts(chunks: Iterable[bytes]) -> Iterator[bytes]:
    """Yield the bytes so that each `<note>` begins a part, and then an empty part."""
    rest, is_first = b"", True
    for chunk in as_utf8(chunks):
        data = rest + chunk.translate(None, _CONTROL)
        if is_first:
            data = data.removeprefix(b"\xef\xbb\xbf").lstrip()
            is_first = not data
        cut = data.rfind(b"<", max(0, len(data) - len(_NOTE) + 1))
        data, rest = (data, b"") if cut < 0 else (data[:cut], data[cut:])
        yield from filter(None, re.split(b"(?=%b)" % _NOTE, data))
    yield from filter(None, (rest,))
    yield b""


class _Parser(XmlParser):
    def __init__(self, found: list[EnexNote], conversion: Conversion) -> None:
        super().__init__("utf-8", _MAX_DEPTH, None)
        self._expat.SkippedEntityHandler = self._entity
        self._found, self._conversion = found, conversion
        self._note = EnexNote()
        self._path: list[str] = []
        self._fields: dict[str, str] = {}
        """The fields of the resource or task that is being read."""
        self._text, self._data, self._rest = io.StringIO(), io.BytesIO(), ""
        self._characters_left, self._elements_left = MAX_NOTE_BYTES, _MAX_ELEMENTS

    @property
    def title(self) -> str:
        return self._note.fields.get("title", "")

    def _refuse_document_type(self, *declared: object) -> None:
        """Accept the name of Evernote's DTD, which is never loaded, but no subset."""
        if declared[-1]:
            super()._refuse_document_type()

    def _entity(self, name: str, _is_parameter: bool) -> None:  # noqa: FBT001 - by expat
        self._characters(html.unescape(f"&{name};"))

    def _start(self, name: str, attributes: dict[str, str]) -> None:
        if not self._path and name != _ROOT:
            detail = Message("import.not_enex", "it is not an export of Evernote")
            raise self._fault(detail)
        self._path.append(name)
        self._elements_left -= 1
        if self._elements_left < 0:
            raise self._too_large()
        if self._path[1:] == ["note"]:
            self._characters_left, self._elements_left = MAX_NOTE_BYTES, _MAX_ELEMENTS
        elif self._path[2:3] == ["content"] and len(self._path) > 3:
            # Some tools write the text as elements, not as CDATA.
            pairs = (f' {n}="{html.escape(v)}"' for n, v in attributes.items())
            self._write(f"<{name}{''.join(pairs)}>")
            return
        self._text = io.StringIO()

    def _characters(self, text: str) -> None:
        if self._path[2:] == ["resource", "data"]:
            digits = self._rest + _NOT_BASE64.sub("", text)
            whole = len(digits) - len(digits) % 4
            self._data.write(binascii.a2b_base64(digits[:whole]))
            self._rest = digits[whole:]
            if self._data.tell() > MAX_RESOURCE_BYTES:
                raise self._too_large()
        elif self._path[2:3] == ["content"] and len(self._path) > 3:
            self._write(html.escape(text))
        elif self._path[-1] not in ("recognition", "alternate-data"):
            self._write(text)

    def _write(self, text: str) -> None:
        self._characters_left -= self._text.write(text)
        if self._characters_left < 0:
            raise self._too_large()

    def _end(self, name: str) -> None:
        place, note = self._path[1:], self._note
        self._path.pop()
        if place[1:2] == ["content"] and len(place) > 2:
            self._write("" if name == "br" else f"</{name}>")
            return
        text, self._text = self._text.getvalue().strip(), io.StringIO()
        match place:
            case ["note"]:
                note.content = note.content or self._conversion.hold(b"")
                self._found.append(note)
                self._note = EnexNote()
            case ["note", "content"]:
                note.content = self._conversion.hold(text.encode())
            case ["note", "tag"]:
                note.tags.append(text)
            case ["note", "task"]:
                note.tasks.append(self._fields)
                self._fields = {}
            case ["note", "resource"]:
                self._store_resource()
            case ["note", "task", "reminder", "reminderDate"] if name in self._fields:
                self._fields[name] += f" {text}"
            case ["note", "resource", "recognition" | "alternate-data"]:
                self._conversion.unconverted.add(f"<{name}>")
            case ["note", "task" | "resource", *_]:
                self._fields.setdefault(name, text)
            case ["note", *_] if text:
                note.fields[name] = text
            case [_]:
                self._conversion.unconverted.add(f"<{name}>")
            case _:
                pass

    def _store_resource(self) -> None:
        if len(self._rest) > 1:
            self._data.write(binascii.a2b_base64(self._rest + "=="))
        content, fields = self._data.getvalue(), self._fields
        self._data, self._rest, self._fields = io.BytesIO(), "", {}
        self._conversion.unconverted.add_fields(fields, _OF_RESOURCES)
        if content:
            digest = hashlib.md5(content, usedforsecurity=False).hexdigest()
            self._note.files[digest] = self._conversion.store_embedded(
                fields.get("file-name", ""), fields.get("mime", ""), content
            )

    def _too_large(self) -> InvalidError:
        return self._fault(NOTE_TOO_LARGE)
