"""Makes the rows of the preview: every text that posting some notes would send."""

from collections.abc import Callable, Mapping, Sequence

from consensus.records.contribution import Reference
from consensus.records.whole_note import without_post_links
from crdt.errors import ConflictError
from crdt.ids import NodeKey
from crdt.merging.line_difference import hunks
from daemon.api.circles import note_post_shapes as shapes
from daemon.circles.publishing.declined_posts import DeclinedPosts
from daemon.circles.publishing.edited_excerpts import digest_of
from daemon.circles.publishing.link_names import folded_name
from daemon.circles.publishing.note_drafts import (
    OfferedPost,
    default_excerpt,
    default_whole,
    offered_posts,
)
from daemon.circles.publishing.note_excerpts import MayName
from daemon.circles.publishing.note_parts import PostablePart, PostSource
from daemon.circles.publishing.own_posts import OwnPost, OwnPosts, PostChange
from daemon.circles.publishing.posted_folders import PostExtent, left_out, new_notes
from daemon.circles.publishing.responses import PostResponses
from fractality_client.messages import Message


class PreviewedNames:
    """Decides which names of unposted notes a preview shows, and lists them."""

    def __init__(self, own: OwnPosts, choice: shapes.LinkNameChoice | None) -> None:
        self._stored = own.link_names
        given = choice or shapes.LinkNameChoice(send=False)
        self.chosen = self._stored.after(given.names, send=given.send)
        self.compared: MayName | None = self.chosen.offers if choice else None
        """The names with which posts are compared to their notes."""
        self._met: dict[str, str] = {}

    def listing(self, name: str) -> bool:
        """Add a name to the list; return whether the texts show it."""
        self._met.setdefault(folded_name(name), name)
        return self.chosen.offers(name)

    def listed(self) -> list[shapes.LinkName]:
        found = (
            shapes.LinkName(
                e, self.chosen.choice(e) is not False, self._stored.choice(e) is None
            )
            for _, e in sorted(self._met.items())
        )
        return sorted(found, key=lambda each: not each.new)


def preview_items(
    own: OwnPosts,
    body: shapes.NotePreviewContent,
    keys: Sequence[NodeKey],
    names: PreviewedNames,
    responses: PostResponses,
) -> list[shapes.NotePreviewItem]:
    """Return a row for each note or heading; `keys` are the notes that `body` names."""
    ticks = {source_of(each): True for each in body.ticked}
    ticks |= {source_of(each): False for each in body.unticked}
    new = new_notes(own) if body.changed and body.with_new else {}
    if body.changed:
        sources = [*own.by_source, *map(PostSource, [*new][: shapes.MAX_ITEMS])]
        named = {*keys} if body.names_notes else {each.key for each in sources}
        found = (own.notes.part(each) for each in sources if each.key in named)
        parts = sorted(filter(None, found), key=lambda e: (e.note.path, e.note.key))
    else:
        parts = _named_parts(own, keys, headings=body.headings)
    titles = {source: post.title for source, post in own.by_source.items()}
    withdrawn = {
        each.source
        for each in parts
        if body.withdraw_unticked and ticks.get(each.source) is False
    }
    declined = _declined(own, body, parts)
    offered = offered_posts(
        parts, own.notes.resolve, titles, ticks, declined, withdrawn=withdrawn
    )
    titles |= {e.draft.source: e.draft.title for e in offered if e.is_ticked}
    references = {
        source: own.reference_for(source) for source in titles.keys() - withdrawn
    }

    def extent_of(source: PostSource) -> PostExtent:
        post = own.by_source.get(source)
        if body.whole or (post and post.whole):
            return "whole"
        if post is None:
            return new.get(source.key, "excerpt")
        return "title" if body.changed and post.excerpt is None else "excerpt"

    def related(source: PostSource) -> shapes.RelatedPost:
        return shapes.RelatedPost(source.key, source.heading, titles[source])

    items = []
    for each in offered:
        # A post also changes by its links to the notes that are posted with it.
        post, extent = own.by_source.get(each.part.source), extent_of(each.part.source)
        changes = (
            own.changes(post, each.part, references, names.compared) if post else []
        )
        if changes or post is None or not body.changed:
            is_sent = each.is_ticked and extent != "title"
            may_name = names.listing if is_sent else names.chosen.offers
            items.append(
                _item(
                    own,
                    each,
                    extent,
                    changes,
                    related=related,
                    references=references,
                    may_name=may_name,
                    responses=responses,
                )
            )
    return items


