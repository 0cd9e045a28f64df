"""Builds the commands that import an item into its node, and classifies their outcomes.

Imports of whole sources and of single notes both use this module.
"""

from collections.abc import Sequence

import msgspec

from crdt.graph.commands import DropItem, MoveItem, SourceCommand, TakeItem, TakeLinks
from crdt.graph.origin import Origin
from crdt.graph.records import Metadata
from crdt.ids import NodeKey
from crdt.replica.commands.outcome import Outcome
from daemon.notes.imports.importing import ItemRefusal, fitting_node
from daemon.notes.imports.parts import ReadItem
from daemon.notes.links.targets import TextEdges


def taking(
    source: str, item: ReadItem, key: NodeKey, own: Metadata, *, is_trial: bool = False
) -> tuple[TakeItem, Sequence[ItemRefusal]]:
    """Return the command that imports an item into the node `key`, and refusals for
    invalid fields.
    """
    node, odd = fitting_node(item.node)
    place, written = item.place, item.written
    origin = Origin(source, item.name)
    if place is not None:
        origin = Origin(source, item.name, place.front or None, place.form)
    take = TakeItem(
        source=source,
        item=item.name,
        is_trial=is_trial,
        node=msgspec.structs.replace(node, key=key),
        text=item.text,
        origin=None if item.is_exported else origin,
        content=b"" if place is None else place.digest,
        written=written.node if written else None,
        written_text=written.text if written else "",
        own=own,
    )
    return take, odd


def link_taking(
    source: str, item: str, key: NodeKey, edges: TextEdges, *, is_note: bool
) -> TakeLinks:
    """Return the command that sets an item's edges, and creates missing targets."""
    return TakeLinks(
        source=source,
        item=item,
        key=key,
        links=edges.links,
        missing=[*edges.missing.values()],
        beyond=edges.beyond,
        is_note=is_note,
    )


def effect_of(command: SourceCommand, outcome: Outcome) -> str | None:
    """Return the `ItemEffect.effect` of a command; None if nothing changed."""
    match command:
        case DropItem():
            gone = "removed" if outcome.is_changed else None
            return "kept" if outcome.is_merged else gone
        case _ if not outcome.is_changed:
            return None
        case MoveItem():
            return "renamed"
        case _ if outcome.is_created:
            return "new"
        case _:
            return "merged" if outcome.is_merged else "changed"
