"""Turns notes and headings into titles, excerpts, parents and links, without any I/O.

Rule: a note that is not public is no parent and no link, and a link to it shows no name
in an excerpt. Public is what is posted already, or is posted at the same time.
"""

import re
from collections import Counter
from collections.abc import Callable, Container, Iterator, Mapping, Sequence
from typing import Final, Literal, TypeAlias
from urllib.parse import unquote

import msgspec

from consensus.records.excerpt import MAX_LINKS
from consensus.records.published_text import MAX_TEXT_BYTES
from crdt.errors import InvalidError
from crdt.ids import NodeKey
from daemon.circles.publishing.note_excerpts import excerpt_of, says_nothing
from daemon.circles.publishing.note_parts import (
    PostableNote,
    PostablePart,
    PostSource,
    shown_markdown,
)
from daemon.circles.publishing.publishing import publishable
from daemon.formats.markdown.links import (
    Dialect,
    MarkdownLink,
    named_places,
    possible_links,
)
from daemon.formats.markdown.parse_cache import ParseCache

ResolveLink: TypeAlias = Callable[[PostableNote, MarkdownLink], NodeKey | None]
"""Returns the existing note that a link in a note means."""
UntickedReason: TypeAlias = Literal[
    "too_long",
    "not_one_line",
    "template",
    "says_nothing",
    "single_word",
    "repeated",
    "names_note",
]
UNPOSTABLE: Final = frozenset({"too_long", "not_one_line"})
_UNSPACED: Final = re.compile(r"[\u0e00-\u0eff\u3040-\u30ff\u3400-\u9fff]{5}")
"""Several words of a script that has no spaces."""
_WORDED_LINK: Final = re.compile(
    r"\[\[(?P<name>[^\[\]|\n]{1,500})\|(?P<alias>[^\[\]\n]{0,500})\]\]"
    r"|\[(?P<words>[^\[\]\n]{0,500})\]\((?!<?\w++:)(?:<(?P<bracketed>[^<>\n]{1,999})>"
    r"|(?P<path>(?:[^\s()]|\([^\s()]{0,99}\)){1,999}+))(?: ++\"[^\"\n]{0,500}\")?\)"
)
_TARGET: Final = re.compile(r"\[\[([^\[\]|\n]{1,500})")
_EXCERPTS: Final = ParseCache[str](2_000_000, lambda excerpt: 500 + len(excerpt))
"""Each tick in a preview, and each list of posts, needs hundreds of them again."""


class PostDraft(msgspec.Struct, frozen=True):
    """What posting a note or a heading sends, unless its author edits the excerpt."""

    source: PostSource
    title: str
    excerpt: str
    parent: PostSource | None
    links: Sequence[PostSource]


class OfferedPost(msgspec.Struct, frozen=True):
    """A row of a preview."""

    part: PostablePart
    draft: PostDraft
    is_ticked: bool
    reason: UntickedReason | None
    """Why it starts unticked."""


def offered_posts(
    parts: Sequence[PostablePart],
    resolve: ResolveLink,
    posted: Mapping[PostSource, str],
    ticks: Mapping[PostSource, bool],
) -> list[OfferedPost]:
    """Return a row for each part; of equal headings in one note, for the first.

    `posted` has the titles that are posted already, `ticks` what the person has chosen.
    """
    first: dict[PostSource, PostablePart] = {}
    for part in parts:
        first.setdefault(part.source, part)
    uses = Counter(part.title.casefold() for part in parts)
    uses.update(title.casefold() for at, title in posted.items() if at not in first)
    notes = {part.note.key: part.note for part in parts}
    templates = {key for key, note in notes.items() if note.is_template}

    def reason_of(part: PostablePart) -> UntickedReason | None:
        if (fault := title_fault(part.title)) or part.source in posted:
            return fault
        if part.note.key in templates:
            return "template"
        if says_nothing(part.title):
            return "says_nothing"
        return _against_heading(part, uses, posted, resolve)

    reasons = {source: reason_of(part) for source, part in first.items()}
    ticked = {
        source
        for source, reason in reasons.items()
        if reason not in UNPOSTABLE and ticks.get(source, reason is None)
    }
    public = ticked | posted.keys()
    return [
        OfferedPost(part, draft_of(part, public, resolve), at in ticked, reasons[at])
        for at, part in first.items()
    ]


