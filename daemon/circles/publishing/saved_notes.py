"""Writes the Markdown of a saved post, topic or map, and updates it.

Rules of this file:

1. Other people's text keeps its formatting, but cannot create links, embeds or tags, or
   run code.
2. A comment in the note lists all posts ever inserted, so one that the person deleted
   does not come back, unless its author updates it.
3. A second comment has a hash of each quote. An updated post replaces its quote only if
   that is unchanged; else it is added with a remark. A note may lack this comment.
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from functools import cached_property
from itertools import chain
from typing import Final, Literal

import msgspec

from consensus.records.whole_note import without_post_links
from crdt.ids import CircleId
from daemon.circles.publishing.edited_excerpts import short_hash
from daemon.formats.escaping import escaped_foreign
from daemon.formats.markdown.foreign_markdown import inert_quote

type SavedKind = Literal["post", "topic", "map"]

_START: Final = "<!-- Fractality offers the posts that are not listed here."
_COMMENT: Final = re.compile(
    rf"^{re.escape(_START)} (post|topic|map) ([0-9a-f]{{16}})"
    r"((?> [0-9a-f]{10})*+) -->$",
    re.MULTILINE,
)
_QUOTES_START: Final = (
    "<!-- Fractality updates these quotes unless you have edited them."
)
_QUOTES: Final = re.compile(
    rf"\n{re.escape(_QUOTES_START)}((?> [0-9a-f]{{24}}[0-9]{{1,6}}+)*+) -->$",
    re.MULTILINE,
)
_UPDATED: Final = " *(updated by its author)*"
_HEADING: Final = re.compile(r"^#{1,6} (.*)$", re.MULTILINE)
_DEEPEST: Final = 6
_POST_DIGITS: Final = 8


class PostIdentity(msgspec.Struct, frozen=True):
    """Short hashes by which a saved note knows a post."""

    mark: str
    """The `post_mark`, which is all that a note without hashes of quotes has."""
    key: str
    version: str
    former_ids: Sequence[str] = ()

    @property
    def names(self) -> tuple[str, ...]:
        """Its key, and the ids that it has had."""
        return self.key, self.mark[:_POST_DIGITS], *self.former_ids


class _Quote(msgspec.Struct, frozen=True):
    version: str
    hash: str
    lines: int


class SavedPosts(msgspec.Struct, frozen=True, dict=True):
    """The record of the posts that were ever inserted into a saved note."""

    kind: str
    circle: str
    marks: frozenset[str]
    quotes: Mapping[str, _Quote]
    """By the keys of their posts."""

    def is_of(self, circle: CircleId) -> bool:
        """Whether the note was saved from `circle`."""
        return circle.hex().startswith(self.circle)

    def has(self, post: PostIdentity) -> bool:
        """Whether any version of a post was ever inserted."""
        return not self.names.isdisjoint(post.names)

    def has_latest(self, post: PostIdentity) -> bool:
        """Whether the present version of a post was inserted."""
        quote = self.quotes.get(post.key)
        return quote.version == post.version if quote else post.mark in self.marks

    @cached_property
    def names(self) -> set[str]:
        """The keys and ids of its posts."""
        return {each[:_POST_DIGITS] for each in self.marks}.union(self.quotes)


class QuotedPost(msgspec.Struct, frozen=True):
    """A post of another member."""

    identity: PostIdentity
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
    return short_id(post) + (excerpt or b"\0").hex()[:2]


def short_id(id_: bytes) -> str:
    return id_.hex()[:_POST_DIGITS]


def saved_posts(body: str) -> SavedPosts | None:
    """Parse a note's record of inserted posts; None unless saved from a circle."""
    found = _COMMENT.search(body) if _START in body else None
    if found is None:
        return None
    listed = more[1].split() if (more := _QUOTES.search(body)) else []
    quotes = {
        each[:8]: _Quote(each[8:16], each[16:24], int(each[24:])) for each in listed
    }
    return SavedPosts(found[1], found[2], frozenset(found[3].split()), quotes)


