"""Learns the sync state of disconnected devices from their confirmations.

Specification: docs/protocol/sync.md. Rules of this file:

1. Folders and relays carry the same record, and it passes the same check.
2. A confirmation only adds to a device's known envelopes, and counts for the time at
   which it was signed. So replaying an old one changes nothing.
3. A confirmation does not change the graph, so it never triggers another. A relay is
   sent one only if its content is new.
"""

import logging
from collections.abc import Callable
from typing import Final

import msgspec

from crdt.envelopes.confirmation import (
    Confirmation,
    ConfirmedFiles,
    SealedConfirmation,
    digest_tag,
    read_confirmation,
    seal_confirmation,
)
from crdt.envelopes.sealed_record import SALT_BYTES
from crdt.errors import PeerError
from crdt.ids import DeviceId
from crdt.keys.space_keys import SpaceKeys
from daemon.core.clocks import Clocks
from daemon.sync.devices.file_status import AttachmentCounts
from daemon.sync.devices.sessions import Sessions, TellDeviceEvent
from daemon.sync.devices.space_view import SpaceView
from daemon.sync.store_and_forward.visits import Visits
from transport.protocol import PROTOCOL
from transport.space_sync.actions import Compared
from transport.space_sync.frames import Confirmed, KeepsConfirmations

logger = logging.getLogger(__name__)

GATHER_SECONDS: Final = 0.5
"""Changes within this time share a confirmation, rather than one per keystroke."""
AGAIN_SECONDS: Final = 10.0
"""A confirmation that the relay has not echoed is resent after this time."""
MAX_UNREAD: Final = 64
"""Confirmations buffered per relay because their author or key is not known yet."""


class _AtRelay(msgspec.Struct):
    """The confirmation state of a relay in its current session."""

    has_listed: bool = False
    """Whether the relay has sent all confirmations that it had."""
    own: Confirmation | None = None
    """This device's confirmation that the relay has stored."""
    sent: Confirmation | None = None
    """The last confirmation sent to the relay."""
    unread: dict[DeviceId, SealedConfirmation] = {}


