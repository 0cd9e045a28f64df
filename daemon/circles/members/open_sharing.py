"""Uploads the records of an open circle to the relay that may read it.

Specification: docs/protocol/open-circle.md. Each member's device does this. A sync
first compares the checksums of the sets, so it is cheap if the relay has everything.
"""

import asyncio
import math
from collections.abc import AsyncIterator, Callable, Sequence
from contextlib import AsyncExitStack, asynccontextmanager
from importlib import import_module
from typing import TYPE_CHECKING, Final

import msgspec

from consensus.records.anchor import (
    VERSION,
    Anchor,
    basis_of,
    read_anchor,
    sign_anchor,
)
from crdt.circle_records.items import ItemKind, SetSum
from crdt.errors import ConflictError, FractalityError
from crdt.ids import AuthorKey
from crdt.roster.circle_keys import CircleKeys
from crdt.roster.circle_roster import ReadingRelay, founding_of, reading_relay
from crdt.roster.statement import Statement
from crdt.store.circles.circles import read_relay_receipt, write_relay_receipt
from daemon.circles.members.visit_pace import VisitPace
from daemon.circles.records.changes import RecordsChange
from daemon.circles.records.records import CircleRecords
from daemon.circles.records.store import CircleStore
from daemon.core.clocks import Clocks
from daemon.sync.store_and_forward.visits import Visits
from fractality_client.messages import Message
from transport.dialing.reasons import FIXES, RelayFailure
from transport.lifetime import RunningPart, run_with
from transport.relay.failures import RelayError
from transport.relay.relay_address import (
    RelayAddress,
    parse_relay_address,
    parse_relay_invitation,
)
from transport.relay.sharing_messages import SHARED

if TYPE_CHECKING:  # it loads OpenSSL
    from transport.relay.sharing import OpenRelay

PACE: Final = VisitPace()
_SHARING: Final = "transport.relay.sharing"
_PAUSED: Final = Message("circle.reader_paused", "syncing is paused")
_REFUSED: Final = Message(
    "circle.reader_refuses", "the relay does not accept some records"
)
_LOST: Final = Message(
    "circle.reader_lost",
    "the relay has lost this circle, and this device has no receipt to restore it",
)


class SharingDeps(msgspec.Struct, frozen=True):
    """The dependencies of `OpenSharing`."""

    store: CircleStore
    clocks: Clocks
    is_paused: Callable[[], bool]


class _Compared(msgspec.Struct, frozen=True):
    """The difference between a local set and the relay's after a full upload."""

    statements: SetSum
    """The checksum of the relay's statements; once it changes, refused records may be
    accepted.
    """
    difference: tuple[int, int]
    refused: int


