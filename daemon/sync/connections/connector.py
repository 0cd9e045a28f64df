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
from daemon.sync.connections.meetings import Meetings
from transport.dialing.policy import DialPolicy
from transport.lifetime import RunningPart
from transport.links.ice_servers import IceServers
from transport.links.signalling import MemberLookup
from transport.links.switchboard import Switchboard


class Connector(RunningPart):
    """Signalling, rendezvous at relays, dialling, and the open connections."""

    def __init__(
        self,
        identity: Identity,
        member: MemberLookup,
        policy: DialPolicy,
        *,
        clocks: Clocks,
        servers: IceServers,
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
        self.switchboard: Final = Switchboard(
            identity,
            member,
            servers=servers,
            stun=lambda: self.meetings.stun(),  # noqa: PLW0108  # it is made below
            refused=refused,
            answering=answering,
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
        )
        self.connections: Final[Connections] = Connections(
            policy,
            dial or self.dialler.call,
            self.switchboard.accept,
            converse,
            now_ms=clocks.steady_ms,
        )

    async def _start(self, parts: AsyncExitStack) -> None:
        for part in (self.switchboard, self.connections, self.meetings):
            await parts.enter_async_context(part)

    def note_present(self, arrived: frozenset[DeviceId] = frozenset()) -> None:
        """Update the dial policy with the peers now at a relay, and the
        new arrivals.
        """
        self.connections.set_at_relay(self.meetings.present, arrived)

    def sync_now(self) -> None:
        """Dial every device without a connection now, ignoring the backoff."""
        self.connections.sync_now()
        self.meetings.hurry()
