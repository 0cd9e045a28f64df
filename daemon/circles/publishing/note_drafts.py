"""Turns notes and headings into titles, excerpts, parents and links, without any I/O.

Rule: only a public note can be a parent or link target. An excerpt shows the name in a
link only if that leads to a public note: otherwise it might reveal an ignored or erased
one. A note is public if it is posted already, or is posted at the same time. The author
can allow other names, as plain words.
"""

import re
from collections import Counter
from collections.abc import Callable, Container, Iterable, Iterator, Mapping, Sequence
from functools import partial
from typing import Final, Literal

import msgspec

from consensus.records.contribution import Reference
from consensus.records.excerpt import MAX_LINKS
from consensus.records.published_text import MAX_TEXT_BYTES
from consensus.records.whole_note import MAX_WHOLE_NOTE_BYTES
from crdt.errors import InvalidError
from crdt.ids import NodeKey
from daemon.circles.publishing.generic_titles import numbered_series, says_nothing
from daemon.circles.publishing.note_excerpts import (
    MayName,
    excerpt_of,
    has_text,
    name_in,
    no_names,
    whole_text,
)
from daemon.circles.publishing.note_parts import (
    PostableNote,
    PostablePart,
    PostSource,
)
from daemon.circles.publishing.publishing import publishable
from daemon.circles.publishing.saved_notes import saved_posts
from daemon.formats.markdown.links import (
    Dialect,
    MarkdownLink,
    possible_links,
)
from daemon.formats.markdown.visible_inline import VISIBLE_LINK

type ResolveLink = Callable[[PostableNote, MarkdownLink], NodeKey | None]
"""Returns the existing note to which a link in a note resolves."""
type UntickedReason = Literal[
    "too_long",
    "not_one_line",
    "template",
    "saved_topic",
    "empty",
    "says_nothing",
    "single_word",
    "repeated",
    "names_note",
    "declined",
]
UNPOSTABLE: Final = frozenset({"too_long", "not_one_line"})
_UNSPACED: Final = re.compile(r"[\u0e00-\u0eff\u3040-\u30ff\u3400-\u9fff]{5}")
"""Several words of a script that has no spaces."""


class PostDraft(msgspec.Struct, frozen=True):
    """The content to post for a note or heading, before any edit of its excerpt."""

    source: PostSource
    title: str
    excerpt: str
    parent: PostSource | None
    links: Sequence[PostSource]


class OfferedPost(msgspec.Struct, frozen=True):
    """A note or heading as a row in the preview of a bulk post."""

    part: PostablePart
    draft: PostDraft
    is_ticked: bool
    reason: UntickedReason | None
    """Why the row is initially unselected."""


def offered_posts(
    parts: Sequence[PostablePart],
    resolve: ResolveLink,
    posted: Mapping[PostSource, str],
    ticks: Mapping[PostSource, bool],
    declined: Container[PostSource] = (),
    *,
    withdrawn: Iterable[PostSource] = (),
) -> list[OfferedPost]:
    """Return a preview row for each part; of equal headings in one note, only for the
    first.

    `posted` has the titles that are posted already, `ticks` the person's selections,
    and `declined` the rows that the person unticked or withdrew before. No text names
    the posts that are about to be `withdrawn`.
    """
    first: dict[PostSource, PostablePart] = {}
    for part in parts:
        first.setdefault(part.source, part)
    uses = Counter(part.title.casefold() for part in parts)
    uses.update(title.casefold() for at, title in posted.items() if at not in first)
    notes = {part.note.key: part.note for part in parts}
    of_notes = {key: _against_text(note) for key, note in notes.items()}
    series = numbered_series([*(part.title for part in parts), *posted.values()])

    def reason_of(part: PostablePart) -> UntickedReason | None:
        if (fault := title_fault(part.title)) or part.source in posted:
            return fault
        linked = _linked(part, part.written, resolve)
        is_named = any(each != part.source and each not in posted for each in linked)
        return (
            of_notes[part.note.key]
            or ("says_nothing" if part.title in series else None)
            or _against_part(part)
            or _against_heading(part, uses)
            or ("names_note" if is_named else None)
        )

    reasons: dict[PostSource, UntickedReason | None] = {
        source: reason_of(part) or ("declined" if source in declined else None)
        for source, part in first.items()
    }
    ticked = {
        source
        for source, reason in reasons.items()
        if reason not in UNPOSTABLE and ticks.get(source, reason is None)
    }
    public = ticked | (posted.keys() - withdrawn)
    return [
        OfferedPost(part, draft_of(part, public, resolve), at in ticked, reasons[at])
        for at, part in first.items()
    ]


