"""Manages the API clients that have their own token: browsers, phones and programs.

It also tracks their tickets and open connections, which end when a token is revoked.
"""

import asyncio
import logging
from collections import defaultdict
from collections.abc import AsyncIterator, Callable, Collection
from concurrent.futures import ThreadPoolExecutor
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Final, NoReturn, Self
from weakref import WeakSet

import msgspec

from crdt.errors import StoreError
from crdt.graph.scope import NodeScope
from crdt.read_model.scoped_reader import ScopedReader
from crdt.store.browsers import BrowserSession, read_browsers, write_browsers
from crdt.store.database import Connection
from crdt.store.phones import Phone, read_phones, write_phones
from crdt.store.programs import (
    Program,
    add_uses,
    read_programs,
    write_programs,
)
from daemon.access.browsers import Browsers, SignedIn
from daemon.access.phones import Phones
from daemon.access.programs import Programs
from daemon.access.session_file import write_session_file
from daemon.access.tickets import AccessTickets
from daemon.core.writer.owner import Owner

logger = logging.getLogger(__name__)
type Holder = BrowserSession | Phone | Program
"""An API client with its own token."""
_KEEP_SECONDS: Final = 2.0
"""Delay before programs' requests are stored, so that many share one write."""
MAX_CONNECTIONS: Final = 32
"""Open connections per program. With more, it could lock other clients out."""


