"""The documents for matches, topics with their excerpts, the map, and saved notes."""

from typing import Annotated, Literal

import msgspec

from daemon.api.shapes import DEFAULT_LIMIT, Limit, Request
from fractality_client.shapes import CirclePost, PostMatch, WithMessages


class NoteMatchesQuery(Request, frozen=True):
    """Where to look for the matches of a note."""

    circle: str | None = None
    """The id or name of a circle; by default all of the person's."""
    space: str | None = None


class CircleMatchesQuery(Request, frozen=True):
    """Which of the person's notes with matches to list."""

    posted: bool | None = None
    """Only posted notes, or only unposted ones."""
    limit: Limit = DEFAULT_LIMIT
    cursor: str | None = None
    space: str | None = None


class TopicsQuery(Request, frozen=True):
    """Which topics to list."""

    gaps: bool = False
    """Only those that the person has no note on, the closest to their notes first."""
    limit: Limit = DEFAULT_LIMIT
    cursor: str | None = None
    space: str | None = None


class PostSearchQuery(Request, frozen=True):
    """A search among the posts of other members."""

    q: Annotated[str, msgspec.Meta(min_length=1, max_length=1000)]
    circle: str | None = None
    limit: Limit = 10
    space: str | None = None


class OwnNoteDocument(msgspec.Struct, frozen=True):
    """One of the person's notes."""

    key: str
    label: str


class SavedNoteDocument(OwnNoteDocument, frozen=True):
    """A note that was saved from a circle."""

    later_posts: int
    """How many posts saving again would add or update."""
    updated_posts: int = 0
    """How many of these the note has in an earlier version."""


class SavedPostDocument(SavedNoteDocument, frozen=True, kw_only=True):
    """A note that was saved from one post."""

    post: str
    """The key of the post."""


class SavedPostList(msgspec.Struct, frozen=True):
    """The notes that were saved from posts which are still in the circle."""

    items: list[SavedPostDocument]
    next: None = None


class SavedMemberPosts(msgspec.Struct, frozen=True):
    """How many notes were made or updated from the posts of a member."""

    added: int
    updated: int
    unchanged: int


class MatchingProgress(WithMessages, frozen=True, kw_only=True):
    """The progress of matching the person's notes with a circle's posts."""

    pending: int
    """How many texts are still to be embedded; `matches.changed` follows."""
    cause: str | None
    """Why nothing can be compared, such as a missing model."""


class NoteMatchList(MatchingProgress, frozen=True):
    """The posts that match a note, the best first: one of each member at most."""

    items: list[PostMatch]
    next: None = None
    saved_from: str | None = None
    """The id of the circle from which the note was saved; it then has no matches."""


class MatchedNoteDocument(OwnNoteDocument, frozen=True):
    """A note with its matches in one circle."""

    posted: bool
    matches: list[PostMatch]


class MatchedNoteList(MatchingProgress, frozen=True):
    """Notes with matches, those with most first."""

    items: list[MatchedNoteDocument]
    total: int
    next: str | None


class CirclePostList(msgspec.Struct, frozen=True):
    """Posts of other members: first those with all words, then similar ones."""

    items: list[CirclePost]
    next: None = None


class TopicSummary(msgspec.Struct, frozen=True):
    """A consensus node, as this person sees it."""

    key: str
    label: str
    titles: list[str]
    """The label, and one more title of its posts if that names something else."""
    people: int
    holders: list[str]
    """The aliases of the other members who have a post in it."""
    mine: bool
    """Whether this person has a post in it."""
    notes: list[OwnNoteDocument]
    """The person's notes that are posted in it, or that match one of its posts."""
    saved: SavedNoteDocument | None


class CircleTopicDocument(TopicSummary, frozen=True):
    """A topic with its posts and their excerpts."""

    post_count: int
    posts: list[CirclePost]
    """The posts, beginning with one per member; only a few in a list of topics."""


class CircleTopicList(MatchingProgress, frozen=True):
    """Topics, those of most people first."""

    items: list[CircleTopicDocument]
    total: int
    next: str | None


class PlacedTopicDocument(TopicSummary, frozen=True):
    """A topic at its place in the map."""

    parent: str | None
    reason: Literal["parent", "link", "suggested"] | None
    """Whether authors chose the parent topic, or only link to it. `suggested` is not
    returned.
    """
    agreeing: int
    """How many people gave that parent or link."""


class TopicLinkDocument(msgspec.Struct, frozen=True):
    """A cross link between two topics, of which neither is the other's parent."""

    ends: list[str]
    """The keys of both topics."""
    people: int


class TopicGroupDocument(msgspec.Struct, frozen=True):
    """Similar topics at the top of the map, which stand side by side in a branch."""

    label: str
    topics: list[str]


class CircleMapDocument(msgspec.Struct, frozen=True):
    """The consensus mind map."""

    topics: list[PlacedTopicDocument]
    """All topics, each after its parent."""
    links: list[TopicLinkDocument]
    hash: str
    """A hash of the topics, their parents and links; equal for members in sync."""
    saved: SavedNoteDocument | None
    groups: list[TopicGroupDocument]


class SavingDocument(OwnNoteDocument, frozen=True):
    """The note into which a post, a topic or the mind map was saved."""

    added: int
    """How many posts were written into it."""
