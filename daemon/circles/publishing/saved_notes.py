"""Writes the Markdown of a saved post, topic or map, and adds later posts to it.

Rules of this file:

1. Other people's text keeps its formatting, but cannot create links, embeds or tags, or
   run code.
2. An update only inserts. A comment in the note lists all posts ever inserted, so one
   that the person deleted does not come back.
"""

import re
from collections.abc import Iterable, Sequence
from itertools import chain
from typing import Final, Literal, TypeAlias

import msgspec

from crdt.ids import CircleId
from daemon.circles.publishing.note_excerpts import POST_LINK
from daemon.formats.escaping import escaped_foreign
from daemon.formats.markdown.foreign_markdown import inert_quote

SavedKind: TypeAlias = Literal["post", "topic", "map"]

_START: Final = "<!-- Fractality offers the posts that are not listed here."
_COMMENT: Final = re.compile(
    rf"^{re.escape(_START)} (post|topic|map) ([0-9a-f]{{16}})"
    r"((?> [0-9a-f]{10})*+) -->$",
    re.MULTILINE,
)
_HEADING: Final = re.compile(r"^#{1,6} (.*)$", re.MULTILINE)
_DEEPEST: Final = 6
_POST_DIGITS: Final = 8


class SavedPosts(msgspec.Struct, frozen=True):
    """The record of the posts that were ever inserted into a saved note."""

    kind: str
    circle: str
    marks: frozenset[str]

    def is_of(self, circle: CircleId) -> bool:
        """Whether the note was saved from `circle`."""
        return circle.hex().startswith(self.circle)

    def shared_with(self, marks: Iterable[str]) -> int:
        """Count the `post_mark` ids whose post was ever inserted, with any excerpt."""
        own = {each[:_POST_DIGITS] for each in self.marks}
        return sum(each[:_POST_DIGITS] in own for each in marks)


class QuotedPost(msgspec.Struct, frozen=True):
    """A post of another member."""

    mark: str
    alias: str
    title: str
    text: str
    """Its whole note or its excerpt, as Markdown."""


class SavedTopic(msgspec.Struct, frozen=True):
    """A topic as a part of a note."""

    label: str
    posts: Sequence[QuotedPost]
    own_links: Sequence[str] = ()
    """The targets of the links to the person's notes."""
    depth: int = 0
    linked: Sequence[str] = ()
    """The labels of the other topics that this topic is linked with."""


def post_mark(post: bytes, excerpt: bytes) -> str:
    """Return a short id for a post and the version of its excerpt."""
    return post.hex()[:_POST_DIGITS] + (excerpt or b"\0").hex()[:2]


def saved_posts(body: str) -> SavedPosts | None:
    """Parse a note's record of inserted posts; None unless saved from a circle."""
    found = _COMMENT.search(body) if _START in body else None
    if found is None:
        return None
    return SavedPosts(found[1], found[2], frozenset(found[3].split()))


def new_text(
    circle: CircleId, name: str, topics: Sequence[SavedTopic], kind: SavedKind
) -> str:
    """Return the Markdown of a new note that quotes `topics` from the circle `name`."""
    parts = [f"From the circle {_inline(name)}."]
    for topic in topics:
        parts += _section(topic) if kind == "map" else _content(topic)
    marks = frozenset(post.mark for topic in topics for post in topic.posts)
    saved = SavedPosts(kind, circle.hex()[:16], marks)
    return "\n\n".join([*parts, _comment(saved)]) + "\n"


def with_later_posts(body: str, topics: Sequence[SavedTopic]) -> tuple[str, int]:
    """Insert the posts that a saved note never had; return the text and their count."""
    saved, found = saved_posts(body), _COMMENT.search(body)
    if saved is None or found is None:
        return body, 0
    text, rest, added = body[: found.start()], body[found.end() :], set[str]()
    for topic in topics:
        new = [each for each in topic.posts if each.mark not in saved.marks]
        if not new:
            continue
        added.update(each.mark for each in new)
        end = _section_end(text, topic) if saved.kind == "map" else len(text)
        if end is None:
            at_top = msgspec.structs.replace(topic, posts=new, depth=0)
            end, parts = len(text), _section(at_top)
        else:
            parts = [*map(_quoted, new)]
        gap = "\n" * (2 - min(2, end - len(text[:end].rstrip("\n"))))
        text = text[:end] + gap + "\n\n".join(parts) + "\n\n" + text[end:]
    if not added:
        return body, 0
    comment = _comment(msgspec.structs.replace(saved, marks=saved.marks | added))
    return text + comment + rest, len(added)


def _section_end(text: str, topic: SavedTopic) -> int | None:
    """Return where a topic's section ends. It is found by its heading or by a quote,
    since later posts can change its label.
    """
    label = _inline(topic.label)
    headings = (each.end() for each in _HEADING.finditer(text) if each[1] == label)
    lines = (_quoted(each).partition("\n")[0] for each in topic.posts)
    quotes = (at for each in lines if (at := text.find(f"\n{each}\n")) >= 0)
    if (start := next(chain(headings, quotes), None)) is None:
        return None
    following = _HEADING.search(text, start)
    return len(text) if following is None else following.start()


def _section(topic: SavedTopic) -> list[str]:
    heading = f"{'#' * min(2 + topic.depth, _DEEPEST)} {_inline(topic.label)}"
    remarks = []
    if topic.linked:
        remarks.append(f"Linked with: {'; '.join(map(_inline, topic.linked))}")
    return [heading, *remarks, *_content(topic)]


def _content(topic: SavedTopic) -> list[str]:
    links = ", ".join(f"[[{each}]]" for each in topic.own_links)
    return [*([f"My notes: {links}"] if links else []), *map(_quoted, topic.posts)]


def _quoted(post: QuotedPost) -> str:
    quote = inert_quote(POST_LINK.sub(r"\g<words>", post.text))
    alias = _inline(post.alias, ends_word=False)
    return f"**{alias}**: {_inline(post.title)}\n{quote}".rstrip()


def _comment(saved: SavedPosts) -> str:
    return " ".join([_START, saved.kind, saved.circle, *sorted(saved.marks), "-->"])


def _inline(text: str, *, ends_word: bool = True) -> str:
    return escaped_foreign(text, starts_line=False, ends_word=ends_word)