class Access(msgspec.Struct):
    """The API's browsers, phones and programs, with their URL tokens
    and connections.
    """

    owner: Owner | None
    """None as long as there is no store."""
    browsers: Browsers
    programs: Programs
    open_reader: Callable[[NodeScope], ScopedReader]
    """Opens a reader of the graph for a program."""
    tickets: AccessTickets
    phones: Phones
    session_file: Path | None = None
    """The copy of the sessions for a locked daemon; None in a shared space."""
    threads: ThreadPoolExecutor = msgspec.field(
        default_factory=lambda: ThreadPoolExecutor(1, "programs")
    )
    """Runs the reads of programs, so that a slow one does not delay the person's."""
    sent_files: defaultdict[str, set[bytes]] = msgspec.field(
        default_factory=lambda: defaultdict(set)
    )
    """The hashes of the files that each program has stored since the start, by id."""
    _open: defaultdict[str, WeakSet[asyncio.Transport]] = msgspec.field(
        default_factory=lambda: defaultdict(WeakSet)
    )
    """The connections on which each API client sent a request, by client id."""
    _has_changed: asyncio.Event = msgspec.field(default_factory=asyncio.Event)

    @asynccontextmanager
    async def keeping(self) -> AsyncIterator[Self]:
        """Store changed clients and request logs in the background during the block."""
        async with asyncio.TaskGroup() as tasks:
            keeping = tasks.create_task(self._keep())
            yield self
            keeping.cancel()
        await self.store_if_possible()

    def take_over(self, browsers: Browsers) -> None:
        """Add the browser sessions that began before this store was open."""
        browsers.adopt_sessions(self.browsers)
        self.browsers = browsers
        browsers.store_anew()
        self._has_changed.set()

    def end_browsers_before(self, time_ms: int) -> None:
        """End the browser sessions that began before a time."""
        for each in self.browsers.sessions(time_ms):
            if each.created_ms < time_ms and self.browsers.end(each.id):
                self._has_changed.set()

    def holder(self, token: str, now_ms: int) -> Holder | None:
        """Return the client that has this token, if any."""
        browser = self.browsers.admitted(token, now_ms)
        session = browser or self.phones.admitted(token, now_ms)
        if session is not None:
            self._has_changed.set()
            return session
        return self.programs.admitted(token)

    def sign_in(
        self,
        code: str,
        user_agent: str,
        now_ms: int,
        connection: asyncio.Transport | None,
    ) -> SignedIn | None:
        """Redeem a sign-in code for a new session; return None if it is invalid.

        This can end other sessions, see `Browsers`.
        """
        before = self.browsers.sessions(now_ms)
        signed_in = self.browsers.redeem(code, user_agent, now_ms)
        for each in before:
            if self.browsers.find(each.id, now_ms) is None:
                self.cut_off(each.id, connection)
        return signed_in

    def note_connection(
        self, holder: Holder, connection: asyncio.Transport | None
    ) -> bool:
        """Record a client's connection, so that revoking its token can close it.

        Returns False if it is a program that has too many open already.
        """
        if connection is None:
            return True
        held = self._open[holder.id]
        if isinstance(holder, Program) and connection not in held:
            others = sum(not each.is_closing() for each in held)
            if others >= MAX_CONNECTIONS:
                return False
        held.add(connection)
        return True

    def note_use(
        self,
        program: Program,
        request: str,
        keys: Collection[str],
        now_ms: int,
        *,
        is_refused: bool,
    ) -> None:
        """Log a program's request, with the keys of the nodes that it concerned."""
        self.programs.note(program, request, keys, now_ms, is_refused=is_refused)
        self._has_changed.set()

    def cut_off(self, holder: str, present: asyncio.Transport | None) -> None:
        """End the URL tokens and connections of the revoked client with id `holder`.

        The connection `present` stays open, for the response to the revocation.
        """
        self.tickets.end(holder)
        for connection in self._open.pop(holder, ()):
            if connection is not present:
                connection.abort()

    async def store(self) -> None:
        """Store the changed sessions, phones, programs and request logs.

        After a `StoreError` the next call retries. Otherwise a token that was revoked
        on a full disk would be valid again after a restart.
        """
        owner = self.owner
        if owner is None:
            return
        sessions = self.browsers.take_unstored()
        programs, uses = self.programs.take_unstored()
        phones = self.phones.take_unstored()
        if sessions is None and programs is None and phones is None and not uses:
            return

        def write(connection: Connection) -> None:
            if sessions is not None:
                write_browsers(connection, sessions)
            if programs is not None:
                write_programs(connection, programs)
            if phones is not None:
                write_phones(connection, phones)
            add_uses(connection, uses)

        try:
            await owner.run(lambda replica: replica.write_store(write))
        except StoreError:
            self.browsers.store_anew()
            self.phones.store_anew()
            self.programs.store_anew(uses)
            raise
        if sessions is not None and (path := self.session_file) is not None:
            await owner.run(lambda _: write_session_file(path, sessions))

    async def _keep(self) -> None:
        while True:
            await self._has_changed.wait()
            await asyncio.sleep(_KEEP_SECONDS)
            self._has_changed.clear()
            await self.store_if_possible()

    async def store_if_possible(self) -> None:
        """Call `store`, but only log a `StoreError`: a full disk or retired store."""
        try:
            await self.store()
        except StoreError:
            logger.warning("could not save the request log of programs")


def access_without_store(randomness: Callable[[int], bytes]) -> Access:
    """Return an `Access` that signs browsers in while the home has no device."""

    def open_reader(_: NodeScope) -> NoReturn:
        message = "there is no graph"
        raise RuntimeError(message)

    return Access(
        None,
        Browsers((), randomness),
        Programs((), randomness),
        open_reader,
        AccessTickets(randomness),
        Phones((), randomness),
    )


async def open_access(
    owner: Owner,
    open_reader: Callable[[NodeScope], ScopedReader],
    randomness: Callable[[int], bytes],
) -> Access:
    """Load the stored browser sessions, phones and programs into a new `Access`."""

    def read(connection: Connection) -> tuple[list[BrowserSession], list[Program]]:
        return read_browsers(connection), read_programs(connection)

    sessions, programs = await owner.run(lambda replica: replica.read_store(read))
    phones = await owner.run(lambda replica: replica.read_store(read_phones))
    return Access(
        owner,
        Browsers(sessions, randomness),
        Programs(programs, randomness),
        open_reader,
        AccessTickets(randomness),
        Phones(phones, randomness),
    )
