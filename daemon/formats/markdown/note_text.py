"""Splits a note file into front matter and body, and joins them again.

Rule: `NoteForm.file_of` gives the file back, byte for byte, unless the body had to be
shortened.
"""

import copy
import re
from typing import Any, Final

import msgspec

from crdt.errors import InvalidError
from crdt.graph.origin import Origin
from crdt.ids import MAX_BODY_BYTES
from crdt.properties import front_matter
from daemon.formats.labels import clipped
from daemon.formats.markdown.parse_cache import ParseCache
from fractality_client.messages import Message, message_of

MAX_FRONT_MATTER: Final = 2 * 1024 * 1024
"""Most characters that are read: room for the edges of an exported note."""
_MARK: Final = "\ufeff"
_LINE_ENDS: Final = {"crlf": "\r\n", "cr": "\r"}
_DATA_URL: Final = re.compile(
    r"(data:[\w.+/-]{1,99}(?:;[\w.+=-]{1,99})*,)[\w+/=%-]{64,}+", re.ASCII
)
"""A file inside the text, for example a picture."""
_FIELDS: Final = ParseCache[dict[str, Any]](
    100_000, lambda fields: 100 + len(repr(fields))
)
"""Parsed front matter by its text, which most edits of a note leave as it was."""


class NoteForm(msgspec.Struct, frozen=True):
    """A note file's framing: its front matter, byte order mark and line ends."""

    front: str = ""
    """The front matter, letter for letter, with its lines of `---`."""
    has_mark: bool = False
    """Whether the file begins with a byte order mark."""
    line_end: str = "\n"
    """The file's line end; the front matter and body here use line feeds."""
    has_front_in_body: bool = False
    """Whether the body begins with a front matter that could not become metadata."""

    @property
    def words(self) -> str:
        """The byte order mark and the line end, as `Origin.form` names them."""
        ends = (word for word, end in _LINE_ENDS.items() if end == self.line_end)
        return " ".join([*["bom"] * self.has_mark, *ends])

    def file_of(self, body: str) -> bytes:
        """Return the file with another body, and all else as it was."""
        # A file may end with the last `---` of its front matter.
        is_open = body and self.front and not self.front.endswith("\n")
        text = (self.front + ("\n" if is_open else "") + body).replace(
            "\n", self.line_end
        )
        return (_MARK * self.has_mark + text).encode()


class NoteText(msgspec.Struct, frozen=True):
    """A note file, split into its form, front matter fields and body."""

    fields: dict[str, Any]
    """The front matter's fields; if it is invalid, those that could still be read."""
    body: str
    form: NoteForm
    fault: str | None = None
    """Why the front matter cannot be metadata; then it is part of the body."""

    @property
    def front(self) -> str:
        """The front matter as it is written, also if it is part of the body."""
        return self.form.front or self.body[: len(self.body) - len(self.shown)]

    @property
    def shown(self) -> str:
        """The text that an editor shows: the body without any front matter."""
        return self.body if self.fault is None else front_matter.split(self.body)[1]

    def with_fault(self, fault: str) -> NoteText:
        """Return a copy that keeps the front matter in the body, because of `fault`."""
        form = msgspec.structs.replace(self.form, front="")
        return NoteText(self.fields, self.form.front + self.body, form, fault)


def fields_in(front: str) -> dict[str, Any]:
    """Return the fields of an unfenced front matter, or raise `InvalidError`."""
    return copy.deepcopy(_FIELDS.get(front, None, lambda: front_matter.decode(front)))


def part(content: bytes, known: NoteText | None = None) -> NoteText:
    """Split a note file into its parts; raise `InvalidError` if it is not UTF-8.

    If the file has the front matter of `known`, that is not parsed again.
    """
    try:
        text = content.decode()
    except UnicodeDecodeError:
        raise InvalidError(
            "text", Message("note.not_utf8", "it is not UTF-8")
        ) from None
    has_mark = text.startswith(_MARK)
    text = text.removeprefix(_MARK)
    line_end = "\n"
    if "\r" in text and text.count("\r") == text.count("\n") == text.count("\r\n"):
        line_end, text = "\r\n", text.replace("\r\n", "\n")
    elif "\r" in text and "\n" not in text:
        line_end, text = "\r", text.replace("\r", "\n")
    front, body = front_matter.split(text)
    if front is None:
        return NoteText({}, text, NoteForm("", has_mark, line_end))
    form = NoteForm(text[: len(text) - len(body)], has_mark, line_end)
    if len(front) > MAX_FRONT_MATTER:
        return NoteText({}, body, form).with_fault(
            Message("front_matter.too_large", "front matter: it is too large")
        )
    if known is not None and known.front == form.front:
        parts = NoteText(known.fields, body, form)
        return parts.with_fault(known.fault) if known.fault else parts
    try:
        return NoteText(fields_in(front), body, form)
    except InvalidError as error:
        fields = front_matter.salvage(front)
        return NoteText(fields, body, form).with_fault(message_of(error))


def check_whole(content: bytes) -> None:
    """Raise `InvalidError` if a node cannot hold all of the text of a file."""
    missing = len(content) > MAX_BODY_BYTES and fitting(part(content).body)[1]
    if missing:
        limit = MAX_BODY_BYTES // 1024**2
        raise InvalidError(
            "text",
            Message(
                "note.too_large",
                "a note can hold at most {limit} MiB of it",
                limit=limit,
            ),
        )


def fitting(body: str) -> tuple[str, list[str]]:
    """Shorten a body to a node's limit; return it with messages on the omissions.

    Files inside the text, such as pictures, are left out first.
    """
    if len(body) * 3 <= MAX_BODY_BYTES or len(body.encode()) <= MAX_BODY_BYTES:
        return body, []
    missing: list[str] = []
    body, count = _DATA_URL.subn(r"\1", body)
    if count:
        missing.append(
            Message(
                "note.embedded_files_dropped",
                "{count} files inside its text were left out: it is too large",
                count=count,
            )
        )
    text = clipped(body, MAX_BODY_BYTES)
    if len(text) < len(body):
        missing.append(
            Message(
                "note.text_truncated",
                "only the first {limit} bytes of its text were taken",
                limit=MAX_BODY_BYTES,
            )
        )
    return text, missing


def form_of(origin: Origin | None) -> NoteForm:
    """Return the front matter, byte order mark and line end that an origin records."""
    if origin is None:
        return NoteForm()
    words = origin.form.split()
    ends = [end for word, end in _LINE_ENDS.items() if word in words]
    return NoteForm(origin.front or "", "bom" in words, ends[0] if ends else "\n")


def content_of(form: NoteForm, body: str) -> bytes:
    """Return the bytes of a note."""
    if not (form.front or form.has_front_in_body) and body_of(body) != body:
        # An empty front matter keeps the start of the text from being taken for one.
        form = msgspec.structs.replace(form, front="---\n---\n")
    if form.line_end != "\n" and "\r" in body:
        form = NoteForm(form.front)  # the text has line ends of its own
    return form.file_of(body)


def body_of(text: str) -> str:
    """Return the text after the front matter, unchanged."""
    front, body = front_matter.split(text)
    try:
        if front:
            front_matter.decode(front)
    except InvalidError:
        return text
    return body
