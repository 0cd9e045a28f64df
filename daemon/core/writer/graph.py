"""Gives other parts of the daemon one object to read and write the person's graph."""

import asyncio
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

import msgspec

from crdt.graph.commands import Executable
from crdt.read_model.graph_reader import GraphReader
from crdt.replica.commands.outcome import Outcome
from daemon.core.writer.owner import Owner


class Graph(msgspec.Struct, frozen=True):
    """Reads and writes the graph of a running daemon."""

    owner: Owner
    reader: GraphReader
    threads: ThreadPoolExecutor
    """Has one thread, because only one may use a reader at a time."""

    async def write(self, command: Executable) -> Outcome:
        """Carry out a command durably."""
        return await self.owner.write(command)

    async def read[Answer](self, query: Callable[[GraphReader], Answer], /) -> Answer:
        """Run a query in the reader's thread."""
        loop = asyncio.get_running_loop()
        return await loop.run_in_executor(self.threads, query, self.reader)