def draft_of(
    part: PostablePart, public: Container[PostSource], resolve: ResolveLink
) -> PostDraft:
    """Return what a part sends if `public` are the only other posts of its author."""
    linked = [*_linked(part, f"{part.written}\n{shown_markdown(part.text)}", resolve)]
    if part.source.heading is None:
        linked += map(PostSource, part.note.linked)
    links = [e for e in dict.fromkeys(linked) if e in public and e != part.source]
    parent = next((each for each in part.above if each in public), None)
    excerpt = default_excerpt(part, public, resolve)
    return PostDraft(part.source, part.title, excerpt, parent, links[:MAX_LINKS])


def default_excerpt(
    part: PostablePart, public: Container[PostSource], resolve: ResolveLink
) -> str:
    """Return the first prose of a part, without the names of notes that are private."""

    def is_private(target: str) -> bool:
        meant = _meant(part, target, resolve)
        return meant is not None and meant != part.source and meant not in public

    return _excerpt(part.text, is_private)


def as_default(
    part: PostablePart,
    excerpt: str,
    public: Container[PostSource],
    resolve: ResolveLink,
) -> str | None:
    """Return `excerpt` if it is the default for any public notes, and else None.

    If it names a note that is not in `public`, that name is taken out. This happens
    when a program leaves out a row of a preview.
    """
    folded, private = excerpt.casefold(), set[str]()

    def was_private(target: str) -> bool:
        meant = _meant(part, target, resolve)
        if meant is None or meant == part.source:
            return False
        name = _name_in(target)
        is_shown = bool(name) and name.casefold() in folded
        if is_shown and meant not in public:
            private.add(name)
        return not is_shown

    if excerpt == default_excerpt(part, public, resolve):
        return excerpt
    if excerpt != _excerpt(part.text, was_private):
        return None
    for name in sorted(private, key=len, reverse=True):
        excerpt = re.sub(rf"(?i)(?<![A-Za-z]){re.escape(name)}", "…", excerpt)
    return excerpt


def title_fault(title: str) -> UntickedReason | None:
    """Return why a title cannot be posted, None if it can."""
    try:
        publishable(title)
    except InvalidError:
        return "too_long" if len(title.encode()) > MAX_TEXT_BYTES else "not_one_line"
    return None


def _against_heading(
    part: PostablePart,
    uses: Mapping[str, int],
    posted: Container[PostSource],
    resolve: ResolveLink,
) -> UntickedReason | None:
    if part.source.heading is None:
        return None
    if " " not in part.title and not _UNSPACED.search(part.title):
        return "single_word"
    if uses[part.title.casefold()] > 1:
        return "repeated"
    is_named = any(each not in posted for each in _linked(part, part.written, resolve))
    return "names_note" if is_named else None


def _linked(
    part: PostablePart, text: str, resolve: ResolveLink
) -> Iterator[PostSource]:
    for *_, link in named_places(text, Dialect.OBSIDIAN):
        if (key := resolve(part.note, link)) is not None:
            yield PostSource(key)


def _meant(part: PostablePart, target: str, resolve: ResolveLink) -> PostSource | None:
    for link in possible_links(target, Dialect.OBSIDIAN):
        if (key := resolve(part.note, link)) is not None:
            return PostSource(key)
    return None


def _excerpt(text: str, is_private: Callable[[str], bool]) -> str:
    """Return the first prose, also without a private name in the words of a link."""

    def simplified(link: re.Match[str]) -> str:
        target = link["name"] or unquote(link["bracketed"] or link["path"])
        alias = link["alias"] or link["words"] or ""
        is_named = _name_in(target).casefold() in alias.casefold()
        is_bare = not alias or (is_named and is_private(target))
        return f"[[{target}]]" if is_bare else f"[[{target}|{alias}]]"

    text = _WORDED_LINK.sub(simplified, text)
    shown = frozenset(each for each in _TARGET.findall(text) if not is_private(each))
    return _EXCERPTS.get(
        text, shown, lambda: excerpt_of(text, is_private=lambda each: each not in shown)
    )


def _name_in(target: str) -> str:
    return target.partition("#")[0].rpartition("/")[2].removesuffix(".md")
