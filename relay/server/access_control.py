"""Decides who may enter a space of the relay, add one, or recover one.

Rule: a stranger learns nothing. An unknown space and a device that does not belong to
it get the same answer, and guesses of the access code are limited for each address.
"""

import hmac
from collections.abc import AsyncIterator, Callable, Sequence
from contextlib import suppress
from typing import Final

import msgspec

from crdt.confidential import Confidential
from crdt.errors import ConflictError, NotFoundError, StoreError
from crdt.ids import DeviceId, SpaceId
from crdt.keys.crypto import Domain
from crdt.roster.membership import outranking
from crdt.roster.statement import consent_message
from relay.database.mailbox import Mailbox
from relay.mailbox.boxes import Boxes
from relay.mailbox.spaces import Spaces
from relay.meetings.meetings import RelayMeetings
from transport.dialing.endpoint import network_of
from transport.rate_limit import TokenBuckets
from transport.relay.allowances import BoxPlace
from transport.relay.greeting import MeetingEntered, RefusalCause
from transport.relay.receiving import MeetingSeat, RelayKeys

GUESSES: Final = 10
"""Codes that one address may try at once; afterwards `GUESSES_PER_SECOND`."""
GUESSES_PER_SECOND: Final = 0.01
KNOCKS: Final = 30
"""The burst of pairing requests per address; then `KNOCKS_PER_SECOND` applies."""
KNOCKS_PER_SECOND: Final = 0.1


class AccessControl(Confidential, frozen=True):
    """The relay's rules for admitting clients."""

    keys: RelayKeys
    code: str
    quota_bytes: int
    spaces: Spaces
    mailbox: Mailbox
    boxes: Boxes
    steady_ms: Callable[[], int]
    meetings: RelayMeetings
    guesses: TokenBuckets[str] = msgspec.field(
        default_factory=lambda: TokenBuckets(GUESSES, GUESSES_PER_SECOND)
    )
    knocks: TokenBuckets[str] = msgspec.field(
        default_factory=lambda: TokenBuckets(KNOCKS, KNOCKS_PER_SECOND)
    )

    def policy(self, address: str, stun_port: int = 0) -> ClientPolicy:
        """Return the access policy for a client at `address`."""
        return ClientPolicy(self, address, stun_port)

    def judge_code(
        self, address: str, code: str, *, is_right: bool = False
    ) -> RefusalCause | None:
        """Check an access code, rate-limited; return the cause of a refusal, or None.

        `is_right` means that the client has another valid code; that counts as a try,
        too.
        """
        if not self.guesses.take(address, self.steady_ms()):
            return RefusalCause.BUSY
        is_right |= hmac.compare_digest(code.encode(), self.code.encode())
        return None if is_right else RefusalCause.WRONG_CODE


class ClientPolicy(msgspec.Struct, frozen=True):
    """The access decisions for one client."""

    access_control: AccessControl
    address: str
    stun_port: int

    async def may_enter(
        self, space: SpaceId, device: DeviceId, person_public_key: bytes | None
    ) -> RefusalCause | None:
        """Return why a device may not enter a space, None if it may.

        A device that the roster does not name may enter if its person enrolled it, or
        if the relay has no roster yet. It can hand in statements, and is told nothing
        before one of them adds it.
        """
        try:
            async with self.access_control.spaces.opened(space) as found:
                state = found.state
        except NotFoundError:
            return RefusalCause.UNKNOWN
        except StoreError:
            return RefusalCause.BUSY
        member = state.roster.member(device)
        if member is None:
            is_expected = person_public_key == state.anchor.person_public_key
            is_new = not state.roster.statements
            return None if is_expected or is_new else RefusalCause.UNKNOWN
        is_out = member.is_removed and not state.roster.may_still_state(device)
        return RefusalCause.REMOVED if is_out else None

    async def keep_outranking(
        self, space: SpaceId, statements: Sequence[bytes]
    ) -> None:
        """Store the removals among `statements` that the recovery phrase has signed."""
        with suppress(NotFoundError, StoreError):  # `may_enter` then gives the cause
            async with self.access_control.spaces.opened(space) as found:
                if kept := outranking(found.state.roster, statements):
                    await found.keep_statements(kept)

    async def join(
        self, space: SpaceId, person_public_key: bytes, code: str
    ) -> bytes | RefusalCause:
        """Register a space; return the signature of `consent_message`, or a refusal."""
        access_control = self.access_control
        refusal = access_control.judge_code(self.address, code)
        if refusal is not None:
            return refusal
        try:
            await access_control.mailbox.register(
                space, person_public_key, access_control.quota_bytes
            )
        except ConflictError:
            return RefusalCause.UNKNOWN
        except StoreError:
            return RefusalCause.BUSY
        keys = access_control.keys
        message = consent_message(space, keys.public_key, keys.hpke_key)
        return keys.signing_key().sign(Domain.CONSENT, message)

    async def recover(
        self, person_public_key: bytes
    ) -> AsyncIterator[tuple[SpaceId, Sequence[bytes]]]:
        """Yield the statements of a person's spaces, each after its parents."""
        mailbox = self.access_control.mailbox
        for space in await mailbox.spaces_of(person_public_key):
            stored = await mailbox.read(space)
            if stored is not None:
                yield space, stored.statements

    async def is_member(self, space: SpaceId, device: DeviceId) -> bool:
        """Whether a device belongs to a space, and was not removed."""
        return await self.access_control.spaces.is_member(space, device)

    def meet(self, seat: MeetingSeat) -> MeetingEntered | RefusalCause:
        """Return the relay's terms for a rendezvous, or the cause of a refusal."""
        access_control, network = self.access_control, network_of(self.address)
        if seat.is_guest and not access_control.knocks.take(
            network, access_control.steady_ms()
        ):
            return RefusalCause.BUSY
        refusal = access_control.meetings.refusal(seat)
        passes_links = access_control.meetings.passing.limits.links > 0
        entered = MeetingEntered(self.stun_port, passes_links)
        return entered if refusal is None else refusal

    async def open_box(self, place: BoxPlace, *, is_own: bool) -> RefusalCause | None:
        """Open a box, creating it if needed; return the cause of a refusal, or None."""
        return await self.access_control.boxes.open(place, is_own=is_own)

    async def open_attachments(self, place: BoxPlace) -> RefusalCause | None:
        """Open or create an attachment box; return the cause of a refusal, or None."""
        return await self.access_control.boxes.open_attachments(place)
