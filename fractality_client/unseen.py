"""The list of what other members changed in a shared space."""

from typing import Literal

import msgspec

from fractality_client.shapes import NodeSource


class MentionDocument(msgspec.Struct, frozen=True):
    """A new line that addresses the person."""

    kind: Literal["mention", "reply"]
    """`mention`: it has `@` and their name. `reply`: it follows theirs in a comment."""
    member: str
    """The member who added the line, by the signature of the change."""
    line: str
    """The first 200 characters of the line."""


class UnseenChange(msgspec.Struct, frozen=True):
    """A shared note or attachment that other members changed since the seen mark."""

    key: str
    label: str
    kind: Literal["new", "edited", "renamed", "deleted"]
    """A renamed note may have been edited, too."""
    members: list[str]
    """The members who changed the node, by the signatures of their changes."""
    certain: bool
    """If false, only some of `members` may be authors of the change."""
    arrived_at: str
    """When the node's last change reached this device."""
    former_name: str | None
    """If it was renamed: its former path in the shared folder, or its former label."""
    mention: MentionDocument | None
    source: NodeSource | msgspec.UnsetType = msgspec.UNSET


class UnseenList(msgspec.Struct, frozen=True):
    """All unseen changes of a space."""

    items: list[UnseenChange]
    """The changes: those with a `mention` first, then by arrival, the latest first."""
    position: str
    """Send it to mark these changes as seen, or to revert some, and no later ones."""
