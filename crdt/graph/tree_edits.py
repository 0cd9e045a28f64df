"""The edits of a tree of `child` edges, in the form of the API."""

from typing import Final

import msgspec

MAX_EDITS: Final = 10_000
CROSS_LINK: Final = "related"
type AfterSibling = str | msgspec.UnsetType | None
"""The sibling to follow, or None for the first place. If it is absent or no sibling,
this means the last place."""


class TopicEdit(
    msgspec.Struct, frozen=True, forbid_unknown_fields=True, tag_field="op"
):
    """The base of all edits."""

    key: str


class AddTopic(TopicEdit, frozen=True, tag="add"):
    """Create a node of the type `topic`."""

    label: str
    parent: str
    after: AfterSibling = msgspec.UNSET
    body: str | msgspec.UnsetType = msgspec.UNSET


class RenameTopic(TopicEdit, frozen=True, tag="rename"):
    """Change the label of a node."""

    label: str


class MoveTopic(TopicEdit, frozen=True, tag="move"):
    """Move a node from one parent to another, or among its siblings."""

    source: str | None = msgspec.field(name="from")
    """The parent that it leaves; null for all of them."""
    parent: str
    after: AfterSibling = msgspec.UNSET


class AttachTopic(TopicEdit, frozen=True, tag="attach"):
    """Give an existing node a further parent."""

    parent: str
    after: AfterSibling = msgspec.UNSET


class DeleteTopic(TopicEdit, frozen=True, tag="delete"):
    """Move a branch to the trash. Notes and nodes with other parents stay."""

    source: str = msgspec.field(name="from")


class LinkTopic(TopicEdit, frozen=True, tag="link"):
    """Draw a cross link: an edge of the type `related`."""

    to: str


class UnlinkTopic(TopicEdit, frozen=True, tag="unlink"):
    """Remove the edge of the type `related` to a node."""

    to: str


type TreeEdit = (
    AddTopic
    | RenameTopic
    | MoveTopic
    | AttachTopic
    | DeleteTopic
    | LinkTopic
    | UnlinkTopic
)
