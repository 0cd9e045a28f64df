"""The documents for reading the posts of a circle, and for marking them as seen."""

from typing import Annotated

import msgspec

from daemon.api.shapes import DEFAULT_LIMIT, Limit, Request
from fractality_client.shapes import CirclePost

type HexId = Annotated[str, msgspec.Meta(pattern="^[0-9a-f]{64}$(?!\n)")]


class ArrivedPostsQuery(Request, frozen=True):
    """Which posts of a circle to list."""

    author: HexId | None = None
    """Only the posts of the member with this id."""
    new: bool | None = None
    """Only unseen posts, or only the others."""
    q: Annotated[str, msgspec.Meta(max_length=1000)] | None = None
    """Only posts with all these words in their title, excerpt or whole note."""
    matches_first: bool = False
    """Begin with the posts that match a note of the person and have a text."""
    limit: Limit = DEFAULT_LIMIT
    cursor: str | None = None
    space: str | None = None


class PostingMemberDocument(msgspec.Struct, frozen=True):
    """A member with the number of their readable posts."""

    author: str
    alias: str
    mine: bool
    posts: int


class ArrivedPostList(msgspec.Struct, frozen=True):
    """Posts, the latest arrival on this device first."""

    items: list[CirclePost]
    total: int
    """The number of posts that the query selects, on all pages."""
    next: str | None
    mark: int
    """Send this as `up_to` to mark all posts that have arrived so far as seen."""
    members: list[PostingMemberDocument]
    """All members who have posts, whatever the query selects."""


class WholePostDocument(CirclePost, frozen=True, kw_only=True):
    """A post with its whole note."""

    text: str | None
    """The whole note as Markdown; null if there is none on this device."""
    links: dict[str, str]
    """For each `post:REFERENCE` in the text, the id of that post of the same author.
    References to withdrawn or hidden posts are left out."""
    author_gets_replies: bool
    """Always true."""


class SeenPostsContent(Request, frozen=True):
    """The posts or replies to mark as seen: give one of both fields."""

    ids: Annotated[list[HexId], msgspec.Meta(max_length=1000)] | None = None
    up_to: Annotated[int, msgspec.Meta(ge=0)] | None = None
    """The `mark` of a list of posts."""


class SeenPostsDocument(msgspec.Struct, frozen=True):
    """The result of marking posts as seen."""

    new_posts: int
    """The number of posts that are still unseen."""
