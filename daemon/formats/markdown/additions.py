"""Adds lines to a note, or to one of its sections, where a person would put them."""

import re
from typing import Final

from daemon.formats.markdown.line_roles import BLANK, LineKind, LineRole
from daemon.formats.markdown.note_lines import NoteLines
from daemon.formats.markdown.parsed_text import markdown_lines, parse

_QUOTED: Final = re.compile(r" {0,3}>[ \t>]*+(?:(?P<row>\|)|(?:[-*+]|\d{1,9}[.)])\s)")
"""A list item or a table row in a quote or callout."""
_INDENTS: Final = (" ", "\t")


class Addition:
    """Lines to append, which end with line feeds."""

    def __init__(self, text: str) -> None:
        self._lines = markdown_lines(text)
        # Indented lines are mostly subitems, which alone would be read as code.
        self._own = NoteLines(self._lines, parse(text.lstrip(" \t")).roles)
        self._first = self._own.roles[0]

    def add_to(self, note: NoteLines, heading: int | None) -> bool:
        """Insert the lines at the end of the section at line `heading`, or of the note.

        Returns False if the note must be parsed again before the next insertion.
        """
        last = self._last_line(note, heading)
        annotated = last
        while annotated >= 0 and note.roles[annotated].kind is LineKind.ANNOTATION:
            annotated = note.above(annotated)
        roles, is_joined = self._own.roles, self._continues(note, annotated)
        if is_joined:
            last, roles = annotated, self._continuing(note.roles[annotated].kind)
        above = (
            [BLANK] if self._needs_gap_above(note, last, is_joined=is_joined) else []
        )
        below = (
            [BLANK] if self._needs_gap_below(note, last, is_joined=is_joined) else []
        )
        lines = ["\n"] * len(above) + self._lines + ["\n"] * len(below)
        neighbour = note.lines[max(last, 0)]
        line_end = neighbour[len(neighbour.rstrip("\r\n")) :]
        lines = [line.replace("\n", line_end) for line in lines]
        note.insert(last + 1, lines, above + roles + below)
        is_open = any(role.kind is LineKind.HIDDEN for role in roles)
        is_nested = self._lines[0].startswith(_INDENTS) and not is_joined
        return not (is_open or is_nested or self._own.has_comment_marks)

    def _last_line(self, note: NoteLines, heading: int | None) -> int:
        """Return the last line of a section, without the lines that must stay last."""
        end = note.text_end()
        if heading is not None:
            # The lines of a heading's own text stand before its subsections.
            end = note.section_end(heading, with_subsections=bool(self._first.level))
        closing = {LineKind.HIDDEN}
        if self._first.kind is not LineKind.DEFINITION:
            closing.add(LineKind.DEFINITION)
            closing.update(() if heading is None else [LineKind.RULE])
        last = note.above(end)
        while last >= 0:
            at = _footnote_of(note, last)
            if note.roles[at].kind not in closing:
                break
            if note.roles[at].kind is LineKind.DEFINITION:
                closing.add(LineKind.RULE)  # it sets the footnotes off
            last = note.above(at)
        return last

    def _continues(self, note: NoteLines, last: int) -> bool:
        """Whether added lines continue a list, table or footnotes at line `last`."""
        if last < 0:
            return False
        kind, first = note.roles[last].kind, self._first.kind
        is_row = first is LineKind.TEXT and self._lines[0].lstrip().startswith("|")
        if kind is LineKind.QUOTE:
            old, new = _QUOTED.match(note.lines[last]), _QUOTED.match(self._lines[0])
            return bool(old and new and old["row"] == new["row"])
        if kind is LineKind.ITEM and is_row:
            return note.lines[last].lstrip().startswith("|")
        if kind is LineKind.ROW:
            return is_row
        return kind is first and kind in (LineKind.ITEM, LineKind.DEFINITION)

    def _continuing(self, kind: LineKind) -> list[LineRole]:
        """Return the roles of the added lines when they continue a `kind` block."""
        roles = [*self._own.roles]
        for at, (line, role) in enumerate(zip(self._lines, roles, strict=True)):
            is_row = role.kind is LineKind.TEXT and "|" in line
            if not (is_row or (line.startswith(_INDENTS) and kind is LineKind.ITEM)):
                break
            roles[at] = role if role is BLANK else LineRole(kind)
        return roles

    def _needs_gap_above(self, note: NoteLines, last: int, *, is_joined: bool) -> bool:
        if last < 0:
            return False
        if is_joined:
            is_item = self._first.kind is LineKind.ITEM
            is_subitem = self._lines[0].startswith(_INDENTS)
            return is_item and not is_subitem and _ends_loose_list(note, last)
        is_apart = self._first.kind in (LineKind.HEADING, LineKind.RULE)
        return is_apart or note.roles[last].kind is not LineKind.HEADING

    def _needs_gap_below(self, note: NoteLines, last: int, *, is_joined: bool) -> bool:
        """Whether a blank line must separate the added lines from the next line."""
        if last + 1 == len(note.lines):
            return False
        following = note.roles[last + 1]
        if following.level and note.lines[last + 1].lstrip().startswith("#"):
            return self._own.roles[-1].kind is LineKind.HTML
        stays_close = is_joined and following.kind is LineKind.ANNOTATION
        return not stays_close and bool(note.lines[last + 1].strip())


def _ends_loose_list(note: NoteLines, last: int) -> bool:
    """Whether a blank line parts the last item of a list from the one before it."""
    first = last
    while first > 0 and not note.roles[first].begins_block:
        first -= 1
    before = note.above(first)
    return 0 <= before < first - 1 and note.roles[before].kind is LineKind.ITEM


def _footnote_of(note: NoteLines, line: int) -> int:
    """Return a line of the footnote that an indented line continues, else that line."""
    at = line
    while at >= 0 and note.lines[at].startswith(("    ", "\t")):
        if note.roles[at].kind not in (LineKind.CODE, LineKind.TEXT):
            break
        at = note.above(at)
    return at if at >= 0 and note.roles[at].kind is LineKind.DEFINITION else line
