"""Parses the changes in an envelope of another device, and checks their client ids.

Rule: all changes of an envelope are parsed and checked before the first one is applied
to a document.
"""

from collections.abc import Container, Mapping, Sequence

import msgspec

from crdt.envelopes.payload import (
    AnyEnergyChange,
    BodyChange,
    Change,
    EnergyChange,
    HalfLifeEnergyChange,
    ShardChange,
)
from crdt.errors import ForgedError, MalformedError
from crdt.ids import FIRST_FORMER_CLIENT
from crdt.yjs.creations import Creations, read_creations
from crdt.yjs.derived_clients import check_derived
from crdt.yjs.profile import BODY, SHARD
from crdt.yjs.update import ParsedUpdate, check_owner, parse


class ParsedShardChange(msgspec.Struct, frozen=True):
    """A valid update of a shard. Either `creations` or `parsed` is set."""

    change: ShardChange
    creations: Creations | None
    """The whole update if it only creates entries, as most updates do."""
    parsed: ParsedUpdate | None
    """Any other update."""

    @property
    def touched(self) -> Sequence[tuple[str, str]]:
        """(map name, key) of the entries that it creates."""
        if self.creations is not None:
            found = self.creations.entries.items()
            return [(name, key) for name, by_key in found for key in by_key]
        return self.parsed.touched if self.parsed is not None else ()

    def fits(self, state: Mapping[int, int]) -> bool:
        """Whether a shard with this state vector has all the update's dependencies."""
        if self.creations is not None:
            return state.get(self.creations.client, 0) >= self.creations.clock
        return self.parsed is not None and self.parsed.fits(state)

    def own_end(self, client: int) -> int:
        """Return one past the last clock of a client's structs in the update, or 0."""
        if self.creations is not None:
            is_theirs = self.creations.client == client
            return self.creations.end if is_theirs else 0
        return self.parsed.clients.get(client, (0, 0))[1] if self.parsed else 0


class ParsedBodyChange(msgspec.Struct, frozen=True):
    """A valid update of a body."""

    change: BodyChange
    parsed: ParsedUpdate


type ParsedChange = ParsedShardChange | ParsedBodyChange | AnyEnergyChange


def parse_changes(changes: Sequence[Change], client_id: int) -> Sequence[ParsedChange]:
    """Parse the changes of the device with this client id.

    Raises `MalformedError` or `ForgedError`.
    """
    parsed: list[ParsedChange] = []
    for change in changes:
        match change:
            case ShardChange():
                shard_change = parse_shard(change, (client_id,))
                if shard_change.parsed and shard_change.parsed.repeating:
                    raise MalformedError("update: an entry is written twice")
                parsed.append(shard_change)
            case BodyChange(node=key, update=update):
                # Editors (Yjs clients) also change bodies, each under its own client
                # id.
                body = parse(update, BODY)
                writers = body.clients.keys() - {client_id}
                if any(writer >= FIRST_FORMER_CLIENT for writer in writers):
                    message = "update: writes under the client id of another device"
                    raise ForgedError(message)
                check_derived(update, key, writers)
                parsed.append(ParsedBodyChange(change, body))
            case EnergyChange() | HalfLifeEnergyChange():
                parsed.append(change)
    return parsed


def parse_shard(change: ShardChange, clients: Container[int]) -> ParsedShardChange:
    """Parse a change of a shard, in which only these client ids may write.

    Raises `MalformedError` or `ForgedError`.
    """
    creations = read_creations(change.update)
    if creations is not None and creations.client in clients:
        return ParsedShardChange(change, creations, None)
    parsed = parse(change.update, SHARD)
    check_owner(parsed, clients)
    return ParsedShardChange(change, None, parsed)
