"""Distinguishes edges that are derived from a text from explicit edges.

A derived edge has a mark in its metadata. `PutEdge` replaces the metadata and
`DeleteEdge` removes the mark, so an edge without it is as a person wanted it, present
or deleted.
"""

from typing import Final

from crdt.graph.placements import without_claims
from crdt.graph.records import Edge, Metadata

DERIVED_MARK: Final = "fractality.derived"
DERIVED: Final[Metadata] = {DERIVED_MARK: True}
"""The metadata of a derived edge."""


def is_derived(edge: Edge) -> bool:
    """Whether an edge is derived from the text of its source node."""
    return DERIVED_MARK in edge.metadata


def without_mark(metadata: Metadata) -> Metadata:
    """Return an edge's metadata without the derived marker and placement claims."""
    return without_claims(as_deliberate(metadata))


def as_deliberate(metadata: Metadata) -> Metadata:
    """Return the metadata that turn a derived edge into an explicit one."""
    return {name: value for name, value in metadata.items() if name != DERIVED_MARK}
