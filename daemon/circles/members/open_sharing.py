"""Brings the records of an open circle to the relay that its founder lets read it.

Specification: docs/protocol/open-circle.md. Each member's device does this; the relay
says what it lacks, so nothing is sent twice.
"""

import asyncio
from collections.abc import AsyncIterator, Callable, Sequence
from contextlib import AsyncExitStack, asynccontextmanager
from importlib import import_module
from typing import TYPE_CHECKING, Final

from consensus.records.anchor import (
    VERSION,
    Anchor,
    basis_of,
    read_anchor,
    sign_anchor,
)
from crdt.circle_records.items import ItemKind
from crdt.errors import ConflictError
from crdt.ids import AuthorKey
from crdt.roster.circle_keys import CircleKeys
from crdt.roster.circle_roster import ReadingRelay, founding_of, reading_relay
from crdt.roster.statement import Statement
from daemon.circles.records.records import CircleRecords
from daemon.store_and_forward.visits import Visits
from fractality_client.messages import Message
from transport.dialing.reasons import RelayFailure
from transport.lifetime import RunningPart, run_with
from transport.relay.failures import RelayError
from transport.relay.relay_address import (
    RelayAddress,
    parse_relay_address,
    parse_relay_invitation,
)

if TYPE_CHECKING:  # it loads OpenSSL
    from transport.relay.sharing import OpenRelay

SHARED: Final = (ItemKind.STATEMENT, ItemKind.CONTRIBUTION, ItemKind.VOTE)
"""Cards stay among the members: they have addresses."""
GATHER_SECONDS: Final = 2.0
"""Changes within this time are brought together."""
_PAUSES: Final = (10.0, 1800.0)
_SHARING: Final = "transport.relay.sharing"


class OpenSharing(RunningPart):
    """Keeps the relay of one open circle up to date."""

    def __init__(
        self,
        records: CircleRecords,
        reader: ReadingRelay,
        is_paused: Callable[[], bool],
        gather_seconds: float = GATHER_SECONDS,
    ) -> None:
        """Bring nothing yet, and nothing while `is_paused` says so."""
        self._is_paused = is_paused
        self.reader: Final = reader
        self.has_everything = False
        """Whether the relay has all that this device has."""
        self._records = records
        self._visits = Visits(
            "sharing a circle", gather_seconds=gather_seconds, pauses=_PAUSES
        )

    @property
    def cause(self) -> str | None:
        """The reason why the relay lacks records, if one is known."""
        if self._is_paused() and not self.has_everything:
            return Message("circle.reader_paused", "syncing is paused")
        fault = self._visits.fault
        return (
            None
            if fault is None
            else str(fault.failure if isinstance(fault, RelayError) else fault)
        )

    async def _start(self, parts: AsyncExitStack) -> None:
        await run_with(parts, self._visits.keep(self._visit))

    def changed(self) -> None:
        """Note that there may be new records."""
        self.has_everything = False
        self._visits.wake()

    def check_now(self) -> None:
        """Try again at once: the network or a pause may have changed."""
        if not self.has_everything:
            self._visits.hurry()

    async def _visit(self) -> None:
        if not self._is_paused():
            await self._bring()
            self.has_everything = not self._visits.is_due.is_set()

    async def _bring(self) -> None:
        records = self._records
        async with visiting(parse_relay_address(self.reader.address)) as relay:
            if relay.public_key != self.reader.key:
                raise RelayError(RelayFailure.NOT_PROVED)
            await relay.open(founding_of(records.roster).encoded)
            for kind in SHARED:

                async def load(
                    identities: Sequence[bytes], kind: ItemKind = kind
                ) -> Sequence[bytes]:
                    items = await records.load(kind, identities)
                    return [each.content for each in items]

                await relay.bring(kind, records.sets.names(kind), load)


