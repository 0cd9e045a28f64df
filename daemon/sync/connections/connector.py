"""Assembles the components that connect the devices of one space or circle."""

from collections.abc import Callable
from contextlib import AsyncExitStack
from typing import Final

from crdt.errors import PeerError
from crdt.ids import DeviceId
from crdt.keys.identity import Identity
from daemon.core.clocks import Clocks
from daemon.sync.connections.answering import attendee_of
from daemon.sync.connections.calling import Dialler, ForwardOffer, Introducing
from daemon.sync.connections.connections import Caller, Connections, Converse
from daemon.sync.connections.internet import Internet
from daemon.sync.connections.meetings import Meetings
from daemon.sync.connections.ntfy_meeting import MeetingGroup, NtfyMeeting
from transport.dialing.policy import DialPolicy
from transport.lifetime import RunningPart
from transport.link import Link
from transport.links.ice_servers import IceServers
from transport.links.signalling import MemberLookup
from transport.links.switchboard import Switchboard


class Connector(RunningPart):
    """Signalling, rendezvous at relays and ntfy, dialling, and the connections."""

    def __init__(
        self,
        identity: Identity,
        member: MemberLookup,
        policy: DialPolicy,
        *,
        clocks: Clocks,
        servers: IceServers,
        internet: Internet,
        group: MeetingGroup,
        introducing: Introducing,
        converse: Converse,
        forward: ForwardOffer,
        dial: Caller | None = None,
        refused: Callable[[PeerError], None] = lambda error: None,
        answering: Callable[[DeviceId], None] = lambda peer: None,
    ) -> None:
        """`converse` runs on each new connection; `dial` replaces `dialler.call`.

        `refused` and `answering` are those of `Switchboard`.
        """
        self._converse = converse
        self._answering = answering
        self.switchboard: Final = Switchboard(
            identity,
            member,
            servers=servers,
            stun=lambda: self.meetings.stun() or self.ntfy.stun(),
            turn=lambda: internet.settings.turn,
            needs_stun=lambda: self.ntfy.expects_offers,
            refused=refused,
            answering=self._begin_answer,
        )
        self.meetings: Final[Meetings] = Meetings(
            attendee_of(self.switchboard, self.note_present)
        )
        self.dialler: Final = Dialler(
            self.switchboard,
            forwarding=forward,
            introducing=introducing,
            meetings=self.meetings.find,
            sound_link=lambda peer: self.connections.sound_link(peer),  # noqa: PLW0108  # it is made below
            ntfy=lambda peer, offer: self.ntfy.call(peer, offer),  # noqa: PLW0108  # it is made below
            may_forward=lambda: any(
                map(self.connections.sound_link, self.connections.linked)
            ),
        )
        self.connections: Final[Connections] = Connections(
            policy,
            dial or self.dialler.call,
            self.switchboard.accept,
            self._run_link,
            now_ms=clocks.steady_ms,
        )
        self.ntfy: Final[NtfyMeeting] = NtfyMeeting(
            internet,
            group,
            self.switchboard,
            self.connections,
            steady_ms=clocks.steady_ms,
            changed=self.note_present,
            refused=refused,
        )

    async def _start(self, parts: AsyncExitStack) -> None:
        for part in (self.switchboard, self.connections, self.meetings, self.ntfy):
            await parts.enter_async_context(part)

    def note_present(self, arrived: frozenset[DeviceId] = frozenset()) -> None:
        """Update the dial policy with the peers now at a rendezvous, and the
        new arrivals.
        """
        present = self.meetings.present | self.ntfy.present
        self.connections.set_at_relay(present, arrived)

    def sync_now(self) -> None:
        """Dial every device without a connection now, ignoring the backoff."""
        self.connections.sync_now()
        self.meetings.hurry()
        self.ntfy.sync_now()

    def _begin_answer(self, peer: DeviceId) -> None:
        self.ntfy.expect_offers()
        self._answering(peer)

    async def _run_link(self, link: Link) -> None:
        self.ntfy.link_began(link.peer)
        try:
            await self._converse(link)
        finally:
            self.ntfy.link_ended(link.peer)
