"""Merges the events of all spaces into one stream.

It reads only their logs, which are in memory, so it keeps no space from closing.
"""

import asyncio
from collections.abc import Awaitable, Callable
from typing import Final

import msgspec

from crdt.graph.events import Event
from crdt.store.phones import Phone
from daemon.api.routing import Call
from daemon.core.writer.event_log import EventLog, EventsLost

_CHANGED: Final = Event("spaces.changed", "")
_QUEUED: Final = 64


async def send_all_events(
    call: Call, write: Callable[[bytes], Awaitable[None]]
) -> None:
    """Write the events of every space that the caller may use, until cancelled."""
    queue = asyncio.Queue[bytes](_QUEUED)
    async with asyncio.TaskGroup() as tasks:
        tasks.create_task(_follow_spaces(call, queue, tasks))
        while True:
            await write(await queue.get())


async def _follow_spaces(
    call: Call, queue: asyncio.Queue[bytes], tasks: asyncio.TaskGroup
) -> None:
    async def follow(space: str | None, log: EventLog, after: int) -> None:
        async for each in log.follow(after):
            await queue.put(_encoded(space, each.event))

    followed: dict[EventLog, asyncio.Task[None]] = {}
    known: dict[str | None, EventLog | None] = {}
    while True:
        changed, logs = call.service.spaces.changed, _logs(call)
        for gone in followed.keys() - logs.values():
            followed.pop(gone).cancel()
        for space, log in logs.items():
            if log is not None and log not in followed:
                followed[log] = tasks.create_task(follow(space, log, log.last))
        if logs != known:
            await queue.put(_encoded(None, _CHANGED) if known else b": listening\n\n")
        known = logs
        await changed.wait()


def _logs(call: Call) -> dict[str | None, EventLog | None]:
    """Return the log of each space by id; the personal id and a closed log are None."""
    service, held = call.service, call.service.spaces.held
    if isinstance(call.holder, Phone):  # the holder is as old as the request
        phone = service.access.phones.known.get(call.holder.id)
        held = [each for each in held if phone and each.id in phone.spaces]
    logs: dict[str | None, EventLog | None] = {None: service.events}
    for each in held:
        logs[each.id] = each.served.events if each.served else None
    return logs


def _encoded(space: str | None, event: Event | EventsLost) -> bytes:
    kind, data = "lost", msgspec.to_builtins(event)
    if isinstance(event, Event):
        kind, data["origin"] = event.type, event.origin
    if space is not None:
        data["space"] = space
    return b"event: %b\ndata: %b\n\n" % (kind.encode(), msgspec.json.encode(data))