def source_of(named: shapes.NoteOrHeading | shapes.NotePostItem) -> PostSource:
    return PostSource(NodeKey(named.key), named.heading)


def _declined(
    own: OwnPosts, body: shapes.NotePreviewContent, parts: Sequence[PostablePart]
) -> set[PostSource]:
    """Return the rows that were unticked or withdrawn before, themselves or as a part
    of their note. Naming a single note is a new choice of that note.
    """
    declined, sources = DeclinedPosts(own), [each.source for each in parts]
    if len(body.keys) == 1 and not (body.folder or body.folders or body.tag):
        headings = (each for each in sources if each.heading is not None)
        return {e for e in headings if e in declined and declined.has_exactly(e)}
    notes = left_out(own, [*{each.key for each in sources}])
    return {each for each in sources if each in declined or each.key in notes}


def _named_parts(
    own: OwnPosts, keys: Sequence[NodeKey], *, headings: bool
) -> list[PostablePart]:
    parts: list[PostablePart] = []
    for key in keys:
        if headings:
            parts += own.notes.headings(key)
        elif part := own.notes.part(PostSource(key)):
            parts.append(part)
        if len(parts) > shapes.MAX_ITEMS:
            message = Message(
                "circle.too_many_to_preview",
                "These are more than {limit} notes or headings. Choose fewer.",
                limit=shapes.MAX_ITEMS,
            )
            raise ConflictError(message)
    return parts


def _item(
    own: OwnPosts,
    offered: OfferedPost,
    extent: PostExtent,
    changes: list[PostChange],
    *,
    related: Callable[[PostSource], shapes.RelatedPost],
    references: Mapping[PostSource, Reference],
    may_name: MayName,
    responses: PostResponses,
) -> shapes.NotePreviewItem:
    part, draft = offered.part, offered.draft
    post = own.by_source.get(part.source)
    default = default_excerpt(part, references, own.notes.resolve, may_name)
    posted = None if post is None else post.excerpt
    is_edited = post is not None and post.edit is not None
    is_bare = extent == "title"
    whole = (
        default_whole(part, references, own.notes.resolve, may_name)
        if extent == "whole"
        else ""
    )
    excerpt = posted if is_edited or is_bare else default
    return shapes.NotePreviewItem(
        key=part.source.key,
        heading=part.source.heading,
        path=part.note.path or part.note.title,
        title=draft.title,
        excerpt=excerpt,
        parent=None if is_bare or draft.parent is None else related(draft.parent),
        links=[] if is_bare else [*map(related, draft.links)],
        digest=digest_of(default, part.text),
        ticked=offered.is_ticked,
        reason=offered.reason,
        state="new" if post is None else "changed" if changes else "posted",
        changes=changes,
        posted_title=None if post is None else post.title,
        posted_excerpt=posted,
        edited=is_edited,
        default_excerpt=default,
        whole=whole or None,
        whole_too_long=whole is None,
        posted_whole=bool(post and post.whole),
        difference=_difference(post, excerpt, whole) if post and changes else [],
        posted_id=None if post is None else post.published.contribution.id.hex(),
        whole_changed=post is not None and not post.has_whole_note(whole),
        votes=responses.votes[post.published.contribution.id] if post else 0,
        replies=responses.replies[post.reference] if post else 0,
    )


def _difference(
    post: OwnPost, excerpt: str | None, whole: str | None
) -> list[shapes.ChangedLines]:
    texts = (post.whole, whole) if post.whole and whole else (post.excerpt, excerpt)
    old, new = (
        [*filter(str.strip, without_post_links(e or "").split("\n"))] for e in texts
    )
    return [
        shapes.ChangedLines(
            old[each.start : each.end], new[each.new_start : each.new_end]
        )
        for each in hunks(old, new)
    ]