def new_text(
    circle: CircleId, name: str, topics: Sequence[SavedTopic], kind: SavedKind
) -> str:
    """Return the Markdown of a new note that quotes `topics` from the circle `name`."""
    parts = [f"From the circle {_inline(name)}."]
    for topic in topics:
        parts += _section(topic) if kind == "map" else _content(topic)
    saved = SavedPosts(kind, circle.hex()[:16], frozenset(), {})
    quotes = [(post, _quoted(post)) for topic in topics for post in topic.posts]
    return "\n\n".join([*parts, _comments(saved, quotes)]) + "\n"


def with_later_posts(body: str, topics: Sequence[SavedTopic]) -> tuple[str, int]:
    """Write new and updated posts into a saved note; return it and their count."""
    saved, bare = saved_posts(body), _QUOTES.sub("", body)
    if saved is None or (found := _COMMENT.search(bare)) is None:
        return body, 0
    text, rest = bare[: found.start()], bare[found.end() :]
    written: list[tuple[QuotedPost, str]] = []
    for topic in topics:
        new = []
        for post in (
            each for each in topic.posts if not saved.has_latest(each.identity)
        ):
            text, quote = _replaced(text, saved.quotes.get(post.identity.key), post)
            if quote is None:
                new.append(quote := _quoted(post, _UPDATED * saved.has(post.identity)))
            written.append((post, quote))
        text = _inserted(text, topic, new, is_map=saved.kind == "map") if new else text
    return (
        (text + _comments(saved, written) + rest, len(written))
        if written
        else (body, 0)
    )


def _replaced(
    text: str, former: _Quote | None, post: QuotedPost
) -> tuple[str, str | None]:
    """Put a post in place of its unedited quote. Return the text and the new quote;
    None for that if the post is still to be inserted.
    """
    if former is None:
        return text, None
    for remark in ("", _UPDATED):
        if short_hash(quote := _quoted(post, remark)) == former.hash:
            return text, quote  # only its links have changed
    lines = text.split("\n")
    for at in (at for at, line in enumerate(lines) if line.startswith("**")):
        end = at + former.lines
        if short_hash("\n".join(lines[at:end])) == former.hash:
            quote = _quoted(post, _UPDATED * lines[at].endswith(_UPDATED))
            return "\n".join([*lines[:at], quote, *lines[end:]]), quote
    return text, None


def _inserted(text: str, topic: SavedTopic, quotes: list[str], *, is_map: bool) -> str:
    end = _section_end(text, topic) if is_map else len(text)
    if end is None:
        at_top = msgspec.structs.replace(topic, posts=(), depth=0)
        end, quotes = len(text), _section(at_top) + quotes
    gap = "\n" * (2 - min(2, end - len(text[:end].rstrip("\n"))))
    return text[:end] + gap + "\n\n".join(quotes) + "\n\n" + text[end:]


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


def _quoted(post: QuotedPost, remark: str = "") -> str:
    quote = inert_quote(without_post_links(post.text))
    alias = _inline(post.alias, ends_word=False)
    return f"**{alias}**: {_inline(post.title)}{remark}\n{quote}".rstrip()


def _comments(saved: SavedPosts, written: Iterable[tuple[QuotedPost, str]]) -> str:
    """Return a note's record, extended by posts with the quotes that they have got."""
    marks, quotes = {*saved.marks}, {**saved.quotes}
    for post, quote in written:
        named = post.identity
        marks.add(named.mark)
        quotes[named.key] = _Quote(
            named.version, short_hash(quote), quote.count("\n") + 1
        )
    hashes = sorted(f"{key}{e.version}{e.hash}{e.lines}" for key, e in quotes.items())
    first = " ".join([_START, saved.kind, saved.circle, *sorted(marks), "-->"])
    return " ".join([f"{first}\n{_QUOTES_START}", *hashes, "-->"])


def _inline(text: str, *, ends_word: bool = True) -> str:
    return escaped_foreign(text, starts_line=False, ends_word=ends_word)
