"""The folders of which a vault consists: its own, and those of shared spaces in it."""

import msgspec

from crdt.ids import NodeKey


class VaultPart(msgspec.Struct, frozen=True):
    """A notes folder of one space, and its place in a vault."""

    space: str
    source: str
    vault: str
    """The source of the personal notes folder."""
    path: str = ""
    """The folder's path in the vault; empty for the personal notes folder itself."""

    def path_of(self, item: str) -> str:
        """Return the path in the vault for a path in this folder."""
        return f"{self.path}/{item}" if self.path else item


class SpaceNode(msgspec.Struct, frozen=True):
    """A node of a certain space. Two spaces can have the same key."""

    space: str
    key: NodeKey
