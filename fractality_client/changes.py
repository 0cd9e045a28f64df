"""The answers of the feed of changes."""

from typing import Literal

import msgspec

from fractality_client.shapes import NodeDocument


class ChangedNode(msgspec.Struct, frozen=True):
    """An entry in the feed of changes: a node that was changed, deleted or erased."""

    key: str
    """The key of the node."""
    change: Literal["changed", "deleted", "erased"]
    """`changed`: it is new or restored, or has other fields, text or path. `deleted`:
    it is in the trash, or no longer in the program's scope. `erased`: it was erased,
    or its earlier versions were. If it still exists, a later item has it."""
    node: NodeDocument | msgspec.UnsetType = msgspec.UNSET
    """The node as it is now; set only if it has `changed`."""


class ChangeList(msgspec.Struct, frozen=True):
    """A page of the feed of changes."""

    items: list[ChangedNode]
    """The oldest change first."""
    position: str
    """The feed's cursor. Store it once the items are handled, and send it
    as `since`.
    """
    more: bool
    """Whether more changes are waiting."""
