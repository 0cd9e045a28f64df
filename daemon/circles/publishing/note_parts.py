"""Splits notes into what can be posted: a whole note, or each of its headings."""

import re
import unicodedata
from collections.abc import Sequence
from typing import Final

import msgspec

from crdt.ids import NodeKey
from crdt.read_model.text_search.plain_text import plain_text
from daemon.circles.publishing.note_excerpts import without_data

_FRONT: Final = re.compile(r"\A---[ \t]*\n.*?\n---[ \t]*(?:\n|\Z)", re.DOTALL)
_UNSHOWN: Final = re.compile(
    r"(`{3,}+|~{3,}+|\$\$|%%).*?(?:\1|\Z)|<!--.*?(?:-->|\Z)", re.DOTALL
)
_HEADING: Final = re.compile(
    r"^(?: {0,3}|[ \t]*+- )(#{1,6})[ \t]++([^\r\n]*+)", re.MULTILINE
)
_DECORATION: Final = re.compile(
    r"!\[\[[^\[\]]{0,500}\]\]|</?[A-Za-z][^<>]{0,500}>|(?<!\S)#(?:#*+$|[^\W\d][\w/-]*+)"
)
_TEMPLATE_FOLDER: Final = re.compile(
    r"(?:^|/)[\W\d_]*+(?:templates?|templater|vorlagen?)/", re.IGNORECASE
)
_TEMPLATE_FIELD: Final = re.compile(r"<%[-_*+]?\s*+tp\.|\{\{\s*+(?:title|date|time)\b")


class PostSource(msgspec.Struct, frozen=True):
    """What a post is made from: a note, or one of its headings."""

    key: NodeKey
    heading: str | None = None


class PostableNote(msgspec.Struct, frozen=True):
    """A note, with all that its posts are made from."""

    key: NodeKey
    title: str
    body: str
    path: str = ""
    """Of its file, from the top of its source; empty if it has none."""
    parents: Sequence[NodeKey] = ()
    """The notes that could be its parent, the best first."""
    linked: Sequence[NodeKey] = ()
    """Notes to which it has edges, besides the links in its text."""

    @property
    def is_template(self) -> bool:
        """Whether it is in a folder of templates, or has the fields of one."""
        return bool(
            _TEMPLATE_FOLDER.search(self.path)
            or (
                ("{{" in self.body or "<%" in self.body)
                and _TEMPLATE_FIELD.search(shown_markdown(self.body))
            )
        )


class PostablePart(msgspec.Struct, frozen=True):
    """A note or a heading, with the text below it."""

    note: PostableNote
    source: PostSource
    title: str
    text: str
    above: Sequence[PostSource]
    """What could be its parent, the best first."""
    written: str = ""
    """A heading as it stands in the note, with its links."""


def whole_note(note: PostableNote) -> PostablePart:
    """Return a note as one part."""
    above = [PostSource(key) for key in note.parents if key != note.key]
    title = unicodedata.normalize("NFC", note.title)
    text = without_data(note.body)
    return PostablePart(note, PostSource(note.key), title, text, above)


def headings_of(note: PostableNote) -> list[PostablePart]:
    """Return the headings in their order, also repeated ones, but none in code."""
    _, *pieces = _HEADING.split(shown_markdown(without_data(note.body)))
    found: list[PostablePart] = []
    chain: list[tuple[int, PostSource]] = [(0, PostSource(note.key))]
    for marks, written, text in zip(
        pieces[::3], pieces[1::3], pieces[2::3], strict=True
    ):
        plain = plain_text(_DECORATION.sub(" ", written.rstrip()))
        title = unicodedata.normalize("NFC", plain)
        if not title:
            continue
        source = PostSource(note.key, title)
        chain = [each for each in chain if each[0] < len(marks)]
        above = [each for _, each in reversed(chain) if each != source]
        found.append(PostablePart(note, source, title, text, above, written))
        chain.append((len(marks), source))
    return found


def shown_markdown(body: str) -> str:
    """Return a text without front matter, blocks of code, formulas and comments."""
    return _UNSHOWN.sub("", _FRONT.sub("", body))


def folder_notes(path: str) -> list[str]:
    """Return the paths at which the note about a note's folder may be.

    For such a note itself, they are those of the folder above.
    """
    folder = path.rpartition("/")[0]
    if path in _notes_about(folder):
        return [*_notes_about(folder.rpartition("/")[0])]
    return [*_notes_about(folder)]


def _notes_about(folder: str) -> Sequence[str]:
    name = folder.rpartition("/")[2]
    inside = (f"{folder}/{each}.md" for each in (name, "index", "README"))
    return (*inside, f"{folder}.md") if folder else ()
