"""Syncs a mailbox with the records of this device.

Specification: docs/protocol/circle-box.md. Rules of this file:

1. The device reads everything first, then uploads missing items. If a statement that it
   read begins a new epoch, it uploads nothing more to this box.
2. Items that the relay lost, or that somebody removed, are uploaded again.
3. A superseded item is removed after its replacement is uploaded, so an interruption
   leaves one of them. Only at a full relay is it removed first.
4. Excerpts, whole notes and replies are uploaded last. A full relay loses whole notes
   first. No such text is left in a box that the circle no longer uses: nobody
   would remove it when it is withdrawn.
"""

from collections.abc import Callable
from functools import partial

from crdt.circle_records.box_keys import is_lasting
from crdt.circle_records.items import KIND_RULES
from daemon.circles.boxes.contents import BoxContents, ItemPlaces
from daemon.sync.store_and_forward.box_client import (
    ITEMS_AT_ONCE,
    BoxClient,
    BoxRefusedError,
    BoxView,
)
from transport.relay.box_frames import BoxRefusal


async def bring_in_step(
    client: BoxClient,
    view: BoxView,
    contents: BoxContents,
    is_over: Callable[[], bool],
    is_wanted: Callable[[], bool],
) -> bool:
    """Read a mailbox's new items and upload missing ones; return whether it is
    complete.

    `is_over` tells whether the circle no longer uses this box, and `is_wanted` whether
    it still uses its relay. Raises the errors of `BoxClient`, except for texts that
    do not fit.
    """
    unknown, gone = await read_new(client, view, contents)
    if is_over():
        return False
    places = await contents.places()
    view.refused |= unknown - places.keys() - gone
    texts = _texts_among(places)
    others = {name: each for name, each in places.items() if name not in texts}
    if not is_wanted():
        gone |= view.names & texts.union(contents.texts.names)
        places = others
    bringing = partial(_bring_if_room, client, view, contents)
    has_all = await bringing(others) and await bringing(places)
    await client.remove(view, gone)
    if has_all:
        return True
    if not await _bring_evicting(client, view, contents, others, texts):
        raise BoxRefusedError(BoxRefusal.FULL)
    notes = {name for name, (kind, _) in places.items() if KIND_RULES[kind].is_deferred}
    shorter = {name: each for name, each in places.items() if name not in notes}
    has_excerpts = await _bring_evicting(client, view, contents, shorter, notes)
    return has_excerpts and await bringing(places)


async def remove_texts(client: BoxClient, view: BoxView, contents: BoxContents) -> None:
    """Read a mailbox's new items, then remove the texts of posts and replies. `view`
    must hold a listing of the mailbox.
    """
    if all(map(is_lasting, view.names)):
        return
    before = _texts_among(await contents.places())
    unknown, _ = await read_new(client, view, contents)
    places = await contents.places()
    texts = before.union(_texts_among(places), contents.texts.names)
    await client.remove(view, texts & view.names)
    view.refused |= unknown - places.keys() - texts


async def read_new(
    client: BoxClient, view: BoxView, contents: BoxContents
) -> tuple[set[bytes], set[bytes]]:
    """Read the items that this device lacks; return their names, and the names of
    superseded or withdrawn items.
    """
    await client.list(view)
    places = await contents.places()
    view.refused -= contents.texts.take_changed(view.refused)
    unknown = view.names - places.keys() - view.refused
    notes = await contents.whole_notes_among(unknown)
    gone = await _read(client, contents, unknown - notes)
    if notes:
        # Excerpts that came before their posts: their whole notes would be refused too.
        gone |= await _read(client, contents, contents.texts.acceptable_now())
        gone |= await _read(client, contents, notes)
    return unknown, gone


async def _read(
    client: BoxClient, contents: BoxContents, names: set[bytes]
) -> set[bytes]:
    """Fetch and store items; return the names of superseded or withdrawn items."""
    gone: set[bytes] = set()
    async for items in client.fetch(names):
        gone |= await contents.keep(items)
    return gone


async def bring(
    client: BoxClient, view: BoxView, contents: BoxContents, places: ItemPlaces
) -> None:
    """Upload the records in `places` that an already listed mailbox lacks."""
    lacking = sorted(places.keys() - view.names, key=lambda name: places[name])
    for start in range(0, len(lacking), ITEMS_AT_ONCE):
        names = lacking[start : start + ITEMS_AT_ONCE]
        await client.store(view, await contents.sealed(names, places))


async def _bring_evicting(
    client: BoxClient,
    view: BoxView,
    contents: BoxContents,
    places: ItemPlaces,
    evictable: set[bytes],
) -> bool:
    """Upload records, evicting texts from a full mailbox; return whether all fit."""
    present = evictable & view.names
    notes = await contents.whole_notes_among(present)
    for spare in ([*notes], [*present - notes]):
        for start in range(0, len(spare), ITEMS_AT_ONCE):
            if await _bring_if_room(client, view, contents, places):
                return True
            await client.remove(view, spare[start : start + ITEMS_AT_ONCE])
    return await _bring_if_room(client, view, contents, places)


async def _bring_if_room(
    client: BoxClient, view: BoxView, contents: BoxContents, places: ItemPlaces
) -> bool:
    try:
        await bring(client, view, contents, places)
    except BoxRefusedError as error:
        if error.cause is not BoxRefusal.FULL:
            raise
        return False
    return True


def _texts_among(places: ItemPlaces) -> set[bytes]:
    return {name for name, (kind, _) in places.items() if KIND_RULES[kind].is_text}
