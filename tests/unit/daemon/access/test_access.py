"""Access is kept in the store, and its end never prevents that of the daemon."""

import asyncio
import threading
from collections.abc import AsyncIterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import asynccontextmanager
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from crdt.errors import StoreError
from crdt.graph.scope import NodeScope
from crdt.read_model.scoped_reader import ScopedReader
from daemon.access.access import (
    MAX_CONNECTIONS,
    Access,
    access_without_store,
    open_access,
)
from daemon.access.browsers import MAX_SESSIONS
from daemon.api.program_calls import seen_by
from daemon.api.service import Service
from daemon.core.writer.owner import Owner
from tests.support.replicas.replicas import START_MS, Device, dice


async def opened(owner: Owner, device: Device) -> Access:
    """Return who has access to a device."""

    def open_reader(scope: NodeScope) -> ScopedReader:
        return ScopedReader(device.database, owner.replica.index, scope)

    return await open_access(owner, open_reader, dice("access"))


def use(access: Access) -> None:
    """Add a program, and let it do something."""
    added = access.programs.add("diary", NodeScope(), 1, can_write=False)
    access.note_use(added.program, "GET /", {"a"}, 1, is_refused=False)


@asynccontextmanager
async def owned(device: Device) -> AsyncIterator[Owner]:
    """Yield the owner of a device's store."""
    with device.running(clean=False) as replica:
        clocks = (lambda: START_MS), (lambda: 0)
        async with Owner(lambda: replica, *clocks, lambda _: None) as owner:
            yield owner


class Connection(asyncio.Transport):
    """A connection that only knows whether it is open."""

    def __init__(self) -> None:
        super().__init__()
        self.is_open = True

    def is_closing(self) -> bool:
        return not self.is_open

    def abort(self) -> None:
        self.is_open = False


async def test_what_was_not_stored_yet_is_stored_at_the_end(tmp_path: Path) -> None:
    """Whoever opens the store next finds the program."""
    device = Device(tmp_path)
    async with owned(device) as owner:
        async with (await opened(owner, device)).keeping() as access:
            use(access)

        after = await opened(owner, device)
        assert [each.name for each in after.programs.all()] == ["diary"]


async def test_a_store_that_retires_does_not_hold_the_daemon_up(tmp_path: Path) -> None:
    """A joined device replaces this one, though a program was just here."""
    device = Device(tmp_path)
    async with (
        owned(device) as owner,
        (await opened(owner, device)).keeping() as access,
    ):
        use(access)
        await owner.retire(lambda _: None)


async def test_a_removal_that_could_not_be_stored_is_stored_later(
    tmp_path: Path,
) -> None:
    """Otherwise the token would be good again after a restart."""
    device = Device(tmp_path)
    async with owned(device) as owner:
        access = await opened(owner, device)
        use(access)
        await access.store()
        (program,) = access.programs.all()
        await owner.retire(lambda _: None)
        access.programs.remove(program.id)
        with pytest.raises(StoreError):
            await access.store()
        owner.resume()

        await access.store()

        assert (await opened(owner, device)).programs.all() == []


async def test_a_session_that_gives_way_to_a_new_one_is_cut_off() -> None:
    """Neither its tickets nor its connections outlive it."""
    access, connection = access_without_store(dice("access")), Connection()
    codes = (access.browsers.issue_code(0).code for _ in range(MAX_SESSIONS + 1))
    first = access.sign_in(next(codes), "", 0, None)
    assert first is not None
    assert access.note_connection(first.session, connection)
    ticket = access.tickets.issue("/v1/events", 0, first.session.id)

    for now_ms, code in enumerate(codes, 1):
        assert access.sign_in(code, "", now_ms, None) is not None

    assert not connection.is_open
    assert access.tickets.holder(ticket.secret, "/v1/events", 99) is None


async def test_a_program_has_a_bounded_number_of_connections() -> None:
    """More of them would use up the descriptors that the person needs."""
    access = access_without_store(dice("access"))
    greedy = access.programs.add("greedy", NodeScope(), 1, can_write=False).program
    other = access.programs.add("other", NodeScope(), 1, can_write=False).program
    held = [Connection() for _ in range(MAX_CONNECTIONS)]
    assert all(access.note_connection(greedy, each) for each in held)

    assert not access.note_connection(greedy, Connection())
    assert access.note_connection(greedy, held[0])
    assert access.note_connection(other, Connection())
    held[0].abort()
    assert access.note_connection(greedy, Connection())


async def test_programs_and_the_person_do_not_wait_for_each_other(
    tmp_path: Path,
) -> None:
    """A slow read of a program holds up programs only, and the reverse."""
    device, is_over = Device(tmp_path), threading.Event()
    async with owned(device) as owner:
        access = await opened(owner, device)
        use(access)
        (program,) = access.programs.all()
        parts: dict[str, Any] = dict.fromkeys(Service.__struct_fields__)
        files = SimpleNamespace(add=None, read=None, safe_on=None)
        parts |= {"access": access, "files": files}
        service = Service(**parts)
        with access.threads, ThreadPoolExecutor(1) as threads:
            service.threads = threads
            threads.submit(is_over.wait)
            try:
                async with asyncio.timeout(60), seen_by(service, program) as seen:
                    assert await seen.read(lambda reader: reader.nodes(limit=1)) == []
            finally:
                is_over.set()
