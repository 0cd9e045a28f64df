"""Records which links and tags in a node were written by programs with a scope.

Any device may derive the edges of a text, also much later. So the node itself says
which of its links must not lead out of a scope. It has only digests of their names.
"""

import hashlib
from collections.abc import Iterator
from typing import Final

import msgspec

from crdt.graph.origin import PROGRAM
from crdt.graph.records import Metadata
from crdt.graph.scope import NodeScope

_PREFIX: Final = f"{PROGRAM}links/"
_DIGITS: Final = 12
MAX_NAMES: Final = 500


class ProgramLinks(msgspec.Struct, frozen=True):
    """The links and tags that the programs of one scope have written into a node."""

    scope: NodeScope
    names: tuple[str, ...] | None
    """The `name_digest` of each link. None if there are too many: then all count."""


def name_digest(name: str) -> str:
    """Return a short hash of the name of a link or tag."""
    return hashlib.sha256(name.encode(errors="replace")).hexdigest()[:_DIGITS]


def program_links(metadata: Metadata) -> Iterator[ProgramLinks]:
    """Yield each valid record of program-written links in a node's metadata."""
    for name, value in metadata.items():
        if name.startswith(_PREFIX):
            try:
                yield msgspec.convert(value, ProgramLinks)
            except msgspec.ValidationError:
                continue


def with_program_links(metadata: Metadata, links: ProgramLinks) -> Metadata:
    """Return metadata with one scope's record replaced, or removed if it is empty."""
    own = _PREFIX + name_digest(msgspec.json.encode(links.scope).decode())
    rest = {name: value for name, value in metadata.items() if name != own}
    if links.names == ():
        return rest
    return {**rest, own: msgspec.json.decode(msgspec.json.encode(links))}
