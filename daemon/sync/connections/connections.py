"""Makes, accepts and ends links, as the dial policy decides.

Rules of this file:

1. The policy is told how each dial and each link ended. So a device that is wanted and
   not linked is always dialled again.
2. A new link to a device is in use before the one that it replaces is ended.
"""

import asyncio
from collections.abc import Awaitable, Callable, Container, Iterable, Sequence
from contextlib import AsyncExitStack
from typing import assert_never

from crdt.ids import DeviceId
from daemon.sync.connections.calling import Reached
from transport.addresses import Address
from transport.containment import contained, report_fault
from transport.dialing.policy import (
    AbandonDial,
    Dial,
    DialAction,
    DialPolicy,
    DialStep,
    HangUp,
)
from transport.dialing.reasons import FailedDial, FailureCause, Linked, Reason
from transport.lifetime import RunningPart
from transport.link import Link, LinkKind
from transport.waiting import wait_at_most

type Caller = Callable[
    [DeviceId, Sequence[DialStep]], Awaitable[Reached | FailedDial | None]
]
"""Makes a link; None means that the other device's own dial goes first."""
type Converse = Callable[[Link], Awaitable[None]]
"""Runs the protocol on a connection, and returns when it ends."""


class Connections(RunningPart):
    """Keeps links to the wanted devices while its context is open."""

    def __init__(
        self,
        policy: DialPolicy,
        call: Caller,
        accept: Callable[[], Awaitable[Link]],
        converse: Converse,
        *,
        now_ms: Callable[[], int],
    ) -> None:
        """`accept` waits for the next link that another device has dialled.

        `now_ms` reads a clock that keeps running while the machine sleeps.
        """
        self._policy = policy
        self._call = call
        self._accept = accept
        self._converse = converse
        self._now_ms = now_ms
        self._open: dict[DeviceId, dict[Link, asyncio.Task[None]]] = {}
        self._suspects: set[DeviceId] = set()
        self._dials: dict[tuple[DeviceId, int], asyncio.Task[None]] = {}
        self._reached: dict[DeviceId, Address] = {}
        self._changed = asyncio.Event()
        self._tasks = asyncio.TaskGroup()
        self._is_closing = False

    async def _start(self, parts: AsyncExitStack) -> None:
        """Begin to accept and to make links."""
        await parts.enter_async_context(self._tasks)
        for work in self._keep_time(), self._keep_accepting():
            parts.callback(self._tasks.create_task(work).cancel)
        parts.callback(self._close)

    def _close(self) -> None:
        """Abandon all dials and end every link."""
        self._is_closing = True
        for links in self._open.values():
            _end(links.values())
        for task in self._dials.values():
            task.cancel()

    def link(self, peer: DeviceId) -> Link | None:
        """Return the newest link to a device."""
        return next(reversed(self._open.get(peer, {})), None)

    def is_dialling(self, peer: DeviceId) -> bool:
        """Whether a dial is in progress; `explain` still reports the last failure."""
        return any(each == peer for each, _ in self._dials)

    def sound_link(self, peer: DeviceId) -> LinkKind | None:
        """Return the kind of the connection to a peer, None if it may
        be unresponsive.
        """
        reason = self.explain(peer)
        return reason.kind if isinstance(reason, Linked) else None

    @property
    def linked(self) -> frozenset[DeviceId]:
        """The connected devices."""
        return frozenset(self._open)

    @property
    def wanted(self) -> frozenset[DeviceId]:
        """The devices to which there should be a connection."""
        return self._policy.wanted

    def take_reached(self) -> dict[DeviceId, Address]:
        """Return the addresses at which devices answered since the last call."""
        reached, self._reached = self._reached, {}
        return reached

    def set_wanted(self, peers: frozenset[DeviceId]) -> None:
        """Keep links to these devices and to no others."""
        self._perform(self._policy.set_wanted(peers, self._now_ms()))

    def set_addresses(self, peer: DeviceId, addresses: Sequence[Address]) -> None:
        """Dial a device at these addresses from now on, the best one first."""
        self._perform(self._policy.set_addresses(peer, addresses, self._now_ms()))

    def set_at_relay(
        self, present: Container[DeviceId], arrived: Container[DeviceId]
    ) -> None:
        """Record the devices that are at a shared rendezvous, and the new arrivals."""
        self._perform(self._policy.set_at_relay(present, arrived, self._now_ms()))

    def peer_arrived(self, peer: DeviceId) -> None:
        """Dial a device now, which has announced that it came online."""
        self._perform(self._policy.peer_arrived(peer, self._now_ms()))

    def answering(self, peer: DeviceId) -> None:
        """Notify the dial policy that a peer's incoming offer is being answered."""
        self._perform(self._policy.answering_offer(peer, self._now_ms()))

    def network_changed(self) -> None:
        """Note that this machine woke up or has other addresses."""
        self._perform(self._policy.network_changed(self._now_ms()))

    def sync_now(self) -> None:
        """Dial every device without a link now, without waiting any longer."""
        self._perform(self._policy.sync_now(self._now_ms()))

    def pause(self, *, is_paused: bool) -> None:
        """End all links and dial nobody, or resume."""
        self._perform(self._policy.pause(self._now_ms(), is_paused=is_paused))

    def explain(self, peer: DeviceId) -> Reason:
        """Return why there is a link to a device, or why there is none."""
        return self._policy.explain(peer, self._now_ms())

    def _perform(self, actions: Sequence[DialAction]) -> None:
        if self._is_closing:
            return
        for action in actions:
            match action:
                case Dial():
                    dial = self._tasks.create_task(self._dial(action))
                    self._dials[action.peer, action.attempt] = dial
                case AbandonDial():
                    running = self._dials.pop((action.peer, action.attempt), None)
                    if running is not None:
                        running.cancel()
                case HangUp():
                    _end(self._open.get(action.peer, {}).values())
                case _:
                    assert_never(action)
        self._changed.set()

    async def _dial(self, dial: Dial) -> None:
        try:
            outcome = await self._call(dial.peer, dial.steps)
        except Exception as error:  # noqa: BLE001  # a dial that fails is tried again
            report_fault("a connection attempt", error)
            outcome = FailedDial(FailureCause.UNANSWERED)
        self._dials.pop((dial.peer, dial.attempt), None)
        if isinstance(outcome, FailedDial):
            actions = self._policy.dial_failed(
                dial.peer, dial.attempt, outcome, self._now_ms()
            )
            self._perform(actions)
        elif outcome is None:
            self.answering(dial.peer)
        else:
            if outcome.address is not None:
                self._reached[dial.peer] = outcome.address
            self._add(outcome.link)

    async def _keep_accepting(self) -> None:
        while True:
            self._add(await self._accept())

    def _add(self, link: Link) -> None:
        """Use a new link, and end older ones to the same device."""
        if self._is_closing:
            return
        link.on_suspicion = self._changed.set
        links = self._open.setdefault(link.peer, {})
        replaced = list(links.values())
        links[link] = self._tasks.create_task(self._hold(link))
        self._suspects.discard(link.peer)
        self._perform(self._policy.link_up(link.peer, self._now_ms(), link.kind))
        _end(replaced)

    async def _hold(self, link: Link) -> None:
        try:
            with contained("a connection"):
                await self._converse(link)
        finally:
            links = self._open[link.peer]
            del links[link]
            if not links:
                del self._open[link.peer]
                self._suspects.discard(link.peer)
                self._perform(self._policy.link_down(link.peer, self._now_ms()))
            await link.aclose()

    async def _keep_time(self) -> None:
        while True:
            now_ms = self._now_ms()
            due_ms = self._policy.wake_ms(now_ms)
            seconds = None if due_ms is None else (due_ms - now_ms) / 1000
            await wait_at_most(self._changed, seconds)
            self._changed.clear()
            self._check_silence()
            actions = self._policy.expire(self._now_ms())
            if actions:
                self._perform(actions)

    def _check_silence(self) -> None:
        now_ms = self._now_ms()
        for peer in list(self._open):
            link = self.link(peer)
            is_suspect = link is not None and link.is_suspect
            if is_suspect and peer not in self._suspects:
                self._suspects.add(peer)
                self._perform(self._policy.link_suspect(peer, now_ms))
            elif not is_suspect and peer in self._suspects:
                self._suspects.discard(peer)
                self._perform(self._policy.link_recovered(peer, now_ms))


def _end(tasks: Iterable[asyncio.Task[None]]) -> None:
    """Cancel tasks, but let each begin first: otherwise its clean-up would not run."""
    for task in list(tasks):
        asyncio.get_running_loop().call_soon(task.cancel)
