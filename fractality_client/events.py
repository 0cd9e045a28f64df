"""The events that subscribers of a graph receive."""

from typing import Final

import msgspec

LOCAL: Final = "local"
"""The `origin` of events for changes made on this device."""


class Event(msgspec.Struct, frozen=True, omit_defaults=True):
    """One event, with the fields that its type needs."""

    type: str
    """`node.changed`, `node.deleted`, `edge.changed`, `edge.deleted`, `pulse`,
    `land.changed`, `edit.lost` (another device replaced an edit of this one without
    knowing it), `node.erased`, `history.erased`, `store.scrubbed`,
    `peer.online`, `peer.offline`, `sync.state`, `sync.progress`,
    `embedding.progress`, `thought.resonance`, `consensus.changed`,
    `circle.changed`, `matches.changed` or `spaces.changed`."""
    key: str
    """Key of a node or consensus node, or id of an edge or device. It is empty if the
    event concerns the whole space or circle."""
    source: str | None = msgspec.field(default=None, name="from")
    target: str | None = msgspec.field(default=None, name="to")
    edge_type: str | None = None
    origin: str = LOCAL
    """`local`, or the id of the device that made the change."""
    state: str | None = None
    """`sync.state`: state of the space. `consensus.changed`: state of the node."""
    cause: str | None = None
    """`sync.state`: why the device is not in sync."""
    done: int | None = None
    total: int | None = None
    """`sync.progress`: number of envelopes, or of parts of a checkpoint."""
    queued: int | None = None
    """`embedding.progress`: how many texts still wait for an embedding."""
    resonance: float | None = None
    """`thought.resonance`: the highest resonance. `consensus.changed`: the score."""
    circle: str | None = None
    """`consensus.changed`: id of the circle."""
