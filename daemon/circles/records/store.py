"""Lets circles read and write the store, beside the graph."""

from collections.abc import Callable
from typing import Protocol

from crdt.store.database import Connection
from daemon.core.writer.owner import Owner


class CircleStore(Protocol):
    """Reads and writes tables of circles. Both may raise a `StoreError`."""

    async def read[Found](self, read: Callable[[Connection], Found]) -> Found:
        """Run `read` on a database connection, and return its result."""

    async def write(self, write: Callable[[Connection], None]) -> None:
        """Run `write` in a transaction, and return when that is durable."""


class OwnerStore:
    """A `CircleStore` that uses the running daemon's owner thread."""

    def __init__(self, owner: Owner) -> None:
        self._owner = owner

    async def read[Found](self, read: Callable[[Connection], Found]) -> Found:
        """Run `read` in the owner thread, and return its result."""
        return await self._owner.run(lambda replica: replica.read_store(read))

    async def write(self, write: Callable[[Connection], None]) -> None:
        """Run `write` in a transaction of its own, in the owner's thread."""
        await self._owner.run(lambda replica: replica.write_store(write))