async def found_at(
    address: str,
    make: Callable[[ReadingRelay], tuple[bytes, CircleKeys]],
    *,
    is_on_map: bool = False,
) -> tuple[bytes, CircleKeys]:
    """Return the founding that `make` returns, when the relay has taken the circle.

    Raises `InvalidError` for an invalid address, `ConflictError` if the relay refuses.
    """
    invitation = parse_relay_invitation(address, "open_at")
    try:
        async with visiting(invitation.address) as relay:
            made = make(
                ReadingRelay(str(invitation.address), relay.public_key, is_on_map)
            )
            await relay.open(made[0], invitation.code)
    except RelayError as error:
        message = Message(
            "circle.relay_refused",
            "The circle was not founded: {reason}. Nothing was changed. Its relay must"
            " run with --open-circles. Add its access code to the address.",
            reason=error.failure,
        )
        if is_on_map:
            message = Message(
                "circle.map_refused",
                "The circle was not founded: {reason}. Nothing was changed. Its relay"
                " must run 0.4.0 or newer, with --open-circles. Ask who runs it for a"
                " map code, and add that to the address in place of the access code.",
                reason=error.failure,
            )
        raise ConflictError(message) from None
    return made


async def bring_anchor(
    records: CircleRecords, result_hash: bytes, time_ms: int, address: str
) -> Sequence[AuthorKey]:
    """Sign a result and bring it to a relay; return who computed otherwise.

    These are members who say that they have the same records and another result.
    `result_hash` is that of the present records. Raises `InvalidError` for an
    invalid address, `ConflictError` if the relay refuses.
    """
    invitation = parse_relay_invitation(address, "relay")
    statements, held = map(
        records.sets.sum, (ItemKind.STATEMENT, ItemKind.CONTRIBUTION)
    )
    anchor = Anchor(
        version=VERSION,
        circle=records.circle,
        author=records.author,
        result_hash=result_hash,
        fingerprint=basis_of(statements, held),
        contributions=held.count,
        time_ms=time_ms,
    )
    signed = sign_anchor(records.identity.author.signing_key(), anchor)
    try:
        async with visiting(invitation.address) as relay:
            known = [*map(read_anchor, await relay.anchor(signed, invitation.code))]
    except RelayError as error:
        message = Message(
            "circle.not_anchored",
            "The result was not anchored: {reason}. Nothing was changed.",
            reason=error.failure,
        )
        raise ConflictError(message) from None
    others = (AuthorKey(each.author) for each in known if each.contradicts(anchor))
    return [each for each in others if each in records.members]


def check_accepted(founding: Statement, *, reading: bool, mapping: bool) -> None:
    """Raise `ConflictError` if more people read a circle than one has accepted.

    It tells what that means. Who accepts `mapping` accepts `reading`, too.
    """
    reader = reading_relay(founding)
    if reader is None or mapping:
        return
    if reader.is_on_map:
        message = Message(
            "circle_join.map_warning",
            "This circle is on the public map of the relay at {relay}. That relay"
            " reads all thoughts, votes and pseudonyms in it. It shows everybody the"
            " circle's name, and of each consensus the text of one member, with the"
            " numbers of people and votes. Nobody can take that back later. Nothing"
            " was sent yet. To accept that, join with --accept-map.",
            relay=reader.address,
        )
        raise ConflictError(message, "accepts_map")
    if not reading:
        message = Message(
            "circle_join.open_warning",
            "This circle is open: the relay at {relay} reads all thoughts, votes and"
            " pseudonyms in it, and shows them to everybody who knows the circle's id."
            " Nobody can take that back later. Nothing was sent yet. To accept that,"
            " join with --accept-open.",
            relay=reader.address,
        )
        raise ConflictError(message, "accepts_reader")


@asynccontextmanager
async def visiting(address: RelayAddress) -> "AsyncIterator[OpenRelay]":
    """Connect with a relay; raises `RelayError`, also in the block."""
    await asyncio.to_thread(import_module, _SHARING)
    from transport.relay.sharing import visiting_open_relay

    async with visiting_open_relay(address) as relay:
        yield relay
