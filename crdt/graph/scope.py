"""Limits what a program may use to some types, networks and folders of nodes."""

from typing import Final, Self

import msgspec

from crdt.errors import OutOfScopeError
from crdt.graph.origin import path_in
from crdt.graph.records import DEFAULT_NETWORK, Metadata, Node
from fractality_client.messages import Message


class NodeScope(msgspec.Struct, frozen=True):
    """Includes nodes of certain types in certain networks and folders."""

    types: tuple[str, ...] = ()
    """Empty for all types."""
    networks: tuple[str, ...] = ()
    """Empty for all networks."""
    folders: tuple[str, ...] = ()
    """Each is a source, or a source and a path in it: `notes/Inbox`. Empty for all
    nodes, also those without a file."""

    @classmethod
    def of(cls, node_type: str | None = None, network: str | None = None) -> Self:
        """Return the scope of one type in one network; None stands for all."""
        return cls(
            () if node_type is None else (node_type,),
            () if network is None else (network,),
        )

    @property
    def limits_kinds(self) -> bool:
        """Whether the scope restricts types or networks, and so can hide any file."""
        return bool(self.types or self.networks)

    @property
    def usual_network(self) -> str:
        """The network of a new note."""
        is_allowed = not self.networks or DEFAULT_NETWORK in self.networks
        return DEFAULT_NETWORK if is_allowed else self.networks[0]

    def has(self, node: Node) -> bool:
        """Whether the scope includes a node."""
        return self.includes(node.type, node.network, node.metadata)

    def includes(self, node_type: str, network: str, metadata: Metadata) -> bool:
        """Whether the scope includes a node with these fields."""
        return self.admits(node_type, network) and (
            not self.folders or self.covers(path_in(metadata).rpartition("/")[0])
        )

    def admits(self, node_type: str, network: str) -> bool:
        """Whether the scope allows this type and network, whatever the folder."""
        return (not self.types or node_type in self.types) and (
            not self.networks or network in self.networks
        )

    def covers(self, folder: str) -> bool:
        """Whether the scope allows this folder, whatever the type and network."""
        return not self.folders or any(
            f"{folder}/".startswith(f"{each}/") for each in self.folders
        )

    def check(self, node_type: str, network: str, metadata: Metadata) -> None:
        """Raise `OutOfScopeError` unless it includes a node with these fields."""
        if not self.includes(node_type, network, metadata):
            raise self.refusal()

    def refusal(self) -> OutOfScopeError:
        """Return the error for a write outside the scope; it reveals only the scope."""
        limits = {
            "types": self.types,
            "networks": self.networks,
            "folders": self.folders,
        }
        named = (f"{kind}: {', '.join(e)}" for kind, e in limits.items() if e)
        message = Message(
            "program.write_out_of_scope",
            "This program may only write nodes of its {scope}.",
            scope="; ".join(named),
        )
        return OutOfScopeError(message)


EVERYTHING: Final = NodeScope()
