"""The person's side of their shared spaces: the records, and this device's state."""

from copy import deepcopy
from functools import partial
from typing import Any, Final

from crdt.graph.commands import PutUnlisted
from crdt.graph.folder_records import (
    FolderRecord,
    UnshareRecord,
    decode_folder_records,
    decode_unshare_records,
)
from crdt.graph.records import SHARED_STATE_KEY, Metadata
from crdt.ids import DeviceId
from crdt.roster.roster import Roster
from crdt.store.space_state import LocalSpaces, write_local_spaces
from daemon.spaces.open_space import RunningSpace
from daemon.spaces.records import (
    DeviceRecord,
    decode_device_records,
    encode_device_record,
)
from daemon.spaces.spaces import SharedSpaces


class PersonSpaces:
    """Reads and writes the person's membership records and this device's state, in the
    personal space. Only one task at a time may change them.
    """

    def __init__(
        self, personal: RunningSpace, spaces: SharedSpaces[Any], state: LocalSpaces
    ) -> None:
        self.personal: Final = personal
        self.spaces: Final[SharedSpaces[RunningSpace]] = spaces
        self.device: Final = personal.identity.device
        self.state: Final = state
        self._stored = deepcopy(state)
        self.records: dict[str, dict[DeviceId, DeviceRecord]] = {}
        self.folders: list[FolderRecord] = []
        self.unshared: list[UnshareRecord] = []

    @property
    def roster(self) -> Roster:
        """The roster of the personal space."""
        return self.personal.mesh.view.holding.roster

    def read(self) -> None:
        """Reload the membership and folder records from the shared state node."""
        state = self.personal.reader.shared_state()
        self.records = decode_device_records(state, self.roster)
        self.folders = decode_folder_records(state)
        self.unshared = decode_unshare_records(state)
        if self.state.spaces or self.records:
            self.state.note_devices(self.roster)
        for space, records in self.records.items():
            local = self.state.of(space)
            local.devices |= {(d, e.device) for d, e in records.items()}
            keys = {e.device: e.sealed_key for e in records.values() if e.sealed_key}
            local.sealed_keys = keys | local.sealed_keys

    async def save(self) -> None:
        """Store this device's state of the shared spaces, if it has changed."""
        if self.state != self._stored:
            state = deepcopy(self.state)
            write = partial(write_local_spaces, state=state)
            await self.personal.owner.run(lambda replica: replica.write_store(write))
            self._stored = state

    async def write(self, fields: Metadata) -> None:
        """Write records to the shared state node (None deletes one), and reload all."""
        await self.personal.owner.write(
            PutUnlisted(key=SHARED_STATE_KEY, metadata=fields)
        )
        self.read()

    async def publish(self, space: str, record: DeviceRecord) -> None:
        """Write this device's membership record for a space, if it has changed."""
        if record != self.own(space):
            await self.save()
            await self.write(
                encode_device_record(record, space, self.personal.identity)
            )

    def own(self, space: str) -> DeviceRecord | None:
        """Return this device's membership record for a space."""
        return self.records.get(space, {}).get(self.device)

    def others(self, space: str, state: str) -> dict[DeviceId, DeviceRecord]:
        """Return the records in `state` of the person's other, unrevoked devices."""
        return {
            device: record
            for device, record in self.records.get(space, {}).items()
            if device != self.device and not self.is_revoked(device)
            if record.state == state
        }

    def is_revoked(self, device: DeviceId) -> bool:
        """Whether a device was removed from the personal space."""
        was_removed = device in self.state.revoked and device != self.device
        return was_removed or self.roster.members[device].is_removed

    def device_name(self, device: DeviceId) -> str:
        """Return the name of a device in the personal space."""
        return self.personal.mesh.view.name(self.roster.members[device])

    def opened(self, space: str) -> RunningSpace | None:
        """Return a shared space if it is open here."""
        return next((each for each in self.spaces.opened if each.space == space), None)

    def space_name(self, space: str) -> str:
        """Return the name of a space, or else its id."""
        if (opened := self.opened(space)) is not None:
            return opened.identity.person_name
        return next((each.name for each in self.records.get(space, {}).values()), space)

    def pending_unshares(self) -> list[UnshareRecord]:
        """Return the unshare requests on which this device has not acted yet."""
        return [e for e in self.unshared if e.id not in self.state.of(e.space).unshared]

    def elsewhere(self) -> dict[str, DeviceRecord]:
        """Return, by space id, another own device's membership record for each space
        that this device lacks. Records in the state `out` do not count.
        """
        return {
            space: record
            for space, records in self.records.items()
            if space not in self.spaces
            for device, record in records.items()
            if record.state != "out" and device != self.device
        }
