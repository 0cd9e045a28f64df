"""Connects a sync session with one device to an open space of the relay."""

from collections.abc import Mapping, Sequence
from contextlib import suppress

from crdt.errors import ConflictError, MalformedError, StoreError
from crdt.ids import DeviceId
from crdt.roster.membership import heard_from
from crdt.vectors import covers, merged
from relay.mailbox.judging import check_part
from relay.mailbox.open_space import OpenSpace
from transport.links.forwarding import decode_message
from transport.space_sync.actions import (
    Checkpoint,
    Greeted,
    Holdings,
    KeepCheckpointParts,
    LoadedPart,
    News,
    Progress,
    RosterState,
)
from transport.space_sync.exchange import StoredEnvelopes
from transport.space_sync.frames import Confirmed, Forward, PartialCheckpoint, SideFrame


class RelayPort:
    """The interface through which one device's sync session accesses its space."""

    def __init__(self, space: OpenSpace, peer: DeviceId) -> None:
        self._space = space
        self._peer = peer
        self._held: Mapping[DeviceId, int] = {}
        """The version vector that the device has reported."""
        self._covered: Mapping[DeviceId, int] = {}
        """The device's vector when its upload began, which its checkpoint covers."""
        self._awaits_checkpoint = False
        """Whether the device must first catch up with the current checkpoint."""
        self._has_confirmations = False
        """Whether the space's confirmations were sent to the device."""

    async def keep(self, envelopes: Sequence[bytes]) -> StoredEnvelopes:
        """Validate and store envelopes."""
        return await self._space.keep(envelopes)

    async def load(self, device: DeviceId, after: int, max_bytes: int) -> list[bytes]:
        """Return envelopes of a device after number `after`; none if pruned."""
        return await self._space.load(device, after, max_bytes)

    async def keep_statements(self, statements: Sequence[bytes]) -> RosterState:
        """Validate and store statements."""
        roster = self._space.state.roster
        await self._space.keep_statements(heard_from(self._peer, roster, statements))
        return self._space.state.roster_state(self._peer)

    async def load_statements(self, hashes: Sequence[bytes]) -> list[bytes]:
        """Return accepted statements, in the order of `hashes`."""
        return self._space.state.statements_of(hashes)

    async def note_acknowledged(self, vector: Mapping[DeviceId, int]) -> None:
        """Record the device's acknowledgement; `vector` has the entries that grew."""
        self._held = merged(self._held, vector)
        await self._space.note_acknowledged(self._peer, vector)
        if self._awaits_checkpoint:
            self._space.checkpoint_possible(self._peer)

    async def write_checkpoint(self, partial: PartialCheckpoint | None) -> Checkpoint:
        """Return the checkpoint of the space; continue `partial` if it is that one."""
        stored = self._space.state.checkpoint
        if stored is None:
            raise StoreError("The relay has no checkpoint of the space.")
        is_same = partial is not None and partial.id == stored.id
        first = partial.next_part if partial is not None and is_same else 0
        return Checkpoint(stored.id, first, stored.parts)

    async def load_checkpoint_part(self, checkpoint: bytes, index: int) -> LoadedPart:
        """Return a part of the checkpoint."""
        part = await self._space.load_part(checkpoint, index)
        stored = self._space.state.checkpoint
        if stored is None or stored.id != checkpoint:
            raise StoreError("A newer checkpoint came while this one was sent.")
        return LoadedPart(part, stored.parts)

    async def keep_checkpoint_parts(self, parts: KeepCheckpointParts) -> Holdings:
        """Store checkpoint parts; the last part makes the checkpoint current."""
        space = self._space
        giver = space.state.roster.member(self._peer)
        if giver is None or not giver.may_write:
            raise MalformedError("A device without write access uploaded a checkpoint.")
        with suppress(ConflictError):  # another device gave a newer one meanwhile
            for index, part in enumerate(parts.parts, parts.first):
                check_part(part, (parts.id, index), space.id, giver)
                await space.keep_part(self._peer, parts.id, index, part)
            if parts.end == parts.total:
                await space.complete(parts.id, parts.total, self._covered)
        return space.state.holdings

    def admit_checkpoint(self) -> bool:
        """Whether the device may upload a checkpoint: it must cover the current one."""
        self._awaits_checkpoint = not covers(self._held, self._space.state.has_to_cover)
        self._covered = self._held
        return not self._awaits_checkpoint

    def hand(self, frame: SideFrame) -> None:
        """Forward signalling and confirmations, and ignore other side frames."""
        if isinstance(frame, Confirmed):
            self._space.confirmations.keep(self._peer, frame.content)
        elif isinstance(frame, Forward):
            with suppress(MalformedError):
                self._space.forward(self._peer, decode_message(frame.content))

    def report(self, news: News) -> None:
        """Send the confirmations after the Hello, or when statements add the device."""
        if isinstance(news, Greeted | Progress) and not self._has_confirmations:
            self._has_confirmations = self._space.confirmations.give(self._peer)
