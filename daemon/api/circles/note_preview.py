"""Makes the rows of the preview: every text that posting some notes would send."""

from collections.abc import Mapping, Sequence

from consensus.records.contribution import Reference
from crdt.errors import ConflictError
from crdt.ids import NodeKey
from daemon.api.circles import note_post_shapes as shapes
from daemon.circles.publishing.declined_posts import DeclinedPosts
from daemon.circles.publishing.edited_excerpts import digest_of
from daemon.circles.publishing.note_drafts import (
    OfferedPost,
    default_whole,
    offered_posts,
)
from daemon.circles.publishing.note_parts import PostablePart, PostSource
from daemon.circles.publishing.own_posts import OwnPosts
from daemon.circles.publishing.posted_folders import PostExtent, left_out, new_notes
from fractality_client.messages import Message


def preview_items(
    own: OwnPosts, body: shapes.NotePreviewContent, keys: Sequence[NodeKey]
) -> list[shapes.NotePreviewItem]:
    """Return a row for each note or heading; `keys` are the notes that `body` names."""
    ticks = {source_of(each): True for each in body.ticked}
    ticks |= {source_of(each): False for each in body.unticked}
    new = new_notes(own) if body.changed and body.with_new else {}
    if body.changed:
        sources = [*own.by_source, *map(PostSource, [*new][: shapes.MAX_ITEMS])]
        named = {*keys} if body.names_notes else {each.key for each in sources}
        parts = _changed_parts(own, [each for each in sources if each.key in named])
    else:
        parts = _named_parts(own, keys, headings=body.headings)
    titles = {source: post.title for source, post in own.by_source.items()}
    offered = offered_posts(
        parts, own.notes.resolve, titles, ticks, _declined(own, body, parts)
    )
    titles |= {e.draft.source: e.draft.title for e in offered if e.is_ticked}
    references = {source: own.reference_for(source) for source in titles}

    def extent_of(source: PostSource) -> PostExtent:
        post = own.by_source.get(source)
        if body.whole or (post and post.whole):
            return "whole"
        if post is None:
            return new.get(source.key, "excerpt")
        return "title" if body.changed and post.excerpt is None else "excerpt"

    return [
        _item(own, each, extent_of(each.part.source), titles, references)
        for each in offered
    ]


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


def _changed_parts(own: OwnPosts, sources: Sequence[PostSource]) -> list[PostablePart]:
    parts = [
        part
        for part in filter(None, map(own.notes.part, sources))
        if (post := own.by_source.get(part.source)) is None or own.changes(post, part)
    ]
    return sorted(parts, key=lambda each: (each.note.path, each.note.key))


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
    titles: Mapping[PostSource, str],
    references: Mapping[PostSource, Reference],
) -> shapes.NotePreviewItem:
    def related(source: PostSource) -> shapes.RelatedPost:
        return shapes.RelatedPost(source.key, source.heading, titles[source])

    part, draft = offered.part, offered.draft
    post = own.by_source.get(part.source)
    changes = [] if post is None else own.changes(post, part)
    posted = None if post is None else post.excerpt
    is_edited = post is not None and post.edit is not None
    is_bare = extent == "title"
    whole = (
        default_whole(part, references, own.notes.resolve) if extent == "whole" else ""
    )
    return shapes.NotePreviewItem(
        key=part.source.key,
        heading=part.source.heading,
        path=part.note.path or part.note.title,
        title=draft.title,
        excerpt=posted if is_edited or is_bare else draft.excerpt,
        parent=None if is_bare or draft.parent is None else related(draft.parent),
        links=[] if is_bare else [*map(related, draft.links)],
        digest=digest_of(draft.excerpt, part.text),
        ticked=offered.is_ticked,
        reason=offered.reason,
        state="new" if post is None else "changed" if changes else "posted",
        changes=changes,
        posted_title=None if post is None else post.title,
        posted_excerpt=posted,
        edited=is_edited,
        default_excerpt=draft.excerpt,
        whole=whole or None,
        whole_too_long=whole is None,
        posted_whole=bool(post and post.whole),
    )