class OpenSharing(RunningPart):
    """Keeps the relay of one open circle up to date."""

    def __init__(
        self, records: CircleRecords, reader: ReadingRelay, deps: SharingDeps
    ) -> None:
        """Nothing is sent while syncing is paused."""
        self.reader: Final = reader
        self._records = records
        self._deps = deps
        self._pace = PACE
        self._visits = Visits(
            "sharing a circle", gather_seconds=PACE.gather, pauses=PACE.pauses
        )
        self._confirmed: Sequence[SetSum] = ()
        """The local sets' checksums at the start of the last sync, if it succeeded."""
        self._compared: dict[ItemKind, _Compared] = {}
        self._refused = 0
        self._active_ms = -math.inf
        """When this device last created or uploaded records."""
        self._check: asyncio.TimerHandle | None = None

    @property
    def has_everything(self) -> bool:
        """Whether the last sync showed that the relay has all current local records."""
        return self._confirmed == self._sums() and not self._refused

    @property
    def failures(self) -> dict[str, RelayFailure]:
        """Why the last visit to the relay failed, if it did, by the relay's address."""
        fault = self._visits.fault
        return (
            {self.reader.address: fault.failure}
            if isinstance(fault, RelayError)
            else {}
        )

    @property
    def cause(self) -> str | None:
        """The reason why the relay lacks records, if one is known."""
        if self._deps.is_paused() and not self.has_everything:
            return _PAUSED
        match self._visits.fault:
            case None:
                return _REFUSED if self._refused else None
            case RelayError(failure=RelayFailure.WRONG_CODE):
                return _LOST
            case RelayError(failure=failure):
                return str(failure)
            case fault:
                return str(fault)

    async def _start(self, parts: AsyncExitStack) -> None:
        parts.callback(self._cancel_check)
        await run_with(parts, self._visits.keep(self._visit))

    def changed(self, change: RecordsChange) -> None:
        """Upload a local change at once. After a remote one, a random sample of the
        members checks later that the relay has it.
        """
        clocks = self._deps.clocks
        if change.kind not in SHARED:
            return
        if change.origin is None and change.new:
            self._active_ms = clocks.steady_ms()
            self._visits.wake()
        elif self._check is None:
            delay = self._pace.check_delay(len(self._records.members), clocks.dice)
            if delay is not None:
                loop = asyncio.get_running_loop()
                self._check = loop.call_later(delay, self._visits.wake)

    def check_now(self) -> None:
        """Sync now, as the network, the pause state or the relay may have changed."""
        self._visits.hurry()

    @asynccontextmanager
    async def connected(self) -> AsyncIterator[OpenRelay]:
        """Connect to the relay. Raises `RelayError`, also inside the `with` block."""
        async with visiting(parse_relay_address(self.reader.address)) as relay:
            await self._open(relay)
            yield relay

    async def bring_all(self, relay: OpenRelay) -> None:
        """Upload all records that the relay lacks. Raises `RelayError`."""
        self._refused = sum([await self._bring(relay, each) for each in SHARED])

    async def bring_roster(self, relay: OpenRelay) -> None:
        """Tell a relay of new members, if it reads the circle. Raises `RelayError`."""
        is_due = not (self.has_everything or self._deps.is_paused())
        if is_due and relay.public_key == self.reader.key:
            await self._open(relay)
            await self._bring(relay, ItemKind.STATEMENT)

    def _cancel_check(self) -> None:
        if self._check is not None:
            self._check.cancel()
            self._check = None

    def _sums(self) -> Sequence[SetSum]:
        return tuple(map(self._records.sets.sum, SHARED))

    async def _visit(self) -> float:
        """Upload missing records; return the seconds until the next sync."""
        self._cancel_check()
        if self._deps.is_paused():  # not every end of a pause causes a visit
            return self._pace.rests[1]
        sums, clocks = self._sums(), self._deps.clocks
        try:
            async with self.connected() as relay:
                await self.bring_all(relay)
        except FractalityError:
            self._confirmed = ()
            raise
        self._confirmed = sums
        quiet_ms = clocks.steady_ms() - self._active_ms
        return self._pace.rest(quiet_ms / 1000, clocks.dice)

    async def _open(self, relay: OpenRelay) -> None:
        """Register the circle at the relay, and store the receipt. A stored receipt
        lets a relay that lost the circle accept it again.
        """
        if relay.public_key != self.reader.key:
            raise RelayError(RelayFailure.NOT_PROVED)
        circle, store = self._records.circle, self._deps.store
        held = await store.read(lambda db: read_relay_receipt(db, circle))
        given = await relay.open(founding_of(self._records.roster).encoded, held)
        if given and given != held:
            await store.write(lambda db: write_relay_receipt(db, circle, given))

    async def _bring(self, relay: OpenRelay, kind: ItemKind) -> int:
        """Upload the missing records of one kind; return how many the relay refuses."""
        records, known = self._records, self._compared.get(kind)
        own, statements = records.sets.sum(kind), relay.sums[ItemKind.STATEMENT]
        if relay.sums[kind] == own:
            return 0
        # The same difference means the same items, so comparing would show nothing new.
        if (
            known is not None
            and known.statements == statements
            and known.difference == relay.sums[kind].difference(own)
        ):
            return known.refused

        async def load(identities: Sequence[bytes]) -> Sequence[bytes]:
            self._confirmed = ()
            return [each.content for each in await records.load(kind, identities)]

        brought = await relay.bring(kind, records.sets.names(kind), load)
        if brought.sent > brought.refused:
            self._active_ms = self._deps.clocks.steady_ms()
        difference = relay.sums[kind].difference(own)
        self._compared[kind] = _Compared(statements, difference, brought.refused)
        return brought.refused