def draft_of(
    part: PostablePart,
    public: Container[PostSource],
    resolve: ResolveLink,
    may_name: MayName = no_names,
) -> PostDraft:
    """Draft the post for a note or heading. Its parent, links and excerpt refer only to
    the sources in `public`.
    """
    texts = part.written, *(each.text for each in part.blocks)
    linked = [each for each in _linked(part, "\n".join(texts), resolve) if each]
    if part.source.heading is None:
        linked += map(PostSource, part.note.linked)
    links = [e for e in dict.fromkeys(linked) if e in public and e != part.source]
    parent = next((each for each in part.above if each in public), None)
    excerpt = default_excerpt(part, public, resolve, may_name)
    return PostDraft(part.source, part.title, excerpt, parent, links[:MAX_LINKS])


def default_excerpt(
    part: PostablePart,
    public: Container[PostSource],
    resolve: ResolveLink,
    may_name: MayName = no_names,
) -> str:
    """Return the start of a note or heading, hiding link names not in `public`."""
    return excerpt_of(
        part.blocks,
        is_private=partial(_is_private, part, public, resolve),
        may_name=may_name,
    )


def default_whole(
    part: PostablePart,
    public: Mapping[PostSource, Reference],
    resolve: ResolveLink,
    may_name: MayName = no_names,
) -> str | None:
    """Return the whole text of a part with links to `public`; None if too long."""

    def reference_of(target: str) -> Reference | None:
        meant = _meant(part, target, resolve)
        return None if meant is None or meant == part.source else public.get(meant)

    is_private = partial(_is_private, part, public, resolve)
    text = whole_text(part.blocks, is_private, reference_of, may_name)
    return text if len(text.encode()) <= MAX_WHOLE_NOTE_BYTES else None


def _is_private(
    part: PostablePart, public: Container[PostSource], resolve: ResolveLink, target: str
) -> bool:
    meant = _meant(part, target, resolve)
    return meant != part.source and (meant is None or meant not in public)


def as_default(
    part: PostablePart,
    excerpt: str,
    public: Container[PostSource],
    resolve: ResolveLink,
    may_name: MayName = no_names,
) -> str | None:
    """Return `excerpt` if it is the part's default excerpt for some set of public
    notes; else None.

    If it names a note that is not in `public`, that name is taken out. This happens
    when a program leaves out a row of a preview.
    """
    folded, private = excerpt.casefold(), set[str]()

    def was_private(target: str) -> bool:
        meant = _meant(part, target, resolve)
        if meant is None or meant == part.source:
            return meant is None
        name = name_in(target)
        is_shown = bool(name) and name.casefold() in folded
        if is_shown and meant not in public and not may_name(name):
            private.add(name)
        return not is_shown

    if excerpt == default_excerpt(part, public, resolve, may_name):
        return excerpt
    if excerpt != excerpt_of(part.blocks, is_private=was_private, may_name=may_name):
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


def against_note(part: PostablePart) -> UntickedReason | None:
    """Return why a note starts unticked in the preview, regardless of other posts."""
    return title_fault(part.title) or _against_text(part.note) or _against_part(part)


def _against_text(note: PostableNote) -> UntickedReason | None:
    if note.is_template:
        return "template"
    return "saved_topic" if saved_posts(note.body) else None


def _against_part(part: PostablePart) -> UntickedReason | None:
    if says_nothing(part.title):
        return "says_nothing"
    # A node without a file may be a statement, and a heading may be a parent.
    is_file = part.source.heading is None and part.note.path
    return "empty" if is_file and not has_text(part.blocks) else None


def _against_heading(
    part: PostablePart, uses: Mapping[str, int]
) -> UntickedReason | None:
    if part.source.heading is None:
        return None
    if " " not in part.title and not _UNSPACED.search(part.title):
        return "single_word"
    return "repeated" if uses[part.title.casefold()] > 1 else None


def _linked(
    part: PostablePart, text: str, resolve: ResolveLink
) -> Iterator[PostSource | None]:
    """Yield the note of each link to another note, or None if there is no such note."""
    for link in VISIBLE_LINK.finditer(text):
        if name_in(link["target"]):
            yield _meant(part, link["target"], resolve)


def _meant(part: PostablePart, target: str, resolve: ResolveLink) -> PostSource | None:
    for link in possible_links(target, Dialect.OBSIDIAN):
        if (key := resolve(part.note, link)) is not None:
            return PostSource(key)
    return None
