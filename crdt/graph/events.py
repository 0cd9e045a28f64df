"""The events that subscribers of a graph receive."""

from typing import Final

import msgspec

from fractality_client.events import LOCAL as LOCAL
from fractality_client.events import Event as Event

NODE_EVENTS: Final = frozenset({"node.changed", "node.deleted"})
"""Event types of which the store records the latest for each node."""
STATUS_EVENTS: Final = frozenset(
    {"peer.online", "peer.offline", "sync.state", "sync.progress", "embedding.progress"}
)
"""Event types that describe a running daemon, and mean nothing once it has stopped."""


def with_origin(event: Event, origin: str) -> Event:
    """Return the event with the id of the device that made the change."""
    return msgspec.structs.replace(event, origin=origin)
