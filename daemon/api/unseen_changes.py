"""Reads and marks a person's unseen changes in one shared space, by members' names."""

from contextlib import suppress
from functools import partial
from typing import Final

from crdt.errors import StoreError
from crdt.graph.commands import PutUnlisted
from crdt.graph.origin import Origin, origin_of
from crdt.graph.records import SHARED_STATE_KEY
from crdt.read_model.past.revert_plan import RevertedChanges
from crdt.read_model.past.unseen import Mention, UnseenNode, name_of
from crdt.store.unseen_changes import delete_seen
from crdt.vectors import MAX_SEQUENCE, VersionVector
from daemon.api import shapes
from daemon.api.service import ScopedService, Service
from daemon.formats.markdown.mentions import MentionFinder
from daemon.formats.timestamps import format_time
from daemon.spaces.seen_marks import encode_vector, marking_seen, seen_in
from fractality_client.unseen import MentionDocument, UnseenChange, UnseenList

_LINE_CHARACTERS: Final = 200


class UnseenChanges:
    """One space's unseen changes, for one request. The personal space has none."""

    def __init__(self, service: ScopedService) -> None:
        self._service = service
        view = service.mesh.view
        self._devices = service.reader.device_ids()
        self._members = {n: view.member_name(e) or "" for n, e in self._devices.items()}
        self._name = view.member_name(service.identity.device) or ""
        self._state = service.personal.reader.shared_state() if service.personal else {}
        self._mark = self._numbered(seen_in(self._state, service.space))
        own = (n for n, name in self._members.items() if name == self._name)
        self.seen: Final = self._mark | dict.fromkeys(own, MAX_SEQUENCE)
        """The last sequence seen, by the local number of its device."""

    async def all(self) -> UnseenList:
        """Return the unseen changes of the space, with their position."""
        nodes, position = await self._read()
        return UnseenList([*map(self._document, nodes)], encode_vector(position))

    async def mentions(self) -> list[tuple[MentionDocument, Origin]]:
        """Return the lines in files that address the person."""
        nodes, _ = await self._read()
        return [
            (self._mention(each.mention), origin)
            for each in nodes
            if each.mention and (origin := origin_of(each.node))
        ]

    async def mark(self, service: Service, position: VersionVector) -> None:
        """Mark the changes up to a position as seen, on all the person's devices."""
        held, personal = service.mesh.view.holding.vector, service.personal
        seen = {e: min(n, held[e]) for e, n in position.items() if e in held}
        if personal is None or not seen:
            return
        own = personal.identity.device
        fields = marking_seen(self._state, service.space, own, seen)
        await _delete_seen(service, self._numbered(seen))
        await personal.owner.write(PutUnlisted(key=SHARED_STATE_KEY, metadata=fields))

    def of_member(self, name: str, position: VersionVector) -> RevertedChanges:
        """Return the unseen changes that a member made up to a position."""
        through = self._numbered(position).items()
        own = {n: last for n, last in through if self._members[n] == name}
        return RevertedChanges(self.seen, own)

    async def _read(self) -> tuple[list[UnseenNode], VersionVector]:
        """Return the nodes and their position; drop what was seen on another device."""
        service, person = (
            self._service,
            MentionFinder(self._name, self._members.values()),
        )
        nodes, spans = await service.read(lambda e: e.unseen(self.seen, person))
        is_outdated = any(e[0] <= self._mark.get(n, 0) for n, e in spans.items())
        if is_outdated and isinstance(service, Service):
            with suppress(StoreError):  # on a full disk, they are only left out
                await _delete_seen(service, self._mark)
        known = self._devices.keys() & spans.keys()
        return nodes, {self._devices[each]: spans[each][1] for each in known}

    def _mention(self, mention: Mention) -> MentionDocument:
        member = self._members.get(mention.device, "")
        return MentionDocument(mention.kind, member, mention.line[:_LINE_CHARACTERS])

    def _numbered(self, vector: VersionVector) -> dict[int, int]:
        return {n: vector[each] for n, each in self._devices.items() if each in vector}

    def _document(self, each: UnseenNode) -> UnseenChange:
        members = sorted({self._members.get(device, "") for device in each.devices})
        return UnseenChange(
            each.node.key,
            each.node.label,
            each.kind,
            members,
            each.is_certain or len(members) == 1,
            format_time(each.time_ms),
            name_of(each.former) if each.former and each.kind == "renamed" else None,
            self._mention(each.mention) if each.mention else None,
            shapes.source_of(each.node),
        )


async def _delete_seen(service: Service, seen: dict[int, int]) -> None:
    delete = partial(delete_seen, seen=seen)
    await service.owner.run(lambda replica: replica.write_store(delete))
