"""Inserts separators between concurrent insertions at the same position.

Both replaced the same word, or both wrote the last line, which has no end yet. Nothing
is between these texts. So there would be a word that nobody wrote: if `10:00` became
`11:00` and `12:00`, the text would say `1112:00`. Rules of this file:

1. Lines stay lines, and words stay words. Nothing else is added or removed.
2. A link stays as it is: a space would end it. Who knows all notes can mend it.
3. The result follows from the text and its seams alone. So two devices that join the
   same texts make the same change, and the text has it once.
"""

from collections.abc import Iterable

import msgspec

from crdt.yjs.text_difference import are_one_word


class Seam(msgspec.Struct, frozen=True, order=True):
    """A boundary between newly merged text and existing text.

    `start` to `end` spans two writers' concurrent insertions between the same
    neighbours; it is empty if only one writer inserted there.
    """

    place: int
    start: int = 0
    end: int = 0


def kept_apart(text: str, seams: Iterable[Seam]) -> str:
    """Return a text with an end of line, or else a space, where a seam needs one."""
    separators = dict[int, str]()
    for seam in sorted(seams):
        found = _separator(text, seam)
        if found and separators.get(seam.place) != "\n":
            separators[seam.place] = found
    parts: list[str] = []
    at = 0
    for place, separator in separators.items():
        parts += (text[at:place], separator)
        at = place
    return "".join((*parts, text[at:]))


def _separator(text: str, seam: Seam) -> str:
    """Return the separator that two adjacent insertions need, if any."""
    if not 0 < seam.place < len(text):
        return ""
    before, after = text[seam.place - 1], text[seam.place]
    if before.isspace() or after in "\r\n" or _is_in_link(text, seam.place):
        return ""
    is_inside = seam.start < seam.place < seam.end
    begins_line = seam.start == 0 or text[seam.start - 1] == "\n"
    ends_line = seam.end == len(text) or text[seam.end] in "\r\n"
    if is_inside and begins_line and ends_line:
        return "\n"
    return " " if are_one_word(before, after) else ""


def _is_in_link(text: str, place: int) -> bool:
    """Whether a place is in `[[a name]]`, or in the address of `[a link](address)`."""
    line = text[text.rfind("\n", 0, place) + 1 : place]
    return any(line.rfind(a) > line.rfind(b) for a, b in (("[[", "]]"), ("](", ")")))
