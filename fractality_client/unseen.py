"""The list of what other members changed in a shared space."""

from typing import Literal

import msgspec

from fractality_client.shapes import NodeSource


class MentionDocument(msgspec.Struct, frozen=True):
    """A new line that addresses the person."""

    kind: Literal["mention", "reply"]
    """`mention`: it has `@` and their name. `reply`: it follows theirs in a comment."""
    member: str
    """Who added it, by the signature of the change."""
    line: str
    """Its first 200 characters."""


class UnseenChange(msgspec.Struct, frozen=True):
    """A note or attachment that differs from what the person last saw."""

    key: str
    label: str
    kind: Literal["new", "edited", "renamed", "deleted"]
    """A renamed note may have been edited, too."""
    members: list[str]
    """Who changed it, by the signatures of the changes."""
    certain: bool
    """If false, it may have been only one of `members`."""
    arrived_at: str
    """When its last change reached this device."""
    former_name: str | None
    """If it was renamed: its former path in the shared folder, or its former label."""
    mention: MentionDocument | None
    source: NodeSource | msgspec.UnsetType = msgspec.UNSET


class UnseenList(msgspec.Struct, frozen=True):
    """All unseen changes of a space."""

    items: list[UnseenChange]
    """Those with a `mention` first. Otherwise the last to arrive comes first."""
    position: str
    """Send it to mark these changes as seen, or to revert some, and no later ones."""
