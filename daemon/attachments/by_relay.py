"""Exchanges attachments through the person's relays whenever a transfer is due.

Specification: docs/protocol/files.md, "By a relay". Without a relay nothing runs here.
"""

import asyncio
from collections.abc import Collection
from typing import Final

from crdt.circle_records.box_keys import BoxKeys
from crdt.ids import DeviceId
from daemon.attachments.attachments import Attachments
from daemon.attachments.relay_visit import RelayedDeps, RelayKnowledge, RelayVisit
from daemon.sync.connections.mesh_listener import MeshListener
from daemon.sync.store_and_forward.box_client import (
    talking,
)
from daemon.sync.store_and_forward.visits import Visits
from transport.file_sync.frames import (
    FileHash,
)
from transport.file_sync.relayed import piece_names
from transport.relay.box_frames import MAX_PIECE_BYTES

GATHER_SECONDS: Final = 1.0
"""Changes within this time are handled together."""
REVISIT_SECONDS: Final = 600.0
"""While other devices lack files, a relay is polled this often for their progress."""


class FilesByRelays(MeshListener):
    """Exchanges attachments through each active relay."""

    def __init__(self, files: Attachments, deps: RelayedDeps) -> None:
        self._files = files
        self._deps = deps
        self._visitors: dict[DeviceId, tuple[Visits, asyncio.Task[None]]] = {}
        self._known: dict[DeviceId, RelayKnowledge] = {}
        self._has_other_relays = asyncio.Event()
        files.on_change(self._note)

    async def run(self) -> None:
        """Run a polling task for each relay, until cancelled."""
        async with asyncio.TaskGroup() as tasks:
            while True:
                relays = frozenset(self._deps.relays())
                for gone in self._visitors.keys() - relays:
                    self._visitors.pop(gone)[1].cancel()
                    del self._known[gone]
                for new in relays - self._visitors.keys():
                    visits = Visits(
                        "attachment sync through a relay", gather_seconds=GATHER_SECONDS
                    )
                    self._known[new] = RelayKnowledge(self._files, self._deps)
                    visitor = _Visitor(new, self._known[new])
                    task = tasks.create_task(visits.keep(visitor.visit_if_due))
                    self._visitors[new] = visits, task
                await self._has_other_relays.wait()
                self._has_other_relays.clear()

    def stored(self, files: Collection[FileHash]) -> set[FileHash]:
        """Return the `files` that this device has seen whole at a relay."""
        seen = {name for each in self._known.values() for name in each.seen}
        if not seen:
            return set()
        keys = BoxKeys.of_attachments(self._deps.space, self._deps.epochs()[-1])
        return {each for each in files if piece_names(keys, each, 0)[0] in seen}

    def left(self, _peer: DeviceId, /) -> None:
        """Handle a disconnect: the device may now need its files through a relay."""
        self._note(is_urgent=False)

    def check_now(self) -> None:
        """Wake the polling tasks after the roster's relays, devices or keys changed."""
        self._has_other_relays.set()
        self._note(is_urgent=False)

    def pause(self, *, is_paused: bool) -> None:  # `relays` reflects the flag
        """Disconnect from all relays, or reconnect."""
        self._has_other_relays.set()

    def network_changed(self) -> None:
        """Retry failed relays at once."""
        self._note(is_urgent=True)

    sync_now = network_changed

    def _note(self, is_urgent: bool) -> None:  # noqa: FBT001  # a callback
        """Wake each relay's task; `is_urgent` also ends the backoff after a failure."""
        for visits, _ in self._visitors.values():
            (visits.hurry if is_urgent else visits.wake)()


class _Visitor:
    """Connects to one relay whenever there are attachments to exchange."""

    def __init__(self, relay: DeviceId, known: RelayKnowledge) -> None:
        self._relay = relay
        self._known = known
        self._awaited = frozenset[FileHash]()
        """The files that other devices still lacked after the last exchange."""
        self._revisit_s = 0.0

    async def visit_if_due(self) -> float | None:
        """Exchange files if due; return the seconds until the next check, or None to
        wait for an event.
        """
        known, clock = self._known, asyncio.get_running_loop().time
        if not known.files.keeps_all:
            return None
        awaited = known.awaited()
        is_due = awaited and (awaited != self._awaited or clock() >= self._revisit_s)
        if not (is_due or known.lacking() or known.has_news() or known.undescribed()):
            return self._revisit_s - clock() if awaited else REVISIT_SECONDS
        await self._visit()
        self._awaited, self._revisit_s = known.awaited(), clock() + REVISIT_SECONDS
        return 0

    async def _visit(self) -> None:
        """Exchange files until nothing is left to do, or another epoch begins."""
        deps, wake = self._known.deps, asyncio.Event()
        *former, present = (
            BoxKeys.of_attachments(deps.space, each) for each in deps.epochs()
        )
        box = await deps.enter(self._relay, _box_id(present))
        exchange = self._known.files.exchange
        async with talking(box, wake, MAX_PIECE_BYTES) as client:
            await client.reserve_room([*map(_box_id, former)])
            visit = RelayVisit(self._relay, self._known, present, client, wake)
            exchange.relay_linked(self._relay, visit.ask)
            try:
                await visit.run()
            finally:
                exchange.relay_left(self._relay)


def _box_id(keys: BoxKeys) -> bytes:
    return keys.signing_key().public_key
