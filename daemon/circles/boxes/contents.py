"""Turns the records of a circle into items of a box, and back.

Specification: docs/protocol/circle-box.md. Rule: mailbox items are as untrusted as
items from a device. They are stored only by `CircleRecords.keep`, which validates them.
"""

import asyncio
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from typing import Final

from consensus.circle_sets.forms import FORMS
from crdt.circle_records.box_keys import BoxKeys, SealedItem
from crdt.circle_records.items import KIND_RULES, ItemKind, SetSum
from crdt.circle_records.lww_map import RejectionReason
from crdt.errors import PeerError
from crdt.keys.crypto import device_id
from daemon.circles.boxes.read_texts import ReadTexts
from daemon.circles.records.records import CircleRecords

type ItemPlaces = Mapping[bytes, tuple[ItemKind, bytes]]
"""Maps a mailbox item's name to the kind and id of its record."""
_FINAL: Final = {RejectionReason.SUPERSEDED, RejectionReason.BEYOND_BOUND}


class BoxContents:
    """The records of a circle, for one box."""

    def __init__(
        self,
        records: CircleRecords,
        keys: BoxKeys,
        kinds: Callable[[], Collection[ItemKind]],
        texts: ReadTexts,
    ) -> None:
        """Exchange the records of the kinds that `kinds` returns."""
        self.texts: Final = texts
        self._records = records
        self._keys = keys
        self._kinds = kinds
        self._origin = device_id(keys.signing_key().public_key)
        self._named: dict[ItemKind, tuple[SetSum, ItemPlaces]] = {}

    async def places(self) -> ItemPlaces:
        """Return the local records that belong in the mailbox, by item name."""
        found: dict[bytes, tuple[ItemKind, bytes]] = {}
        for kind in self._kinds():
            found.update(await self._places_of(kind))
        return found

    async def whole_notes_among(self, names: Collection[bytes]) -> set[bytes]:
        """Return the mailbox item names that denote whole notes, by the name alone."""
        if not names:
            return set()
        return await asyncio.to_thread(lambda: {*filter(self._keys.is_deferred, names)})

    async def sealed(
        self, names: Sequence[bytes], places: ItemPlaces
    ) -> list[SealedItem]:
        """Encrypt the named records as mailbox items, skipping deleted ones."""
        wanted: defaultdict[ItemKind, dict[bytes, bytes]] = defaultdict(dict)
        for name in names:
            kind, identity = places[name]
            wanted[kind][identity] = name
        found = []
        for kind, by_id in wanted.items():
            for item in await self._records.load(kind, list(by_id)):
                name = by_id[item.name.id]
                found.append(self._keys.seal(name, kind, item.content))
        return found

    async def keep(self, items: Iterable[SealedItem]) -> set[bytes]:
        """Validate and store items from the mailbox; return the names of obsolete ones.

        These are superseded records, and the texts of withdrawn or hidden posts.
        """
        opened: defaultdict[ItemKind, dict[bytes, bytes]] = defaultdict(dict)
        for item in items:
            try:
                found = self._keys.open(item)
                opened[ItemKind(found.kind)][item.name] = found.content
            except PeerError, ValueError:
                continue  # a member of the circle corrupted it
        gone: set[bytes] = set()
        for kind in sorted(opened):
            if kind not in self._kinds():  # the statements may have changed that
                continue
            await self._records.keep(kind, list(opened[kind].values()), self._origin)
            gone.update(
                name
                for name, content in opened[kind].items()
                if self._is_replaced(kind, name, content)
            )
        return gone

    def _is_replaced(self, kind: ItemKind, name: bytes, content: bytes) -> bool:
        if kind is ItemKind.STATEMENT:
            return False
        try:
            written = FORMS[kind].read(content)
        except PeerError:
            return False
        if KIND_RULES[kind].is_text:
            return self.texts.note(name, kind, written)
        return self._records.sets.maps[kind].rejection_of(written.placed) in _FINAL

    async def _places_of(self, kind: ItemKind) -> ItemPlaces:
        sets = self._records.sets
        total = sets.sum(kind)
        known = self._named.get(kind)
        if known is None or known[0] != total:
            ids = [each.id for each in sets.names(kind)]
            known = total, await asyncio.to_thread(self._name_all, kind, ids)
            self._named[kind] = known
        return known[1]

    def _name_all(self, kind: ItemKind, ids: Iterable[bytes]) -> ItemPlaces:
        return {self._name(kind, each): (kind, each) for each in ids}

    def _name(self, kind: ItemKind, identity: bytes) -> bytes:
        name = self._keys.name(kind, identity, is_lasting=kind is ItemKind.STATEMENT)
        return self._keys.deferred(name) if KIND_RULES[kind].is_deferred else name