async def found_at(
    address: str,
    make: Callable[[ReadingRelay], tuple[bytes, CircleKeys]],
    *,
    is_on_map: bool = False,
    has_guests: bool = False,
) -> tuple[bytes, CircleKeys]:
    """Found an open circle with `make`, register it at a relay, and return the founding
    statement and keys.

    Raises `InvalidError` for an invalid address, `ConflictError` if the relay refuses.
    """
    invitation = parse_relay_invitation(address, "open_at")
    try:
        async with visiting(invitation.address) as relay:
            made = make(
                ReadingRelay(
                    str(invitation.address), relay.public_key, is_on_map, has_guests
                )
            )
            await relay.open(made[0], invitation.code)
    except RelayError as error:
        message = Message(
            "circle.relay_refused",
            "The circle was not created: {reason}. Nothing was changed. Its relay must"
            " run with --open-circles. Add its access code to the address.",
            reason=error.failure,
        )
        if is_on_map:
            message = Message(
                "circle.map_refused",
                "The circle was not created: {reason}. Nothing was changed. Its relay"
                " must run with --open-circles. Ask its operator for a"
                " map code, and add that to the address in place of the access code.",
                reason=error.failure,
            )
        if error.failure in (RelayFailure.OLDER, RelayFailure.NEWER):
            message = Message(
                "circle.relay_other_version",
                "The circle was not created: {reason}. {fix}",
                reason=error.failure,
                fix=FIXES[error.failure],
            )
        raise ConflictError(message) from None
    return made


async def bring_anchor(
    records: CircleRecords,
    result_hash: bytes,
    time_ms: int,
    address: str,
    sharing: OpenSharing | None = None,
) -> Sequence[AuthorKey]:
    """Sign a result and upload it to a relay; return the members whose results differ.

    These members report another result for the same records. `result_hash` is that of
    the current records. Raises `InvalidError` for an invalid address, `ConflictError`
    if the relay refuses.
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
        fingerprint=basis_of(statements, held, records.sets.moderation.hidden),
        contributions=held.count,
        time_ms=time_ms,
    )
    signed = sign_anchor(records.identity.author.signing_key(), anchor)
    try:
        async with visiting(invitation.address) as relay:
            if sharing is not None and not invitation.code:
                await sharing.bring_roster(relay)  # non-members need the access code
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


def check_accepted(
    founding: Statement, *, reading: bool, mapping: bool, guests: bool
) -> None:
    """Raise `ConflictError` if a circle is more public than the joining person has
    accepted.

    The error explains the exposure. Accepting `mapping` or `guests` implies `reading`.
    """
    reader = reading_relay(founding)
    if reader is None:
        return
    if reader.has_guests and not guests:
        message = Message(
            "circle_join.guests_warning",
            "This circle admits guests: its founders can let anybody with a link read"
            " all posts in it and vote on them. The relay at {relay} reads all posts,"
            " votes and pseudonyms in it, and shows them to everybody who knows the"
            " circle's id. Nobody can take that back later. Nothing was sent yet.",
            relay=reader.address,
        )
        raise ConflictError(message, "accepts_guests")
    if reader.is_on_map and not mapping:
        message = Message(
            "circle_join.map_warning",
            "This circle is on the public collective map of the relay at {relay}. That"
            " relay reads all posts, votes and pseudonyms in it. It shows everybody"
            " the circle's name, and one member's post for each topic, with the"
            " numbers of people and votes. Nobody can take that back later. Nothing"
            " was sent yet.",
            relay=reader.address,
        )
        raise ConflictError(message, "accepts_map")
    if not (reading or mapping or guests):
        message = Message(
            "circle_join.open_warning",
            "This circle is public: the relay at {relay} reads all posts, votes and"
            " pseudonyms in it, and shows them to everybody who knows the circle's id."
            " Nobody can take that back later. Nothing was sent yet.",
            relay=reader.address,
        )
        raise ConflictError(message, "accepts_reader")


@asynccontextmanager
async def visiting(address: RelayAddress) -> AsyncIterator[OpenRelay]:
    """Connect to a relay. Raises `RelayError`, also from within the `with` block."""
    await asyncio.to_thread(import_module, _SHARING)
    from transport.relay.sharing import visiting_open_relay

    async with visiting_open_relay(address) as relay:
        yield relay
