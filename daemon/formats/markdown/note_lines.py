"""The lines of a note's text as a person sees them, with sections and comments."""

import re
from bisect import bisect_left
from collections.abc import Callable, Iterator, Sequence
from typing import Final

from crdt.unicode_forms import normalized
from daemon.formats.markdown.line_roles import BLANK, HIDDEN, LineKind, LineRole
from daemon.formats.markdown.parsed_text import parse

_BOARD_SETTINGS: Final = "%% kanban:settings"
_DRAWING: Final = re.compile(r"##? Drawing\s*+\Z")
_DRAWING_DATA: Final = ("Excalidraw Data", "Text Elements")
"""The heading of level 1 above the data of Excalidraw, today and formerly."""


class NoteLines:
    """A note's lines with their `LineRole`s, in which `%%` comments count as hidden."""

    def __init__(self, lines: list[str], roles: list[LineRole]) -> None:
        """Take ownership of both lists, without copying."""
        self.lines: Final = lines
        self.roles: Final = roles
        self.has_comment_marks: Final = self._hide_comments()
        self.headings = [at for at, role in enumerate(roles) if role.level]
        """Indexes of the first lines of headings."""
        self._hide_drawing()

    def insert(self, at: int, lines: Sequence[str], roles: Sequence[LineRole]) -> None:
        """Insert lines that change the role of no other line."""
        self.lines[at:at], self.roles[at:at] = lines, roles
        later = bisect_left(self.headings, at)
        self.headings[later:] = [
            *(at + offset for offset, role in enumerate(roles) if role.level),
            *(each + len(lines) for each in self.headings[later:]),
        ]

    def headings_called(self, wanted: str) -> list[int]:
        """Return the headings that `Tasks`, `## Tasks` or `Monday#Tasks` means.

        Case and spacing count only if some heading has exactly that name.
        """
        given = parse(wanted).roles[0]
        name, roles = given.name if given.level else wanted.strip(), self.roles
        for *above, own in ([name], name.split("#")):
            for spelling in (str.strip, _folded):
                last = spelling(own)
                found = [
                    at
                    for at in self.headings
                    if spelling(roles[at].name) == last
                    and given.level in (0, roles[at].level)
                ]
                if found and above:
                    found = sorted({*found} & {*self._below(above, spelling)})
                if found:
                    return found
        return []

    def section_end(self, heading: int, *, with_subsections: bool) -> int:
        """Return the index of the line after the text below a heading."""
        level = self.roles[heading].level
        for at in self.headings[bisect_left(self.headings, heading + 1) :]:
            if not with_subsections or self.roles[at].level <= level:
                return at
        return len(self.lines)

    def text_end(self) -> int:
        """Return the number of lines, without the archive of a Kanban board."""
        last = self.headings[-1] if self.headings else 0
        rule = self.above(last)
        has_archive = (
            rule >= 0
            and self.lines[rule].rstrip() == "***"
            and any(each.startswith(_BOARD_SETTINGS) for each in self.lines[last:])
        )
        return rule if has_archive else len(self.lines)

    def above(self, at: int) -> int:
        """Return the index of the nearest non-blank line above `at`, or -1."""
        at -= 1
        while at >= 0 and self.roles[at] is BLANK:
            at -= 1
        return at

    def _below(
        self, path: Sequence[str], spelling: Callable[[str], str]
    ) -> Iterator[int]:
        """Yield the headings nested under all headings in `path` (outermost first)."""
        chain: list[LineRole] = []
        for at in self.headings:
            chain = [each for each in chain if each.level < self.roles[at].level]
            names = (spelling(each.name) for each in chain)
            if all(spelling(each) in names for each in path):  # in this order
                yield at
            chain.append(self.roles[at])

    def _hide_comments(self) -> bool:
        """Mark the comments of several lines; return whether there is any `%%`."""
        marked = [at for at, role in enumerate(self.roles) if role.comment_marks]
        left = sum(self.roles[at].comment_marks for at in marked)
        start = None
        for at in marked:
            marks = self.roles[at].comment_marks
            left -= marks
            if start is not None:
                self._hide_comment(start, at + 1)
                start, marks = None, marks - 1
            # Within a line, a mark that lacks its partner is text: "50%% more".
            if marks % 2 and (left % 2 or self.lines[at].lstrip().startswith("%%")):
                start = at
        if start is not None:
            self._fill(start, len(self.lines), HIDDEN)
        return bool(marked)

    def _hide_comment(self, start: int, end: int) -> None:
        """Hide a closed comment, or make it a part of the text in which it stands."""
        kind = self.roles[start].kind
        if not self.lines[start].startswith("%%"):
            is_block = kind in (LineKind.ITEM, LineKind.QUOTE)
            self._fill(start + 1, end, LineRole(kind if is_block else LineKind.TEXT))
        elif self.lines[end - 1].rstrip().endswith("%%"):
            self._fill(start, end, HIDDEN)
        else:
            self._fill(start, end, LineRole(LineKind.TEXT))

    def _hide_drawing(self) -> None:
        """Hide the data of Excalidraw, which rewrites all below its heading."""
        for number, at in enumerate(self.headings):
            role = self.roles[at]
            if role.level == 1 and role.name in _DRAWING_DATA:
                if any(map(_DRAWING.match, self.lines[at:])):
                    self._fill(at, len(self.lines), HIDDEN)
                    del self.headings[number:]
                return

    def _fill(self, start: int, end: int, role: LineRole) -> None:
        self.roles[start:end] = [role] * (end - start)


def _folded(name: str) -> str:
    return normalized("NFC", " ".join(name.split()).casefold())
