"""Brings a box and the records of this device in step.

Specification: docs/protocol/circle-box.md. Rules of this file:

1. First everything is read, then the device brings what the box lacks. A statement that
   was read may begin a new epoch: then nothing more is brought to this box.
2. What a relay has lost, or somebody has removed, is brought again.
3. What newer items replace goes after these have come: so a break leaves others one of
   them. Only a full relay makes room first.
"""

from collections.abc import Callable

from daemon.circles.boxes.contents import BoxContents, ItemPlaces
from daemon.store_and_forward.box_client import (
    ITEMS_AT_ONCE,
    BoxClient,
    BoxRefusedError,
    BoxView,
)
from transport.relay.box_frames import BoxRefusal


async def bring_in_step(
    client: BoxClient, view: BoxView, contents: BoxContents, is_over: Callable[[], bool]
) -> None:
    """Read what is new in a box, and bring what it lacks.

    `is_over` tells whether the circle no longer uses this box. Raises the errors of
    `BoxClient`.
    """
    unknown, gone = await read_new(client, view, contents)
    if is_over():
        return
    places = await contents.places()
    view.refused |= unknown - places.keys() - gone
    try:
        await bring(client, view, contents, places)
    except BoxRefusedError as error:
        if error.cause is not BoxRefusal.FULL or not gone:
            raise
        await client.remove(view, gone)
        await bring(client, view, contents, places)
    else:
        await client.remove(view, gone)


async def read_new(
    client: BoxClient, view: BoxView, contents: BoxContents
) -> tuple[set[bytes], set[bytes]]:
    """Read the items that this device lacks; return their names.

    Also return the names of those that can never stand again.
    """
    await client.list(view)
    places = await contents.places()
    gone: set[bytes] = set()
    unknown = view.names - places.keys() - view.refused
    async for items in client.fetch(unknown):
        gone |= await contents.keep(items)
    return unknown, gone


async def bring(
    client: BoxClient, view: BoxView, contents: BoxContents, places: ItemPlaces
) -> None:
    """Bring those of these records that the box lacks; list it before."""
    lacking = sorted(places.keys() - view.names, key=lambda name: places[name])
    for start in range(0, len(lacking), ITEMS_AT_ONCE):
        names = lacking[start : start + ITEMS_AT_ONCE]
        await client.store(view, await contents.sealed(names, places))
