"""Compares a person's posts in one circle with the notes that they were made from."""

from collections.abc import Collection, Container, Mapping, Sequence
from typing import Literal

import msgspec

from consensus.records.contribution import Reference
from consensus.records.excerpt import Excerpt
from consensus.records.whole_note import without_post_links
from crdt.graph.records import Metadata
from crdt.ids import NodeKey
from crdt.roster.circle_keys import CircleIdentity
from daemon.circles.publishing.edited_excerpts import decode_edit, digest_of
from daemon.circles.publishing.heading_references import (
    heading_reference,
    note_of_heading,
)
from daemon.circles.publishing.ledger import PublishedText
from daemon.circles.publishing.link_names import LinkNames
from daemon.circles.publishing.note_drafts import (
    default_excerpt,
    default_whole,
    draft_of,
)
from daemon.circles.publishing.note_excerpts import MayName, no_names
from daemon.circles.publishing.note_parts import PostablePart, PostSource
from daemon.circles.publishing.note_reading import NoteReading

type PostChange = Literal["title", "excerpt", "links", "whole"]


class OwnPost(msgspec.Struct, frozen=True):
    """A post of this person."""

    published: PublishedText
    source: PostSource | None
    """None if its note is deleted or merged, or is not on this device."""
    record: Excerpt | None
    edit: str | None
    """The hashes of the excerpt and its source text, if the excerpt was edited."""
    whole: str | None

    @property
    def reference(self) -> Reference:
        """The pseudonymous id of the post's source within the circle."""
        return self.published.contribution.reference

    @property
    def title(self) -> str:
        """The text of the post itself."""
        return self.published.contribution.text

    @property
    def excerpt(self) -> str | None:
        """Its excerpt, which may be empty; None if the title was posted alone."""
        if self.record is not None:
            return self.record.text
        return None if self.edit is None and self.whole is None else ""

    def has_whole_note(self, whole: str | None) -> bool:
        """Whether its whole note has the words of `whole`, whatever they link to."""
        return without_post_links(self.whole or "") == without_post_links(whole or "")


class OwnPosts:
    """The posts of a person, and the notes as they are now."""

    def __init__(
        self,
        identity: CircleIdentity,
        published: Sequence[PublishedText],
        excerpts: Mapping[bytes, Excerpt],
        *,
        whole_notes: Mapping[bytes, str],
        withdrawn: Collection[Reference],
        fields: Metadata,
        notes: NoteReading,
    ) -> None:
        """Find the note of each post; `fields` are those of the shared state node."""
        self.notes = notes
        self.withdrawn = withdrawn
        self.fields = fields
        self.identity = identity
        self.link_names = LinkNames(identity, fields)
        self.by_source: dict[PostSource, OwnPost] = {}
        self.by_reference: dict[Reference, OwnPost] = {}
        # Of merged notes, the post of the one that stayed comes first.
        for each in sorted(published, key=self._is_moved):
            post = each.contribution
            source, record = self._source_of(each), excerpts.get(post.id)
            source = None if source in self.by_source else source
            edit = decode_edit(fields, post.reference, record.text if record else "")
            own = OwnPost(each, source, record, edit, whole_notes.get(post.id))
            self.by_reference[post.reference] = own
            if source is not None:
                self.by_source[source] = own
        self.references = {at: each.reference for at, each in self.by_source.items()}

    def of_notes(self, keys: Container[NodeKey]) -> list[OwnPost]:
        """Return the posts of some notes and their headings, also of deleted notes."""
        return [
            each
            for each in self.by_reference.values()
            if (key := each.published.node) is not None
            and (key in keys or self.notes.last_key(key) in keys)
        ]

    def reference_for(self, source: PostSource) -> Reference:
        """Return the reference that a note or heading has, or gets if it is posted."""
        if source in self.by_source:
            return self.by_source[source].reference
        key = source.key
        while True:
            found = self.identity.reference(key)
            if source.heading is not None:
                secret = self.identity.reference_secret
                found = heading_reference(secret, found, source.heading)
            holder = self.by_reference.get(found)
            if holder is None or holder.source is None:
                return found
            key = NodeKey(f"{key}\n")  # a posted note had this key before a rename

    def part_of(self, post: OwnPost) -> PostablePart | None:
        """Return the note or heading of a post, None if it is gone."""
        return None if post.source is None else self.notes.part(post.source)

    def relatives(self, post: OwnPost) -> tuple[OwnPost | None, list[OwnPost]]:
        """Return a post's parent and linked posts, omitting withdrawn ones."""
        if post.record is None:
            return None, []
        held = self.by_reference
        links = [held[each] for each in post.record.links if each in held]
        return held.get(post.record.parent or b""), links

    def changes(
        self,
        post: OwnPost,
        part: PostablePart,
        public: Mapping[PostSource, Reference] | None = None,
        may_name: MayName | None = None,
    ) -> list[PostChange]:
        """Return the ways in which a post differs from its note. Manual edits of the
        excerpt do not count.

        `public` are the posts to which it may link, by default the present ones.
        Without `may_name`, it may have been sent with the allowed names or with none.
        """
        public = self.references if public is None else public
        found = self._changes(post, part, public, may_name or self.link_names.allows)
        if found and may_name is None and self.link_names.are_sent:
            return min(found, self._changes(post, part, public, no_names), key=len)
        return found

    def _changes(
        self,
        post: OwnPost,
        part: PostablePart,
        public: Mapping[PostSource, Reference],
        may_name: MayName,
    ) -> list[PostChange]:
        found: list[PostChange] = [] if post.title == part.title else ["title"]
        if post.excerpt is None:
            return found
        resolve = self.notes.resolve
        draft = draft_of(part, public, resolve, may_name)
        parent, linked = self.relatives(post)
        links = {each.source for each in linked}
        if post.edit is not None:
            is_same = post.edit == digest_of(post.excerpt, part.text)
        else:  # a linked note that was posted later changes only the links
            is_same = post.excerpt == draft.excerpt or post.excerpt == default_excerpt(
                part, {*filter(None, links)}, resolve, may_name
            )
        if not is_same:
            found.append("excerpt")
        if (parent and parent.source, links) != (draft.parent, {*draft.links}):
            found.append("links")
        if post.whole and post.whole != default_whole(part, public, resolve, may_name):
            found.append("whole")
        return found

    def _is_moved(self, text: PublishedText) -> bool:
        own = text.node and self.identity.reference(text.node)
        return own != text.contribution.reference

    def _source_of(self, text: PublishedText) -> PostSource | None:
        key = None if text.node is None else self.notes.present_key(text.node)
        if key is None:
            return None
        secret, post = self.identity.reference_secret, text.contribution
        note = note_of_heading(secret, post.reference)
        if note is None:
            return PostSource(key)
        if heading_reference(secret, note, post.text) != post.reference:
            # A program has posted it under another title.
            for each in self.notes.headings(key):
                if heading_reference(secret, note, each.title) == post.reference:
                    return each.source
        return PostSource(key, post.text)
