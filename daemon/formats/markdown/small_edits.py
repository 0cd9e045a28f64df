"""Applies small edits to a Markdown text: appending, and replacing a unique string.

Rules of this file:
1. The rest of the text is preserved exactly: line ends, a byte order mark, empty lines,
   and a missing final line end. New lines end like their neighbours.
2. An edit that matches no position, or several, is refused.
"""

import re
from bisect import bisect_left
from collections.abc import Iterable
from typing import Final, NoReturn

from crdt.errors import ConflictError
from crdt.properties import front_matter
from crdt.unicode_forms import normalized
from daemon.formats.markdown.additions import Addition
from daemon.formats.markdown.links import Dialect, has_indented_code
from daemon.formats.markdown.note_lines import NoteLines
from daemon.formats.markdown.parsed_text import KnownChunks, markdown_lines, parse
from fractality_client.messages import Message
from fractality_client.text_edits import AppendText, ReplaceText, TextEdit

_CRLF: Final = re.compile("\r\n")
_LEADING_GAP: Final = re.compile(r"\A(?>[ \t]*+\n)++")


class NoteEdits(list[TextEdit]):
    """The edits of one request. It is encoded as a list, without its parse cache."""

    def __init__(
        self, edits: Iterable[TextEdit], dialect: Dialect = Dialect.OBSIDIAN
    ) -> None:
        super().__init__(edits)
        self._dialect = dialect
        self._known: KnownChunks = {}
        self._last: tuple[str, str] | None = None

    def applied(self, text: str) -> str:
        """Return a text after the edits, each of which sees the result of those before.

        A second call parses only the chunks in which its text differs. Raises
        `ConflictError` if an edit is unclear.
        """
        if self._last is None or self._last[0] != text:
            self._last = text, self._edited(text)
        return self._last[1]

    def _edited(self, text: str) -> str:
        run: list[tuple[int, AppendText]] = []
        for number, edit in enumerate(self, 1):
            if isinstance(edit, AppendText):
                run.append((number, edit))
            else:
                text, run = _replaced(self._appended(text, run), edit, number), []
        return self._appended(text, run)

    def _appended(self, text: str, edits: list[tuple[int, AppendText]]) -> str:
        """Return a text after consecutive appends, given with their numbers."""
        if not edits:
            return text
        body = front_matter.split(text)[1].removeprefix("\ufeff")
        front, line_end = text[: len(text) - len(body)], _line_end(text, len(text))
        is_empty = not body.strip(" \t\r\n")
        if is_empty and not edits[0][1].heading:
            text = _first_lines(text, _given_lines(edits[0][1]))
            return self._appended(text, edits[1:])
        missing_end = "" if body.endswith(("\n", "\r")) else line_end
        note = self._parsed(body + missing_end)
        for number, edit in edits:
            heading = (
                _only_heading(note, edit.heading, number) if edit.heading else None
            )
            addition = Addition(_given_lines(edit).rstrip("\n") + "\n")
            if not addition.add_to(note, heading):
                note = self._parsed("".join(note.lines))
        return front + "".join(note.lines).removesuffix(missing_end)

    def _parsed(self, body: str) -> NoteLines:
        has_code = has_indented_code(body, self._dialect)
        parsed = parse(body, has_indented_code=has_code, known=self._known)
        return NoteLines(markdown_lines(body), parsed.roles)


def _given_lines(edit: AppendText) -> str:
    return _LEADING_GAP.sub("", _with_line_feeds(edit.text))


def _replaced(text: str, edit: ReplaceText, number: int) -> str:
    plain, old = text.replace("\r\n", "\n"), edit.old.replace("\r\n", "\n")
    searched = plain
    if old not in plain:
        searched, old = normalized("NFC", plain), normalized("NFC", old)
    at = searched.find(old)
    if at < 0:
        _refuse(
            Message(
                "edit.string_not_found",
                "Edit {number}: the string to replace is not in the text. Nothing was"
                " changed. Read the text again, and copy the string exactly. Properties"
                " are not part of the text.",
                number=number,
            )
        )
    if searched.find(old, at + 1) >= 0:  # also if the two overlap
        _refuse(
            Message(
                "edit.string_not_unique",
                "Edit {number}: the string to replace occurs more than once. Nothing"
                " was changed. Include more of the text around it.",
                number=number,
            )
        )
    start, end = at, at + len(old)
    if searched is not plain:
        start, end = _unnormalized(plain, start), _unnormalized(plain, end)
    start, end = _offset(text, start), _offset(text, end)
    new = _with_line_feeds(edit.new).replace("\n", _line_end(text, start))
    return text[:start] + new + text[end:]


def _unnormalized(text: str, at: int) -> int:
    """Convert an offset in the NFC form of `text` to an offset in `text`."""
    start = 0
    while True:  # whole lines, which normalize independently
        end = text.find("\n", start) + 1 or len(text)
        length = len(normalized("NFC", text[start:end]))
        if length > at or end == len(text):
            break
        start, at = end, at - length
    return start + bisect_left(
        range(start + 1, end + 1),
        at + 1,
        key=lambda stop: len(normalized("NFC", text[start:stop])),
    )


def _offset(text: str, at: int) -> int:
    """Convert an offset that counts CR LF as one character to an offset in `text`."""
    for found in _CRLF.finditer(text):
        if found.start() >= at:
            break
        at += 1
    return at


def _first_lines(text: str, lines: str) -> str:
    """Append `lines` to a text that has no blocks yet."""
    is_open = text.removeprefix("\ufeff") and not text.endswith("\n")
    added = "\n" + lines if is_open else lines
    return text + added.replace("\n", _line_end(text, len(text)))


def _only_heading(note: NoteLines, name: str, number: int) -> int:
    found = note.headings_called(name)
    if not found:
        _refuse(
            Message(
                "edit.heading_not_found",
                "Edit {number}: the text has no such heading. Nothing was changed. Name"
                " a heading as it is written, or append the heading with the text.",
                number=number,
            )
        )
    if len(found) > 1:
        _refuse(
            Message(
                "edit.heading_not_unique",
                "Edit {number}: the text has {count} such headings. Nothing was"
                " changed. Add its level ('## Tasks') or a heading above it"
                " ('Monday#Tasks').",
                number=number,
                count=len(found),
            )
        )
    return found[0]


def _line_end(text: str, at: int) -> str:
    """Return the end of the line at an offset, or of the line before the last one."""
    end = text.find("\n", at)
    end = text.rfind("\n") if end < 0 else end
    return "\r\n" if end > 0 and text[end - 1] == "\r" else "\n"


def _with_line_feeds(text: str) -> str:
    return text.replace("\r\n", "\n").replace("\r", "\n")


def _refuse(message: Message) -> NoReturn:
    raise ConflictError(message)