class Confirmations:
    """Checks the confirmations of other devices, and leaves its own at relays."""

    def __init__(
        self,
        view: SpaceView,
        sessions: Sessions,
        keys: Callable[[], SpaceKeys],
        clocks: Clocks,
        tell: TellDeviceEvent,
    ) -> None:
        """`keys` returns the keys that this device has now."""
        self._view = view
        self._sessions = sessions
        self._keys = keys
        self._clocks = clocks
        self._tell = tell
        self._relays: dict[DeviceId, _AtRelay] = {}
        self._compared: dict[DeviceId, tuple[object, ...]] = {}
        """The inputs of the last comparison with each device."""
        self._has_file_news = False
        self._counts: dict[DeviceId, AttachmentCounts] = {}
        """The attachment counts of which watchers were last told."""
        self._visits = Visits("exchanging confirmations", gather_seconds=GATHER_SECONDS)

    async def keep_leaving(self) -> None:
        """Send each relay a confirmation whenever this device's state changes."""

        async def visit() -> float | None:
            if self._has_file_news:
                self._report_files()
            return None if self._send_to_relays(is_repeated=True) else AGAIN_SECONDS

        await self._visits.keep(visit)

    def hurry(self) -> None:
        """Send any new confirmation at once, because a caller is waiting."""
        self._send_to_relays(is_repeated=False)

    def hear(self, device: DeviceId, confirmation: Confirmation, place: str) -> None:
        """Note a confirmation that a device signed, from the relay or folder named."""
        view = self._view
        if device not in view.other_devices:
            return
        me = view.identity.device
        if confirmation.held.get(me, 0) > view.holding.vector.get(me, 0):
            # This device was rolled back: its new envelopes would reuse those numbers.
            self._sessions.note_set_back()
        else:
            record, roster = view.record(device), view.holding.roster
            held = roster.counted(confirmation.held)
            if record.confirm(confirmation, held, place, self._clocks.wall_ms()):
                self._sessions.unsaved.add(device)
            self._compare(device)
            self.compare_files(device)
        self._tell("sync.state", device)

    def changed(self) -> None:
        """React to a change of this device's envelopes, statements or keys."""
        for relay, known in self._relays.items():
            self._read(relay, known)
            self._visits.wake()
        for device in self._view.records:
            self._compare(device)

    def files_changed(self) -> None:
        """React to a change of any device's attachments, at a limited rate."""
        self._has_file_news = True
        self._visits.wake()

    def own_files(self) -> ConfirmedFiles | None:
        """Return the attachments that this device confirms, once they are listed."""
        files = self._view.files
        return None if files is None else files.confirmed(self._keys().present_epoch)

    def compare_files(self, device: DeviceId) -> None:
        """Record the attachments in a device's last confirmation, if that has any."""
        files, record = self._view.files, self._view.record(device)
        said = record.confirmation
        if files is None or said is None or said.files is None:
            return
        if (epoch := self._keys().epoch(said.epoch)) is not None:
            is_last = said.time_ms >= (record.last_ack_ms or 0)
            files.hear(device, said.files, epoch, is_last=is_last)

    def _report_files(self) -> None:
        """Tell watchers of each device whose attachment counts have changed."""
        files, self._has_file_news = self._view.files, False
        if files is None:
            return
        for device in self._view.other_devices:
            self.compare_files(device)
            self._tell("sync.state", device)
            counts = files.compare(device)
            if counts and counts != self._counts.get(device, AttachmentCounts()):
                self._counts[device] = counts
                self._tell("sync.progress", device)

    def _compare(self, device: DeviceId) -> None:
        """Compare a device's graph and roster with ours, as far as that is possible."""
        record, holding = self._view.record(device), self._view.holding
        said = record.confirmation
        if said is None:
            return
        has_roster = said.roster == holding.roster.fingerprint
        if has_roster:
            record.unknown_relays.clear()
        if said.held != holding.vector or said.digest is None or not holding.digest:
            return
        epoch, compared = self._keys().epoch(said.epoch), (said, holding.digest)
        if epoch is None or self._compared.get(device) == compared:
            return
        is_equal = said.digest == digest_tag(epoch, holding.digest)
        # With other statements, the same envelopes may rightly give another graph.
        if is_equal or has_roster:
            self._compared[device] = compared
            self._sessions.report(device, Compared(is_equal))
            record.through = record.confirmed_at if is_equal else None

    def greeted(self, relay: DeviceId) -> None:
        """Reset a relay's confirmation state, because a new session has begun."""
        self._relays[relay] = _AtRelay()

    def agreed(self, relay: DeviceId) -> None:
        """Trigger any due confirmation, now that the relay has our
        roster statements.
        """
        if relay in self._relays:
            self._visits.wake()

    def receive(self, relay: DeviceId, frame: Confirmed | KeepsConfirmations) -> None:
        """Handle a relay's frame about confirmations."""
        known = self._relays.get(relay)
        if known is None:
            return
        if isinstance(frame, KeepsConfirmations):
            known.has_listed = True
            self._visits.wake()
            return
        try:
            sealed = read_confirmation(frame.content)
        except PeerError as error:
            logger.info("ignored a confirmation: %s", type(error).__name__)
            return
        if len(known.unread) < MAX_UNREAD or sealed.device in known.unread:
            known.unread[sealed.device] = sealed
        self._read(relay, known)

    def _read(self, relay: DeviceId, known: _AtRelay) -> None:
        """Open the confirmations of which author and key are known by now."""
        view, keys = self._view, self._keys()
        for device, sealed in list(known.unread.items()):
            epoch, giver = keys.epoch(sealed.epoch), view.member(relay)
            if epoch is None or giver is None or view.member(device) is None:
                continue
            del known.unread[device]
            try:
                confirmation = sealed.opened(keys.space, epoch)
            except PeerError as error:
                logger.info("ignored a confirmation: %s", type(error).__name__)
                continue
            if device == view.identity.device:
                known.own = confirmation
            else:
                view.record(device).unknown_relays.pop(relay, None)
                self.hear(device, confirmation, view.name(giver))

    def is_left_at(self, relay: DeviceId) -> bool:
        """Whether a relay has this device's current confirmation."""
        known = self._relays.get(relay)
        return known is None or self._own().says_same(known.own)

    def _send_to_relays(self, *, is_repeated: bool) -> bool:
        """Send a confirmation to each relay that lacks it; return True if none
        is due.
        """
        view = self._view
        lacking = [
            each
            for each in self._relays.keys() & self._sessions.peers & view.others
            if self._relays[each].has_listed and not self.is_left_at(each)
        ]
        # Others could not tell a copied home from the device itself.
        if not lacking or view.identity.device in view.this_device.forked:
            return True
        own = self._own()
        for relay in filter(self._sessions.has_agreed, lacking):
            if is_repeated or not own.says_same(self._relays[relay].sent):
                self._relays[relay].sent = own
                self._sessions.send(Confirmed(self._sealed(own)), relay)
        return False

    def _sealed(self, own: Confirmation) -> bytes:
        keys, signer = self._keys(), self._view.identity.signing_key()
        salt = self._clocks.randomness(SALT_BYTES)
        return seal_confirmation(own, keys.space, keys.present_epoch, signer, salt)

    def _own(self) -> Confirmation:
        holding, epoch = self._view.holding, self._keys().present_epoch
        return Confirmation(
            time_ms=self._clocks.wall_ms(),
            held=dict(holding.vector),
            roster=holding.roster.fingerprint,
            epoch=epoch.id,
            digest=digest_tag(epoch, holding.digest) if holding.digest else None,
            files=self.own_files(),
            protocol=PROTOCOL,
        )
