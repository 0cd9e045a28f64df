"""Splits a real note between two devices. The note as it was written is the oracle.

Each law returns a base, two sides, and a check of the merged text and its conflicts; or
None if the note does not suit it.
"""

import re
from itertools import pairwise

from markdown_it import MarkdownIt

from crdt.properties import front_matter
from crdt.yjs.text_difference import lines_of

VALUE = re.compile(r"\d+(?:[-:.]\d+)+")


def content(*parts):
    return [line for line in "".join(parts).splitlines() if line.strip()]


def outline(text):
    """Return what precedes the first heading, and the sections."""
    lines = lines_of(front_matter.split(text)[1])
    tokens = MarkdownIt().parse("".join(lines))
    starts = [e.map[0] for e in tokens if e.type == "heading_open" and not e.level]
    starts = [at for at in starts if lines[at].startswith("#")]
    parts = ["".join(lines[a:b]) for a, b in pairwise((*starts, len(lines)))]
    are_distinct = len({lines[at] for at in starts}) == len(starts)
    return text.removesuffix("".join(parts)), parts if are_distinct else []


def sections(text, dice):
    """Each device adds one of two neighbouring sections: both come back whole."""
    top, parts = outline(text)
    if len(parts) < 3:
        return None
    at = dice.randrange(1, len(parts) - 1)
    before, (one, two) = top + "".join(parts[:at]), parts[at : at + 2]
    after = "".join(parts[at + 2 :])
    right = content(text), content(before, two, one, after)
    versions = (before + each + after for each in ("", one, two))
    return *versions, lambda got, conflicts: content(got) in right and not conflicts


def template(text, _dice):
    """Both create all headings, and each fills in every second section."""
    top, parts = outline(text)
    if len(parts) < 2:
        return None
    sides = [[*parts], [*parts]]
    for at, part in enumerate(parts):
        sides[at % 2][at] = lines_of(part)[0]
    versions = "", *(top + "".join(each) for each in sides)
    return *versions, lambda got, found: content(got) == content(text) and not found


def values(text, dice):
    """Each changes another part of one value: both stay, and the conflict is listed."""
    start = len(text) - len(front_matter.split(text)[1])
    found = [*VALUE.finditer(text, start)]
    if not found:
        return None
    value = dice.choice(found)
    written, invented = (f"77{value[0]}", f"{value[0]}88"), f"77{value[0]}88"
    sides = (text[: value.start()] + each + text[value.end() :] for each in written)

    def holds(got, conflicts):
        return all(e in got for e in written) and invented not in got and conflicts

    return text, *sides, holds


LAWS = sections, template, values
