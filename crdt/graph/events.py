"""The events that subscribers of a graph receive."""

import msgspec

from fractality_client.events import LOCAL as LOCAL
from fractality_client.events import Event as Event


def with_origin(event: Event, origin: str) -> Event:
    """Return the event with the id of the device that made the change."""
    return msgspec.structs.replace(event, origin=origin)
