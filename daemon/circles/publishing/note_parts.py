"""Splits notes into postable parts: a whole note, or each of its headings."""

import re
import unicodedata
from collections.abc import Sequence
from itertools import pairwise
from typing import Final

import msgspec

from crdt.ids import NodeKey
from crdt.read_model.text_search.plain_text import plain_text
from daemon.circles.publishing.note_excerpts import without_data
from daemon.formats.markdown.parsed_text import parse
from daemon.formats.markdown.visible_text import VisibleBlock, visible_blocks

_CLOSING_MARKS: Final = re.compile(r"(?<!\S)#++$")
_HIDING_SIGN: Final = re.compile(r"%%|<[!%/]|=[\"']|\[|:[:/]|`\$?=|(?<!\S)#[^\W\d]")
"""Markup that may hide text. A label without it stays unchanged, even `List<T>`."""
_TEMPLATE_FOLDER: Final = re.compile(
    r"(?:^|/)[\W\d_]*+(?:templates?|templater|vorlagen?|plantillas|szablony|şablonlar"
    r"|шаблон[ыи]|模板|テンプレート|템플릿)/",
    re.IGNORECASE,
)
_TEMPLATE_FIELD: Final = re.compile(r"<%[-_*+]?\s*+tp\.|\{\{\s*+(?:title|date|time)\b")


class PostSource(msgspec.Struct, frozen=True):
    """The source of a post: a note, or one of its headings."""

    key: NodeKey
    heading: str | None = None


class PostableNote(msgspec.Struct, frozen=True):
    """A note with the data needed to draft its posts."""

    key: NodeKey
    title: str
    body: str
    path: str = ""
    """The path of its file, relative to its source; empty if it has none."""
    parents: Sequence[NodeKey] = ()
    """The notes that could be its parent, the best first."""
    linked: Sequence[NodeKey] = ()
    """Notes to which it has edges, besides the links in its text."""
    source: str = ""

    @property
    def is_template(self) -> bool:
        """Whether it is in a folder of templates, or has the fields of one."""
        return bool(
            _TEMPLATE_FOLDER.search(self.path)
            or (
                ("{{" in self.body or "<%" in self.body)
                and any(map(_TEMPLATE_FIELD.search, parse(self.body).passages.texts))
            )
        )


class PostablePart(msgspec.Struct, frozen=True):
    """A note or a heading, with the text below it."""

    note: PostableNote
    source: PostSource
    title: str
    text: str
    """The source text. Changing it outdates an edited excerpt."""
    blocks: Sequence[VisibleBlock]
    """The blocks of the text that may be sent."""
    above: Sequence[PostSource]
    """The candidates for its parent, best first."""
    written: str = ""
    """The visible line of a heading, with its links."""


def whole_note(note: PostableNote) -> PostablePart:
    """Return a note as one part."""
    above = [PostSource(key) for key in note.parents if key != note.key]
    text = without_data(note.body)
    blocks, title = visible_blocks(text), unicodedata.normalize("NFC", note.title)
    # A label that comes from a heading has the heading's comments and links.
    label = next(iter(visible_blocks(f"# {title}")), VisibleBlock(""))
    if (note.body or note.path) and _HIDING_SIGN.search(title):
        title = _title_of(label)
    if blocks and blocks[0].level and _title_of(blocks[0]) == _title_of(label):
        label, blocks = blocks[0], blocks[1:]
    return PostablePart(
        note, PostSource(note.key), title, text, blocks, above, label.text
    )


def headings_of(note: PostableNote) -> list[PostablePart]:
    """Return the headings in their order, also repeated ones, but none in code."""
    blocks = visible_blocks(without_data(note.body))
    starts = [at for at, each in enumerate(blocks) if each.level]
    found: list[PostablePart] = []
    chain: list[tuple[int, PostSource]] = [(0, PostSource(note.key))]
    for start, end in pairwise([*starts, len(blocks)]):
        heading, below = blocks[start], blocks[start + 1 : end]
        if not (title := _title_of(heading)):
            continue
        source = PostSource(note.key, title)
        chain = [each for each in chain if each[0] < heading.level]
        above = [each for _, each in reversed(chain) if each != source]
        text = "\n".join(each.text for each in below)
        part = PostablePart(note, source, title, text, below, above, heading.text)
        found.append(part)
        chain.append((heading.level, source))
    return found


def folder_notes(path: str) -> list[str]:
    """Return the paths at which the note about a note's folder may be.

    For such a note itself, they are those of the folder above.
    """
    folder = path.rpartition("/")[0]
    if path in _notes_about(folder):
        return [*_notes_about(folder.rpartition("/")[0])]
    return [*_notes_about(folder)]


def _title_of(heading: VisibleBlock) -> str:
    plain = plain_text(_CLOSING_MARKS.sub("", heading.heading.rstrip()))
    return unicodedata.normalize("NFC", plain)


def _notes_about(folder: str) -> Sequence[str]:
    name = folder.rpartition("/")[2]
    inside = (f"{folder}/{each}.md" for each in (name, "index", "README"))
    return (*inside, f"{folder}.md") if folder else ()
