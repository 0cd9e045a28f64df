"""The client ids that an editor knows, where they differ from the stored ones.

Rule: an editor never gets the same letters under both an id and its alias
(`crdt.yjs.client_aliases`), for it would show them twice.
"""

from collections.abc import Collection, Iterable
from typing import Final

from crdt.errors import MalformedError
from crdt.ids import FIRST_DERIVED_CLIENT
from crdt.yjs.client_aliases import (
    alias,
    large_clients,
    translated_state,
    translated_update,
)
from daemon.sync.live.y_protocol import Missing, StateVector, Update

SyncMessage = StateVector | Missing | Update
MAX_OWN_IDS: Final = 4096


class OwnIds:
    """Translates client ids and their stored aliases in one editor's messages."""

    def __init__(self, clients: Iterable[int] = ()) -> None:
        self.aliases: dict[int, int] = {}
        """Stored aliases, by the client id that the editor knows."""
        self.originals: dict[int, int] = {}
        """The client ids that the editor knows, by stored alias."""
        self._has_asked = False
        self.add(clients)

    def add(self, clients: Iterable[int]) -> None:
        """Start translating between these Yjs client ids and their stored aliases."""
        for client in clients:
            self.aliases[client] = alias(client)
            self.originals[alias(client)] = client

    def asks_with(self, held: Collection[int]) -> bool:
        """Record the editor's state vector ids; False if it has an id and its alias."""
        self._has_asked = True
        for each in self.originals.keys() & held:
            if self.originals[each] in held:
                return False
            del self.aliases[self.originals.pop(each)]
        return True

    def can_get(self, update: bytes) -> bool:
        """Whether an update's client ids can be translated for this editor yet.

        If not, the editor has not requested the body; the reply will include the
        update.
        """
        return self._has_asked or all(
            each >= FIRST_DERIVED_CLIENT or each in self.originals
            for each in large_clients(update)
        )

    def to_store(self, message: SyncMessage) -> SyncMessage:
        """Replace an editor's client ids with aliases, or raise `MalformedError`."""
        if len(self.aliases) > MAX_OWN_IDS:
            raise MalformedError("message: more client ids than allowed")
        return _translated(message, self.aliases)

    def to_editor(self, message: SyncMessage) -> SyncMessage:
        """Return a message of the store with the ids that the editor knows."""
        return _translated(message, self.originals)


def clients_in(message: SyncMessage) -> set[int]:
    """Return the Yjs client ids in a message that are reserved, or are aliases."""
    if isinstance(message, StateVector):
        return large_clients(message.encoded)
    return large_clients(message.update)


def _translated(message: SyncMessage, clients: dict[int, int]) -> SyncMessage:
    if isinstance(message, StateVector):
        return StateVector(translated_state(message.encoded, clients))
    return type(message)(translated_update(message.update, clients))
