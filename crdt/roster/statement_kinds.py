"""The kinds of statements in the roster of a space or circle.

Specification: docs/protocol/roster.md, circle-roster.md. The tag of each class is the
number of its kind. The types contain the limits of sizes and counts, so that the
decoder checks them first.
"""

from enum import StrEnum
from typing import Annotated, Final

import msgspec

from crdt.decoding import Bytes16, Bytes32, Bytes64
from crdt.keys.crypto import (
    KEY_BYTES,
    SEAL_BYTES,
    SEALED_KEY_BYTES,
    WRAPPED_KEY_BYTES,
)
from crdt.keys.device_names import SealedName
from crdt.keys.identity import Enrolment
from crdt.vectors import MAX_SEQUENCE, ChainHead

MAX_RECIPIENTS: Final = 256
"""To how many members one statement can seal a key: the largest number of readers."""
MAX_ADDRESS_CHARACTERS: Final = 255
"""Limit for the address of the relay that may read a circle."""
MAX_KEYS: Final = 64
"""How many epoch keys one statement can give."""
MAX_REMOVED_DEVICES: Final = 256
"""How many devices one statement can remove from a circle."""

type _SealedKey = Annotated[
    bytes, msgspec.Meta(min_length=SEALED_KEY_BYTES, max_length=SEALED_KEY_BYTES)
]
type _WrappedKey = Annotated[
    bytes, msgspec.Meta(min_length=WRAPPED_KEY_BYTES, max_length=WRAPPED_KEY_BYTES)
]
RECOVERY_BYTES: Final = SEAL_BYTES + 3 * KEY_BYTES
"""Size of what is sealed to a person: an epoch's key and two constant secrets."""
type _ForRecovery = Annotated[
    bytes, msgspec.Meta(min_length=RECOVERY_BYTES, max_length=RECOVERY_BYTES)
]


class Role(StrEnum):
    """The rights of a device. Each role includes the rights of those after it."""

    ADMIN = "admin"
    """It may add and remove devices."""
    WRITER = "writer"
    """It may change the graph."""
    READER = "reader"
    """It may have the keys."""
    RELAY = "relay"
    """It may store and forward envelopes, which it cannot read."""

    @property
    def may_write(self) -> bool:
        """Whether others accept envelopes of a device with this role."""
        return self in {Role.ADMIN, Role.WRITER}

    @property
    def may_read(self) -> bool:
        """Whether a device with this role gets the keys."""
        return self is not Role.RELAY


class Epoch(msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True):
    """A new epoch: its key for all readers, and the keys of earlier epochs."""

    id: Bytes16
    sealed: Annotated[
        tuple[tuple[Bytes16, _SealedKey], ...], msgspec.Meta(max_length=MAX_RECIPIENTS)
    ]
    """(device, the epoch's key sealed to it), sorted by device."""
    previous: Annotated[
        tuple[tuple[Bytes16, _WrappedKey], ...], msgspec.Meta(max_length=MAX_KEYS)
    ]
    """(id of an earlier epoch, its key encrypted with this one's), sorted by id."""
    recovery: _ForRecovery | None = None
    """The epoch's key and the constant secrets of the space, sealed to the person, who
    opens them with the 24 words. None in a circle."""


class Enrol(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True, tag=0
):
    """The author adds itself, and proves by its enrolment that it may."""

    enrolment: Enrolment
    name: SealedName
    epoch: Epoch | None
    """The first epoch if this is the first statement of the roster, else None."""


class Add(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True, tag=1
):
    """A new device or person joins, and consents to it."""

    public_key: Bytes32
    hpke_key: Bytes32
    name: str | SealedName
    """The alias of a person, or the encrypted name of a device."""
    role: Role
    consent: Bytes64
    """The new device's signature of `consent_message`."""


class Remove(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True, tag=2
):
    """A device is removed for good, and the others get a new key."""

    device: Bytes16
    cut_sequence: Annotated[int, msgspec.Meta(ge=0, le=MAX_SEQUENCE)]
    """Sequence of its last envelope that is still accepted, 0 for none."""
    cut_hash: Bytes32
    epoch: Epoch

    @property
    def cut(self) -> ChainHead:
        """The last envelope that is still accepted."""
        return ChainHead(self.cut_sequence, self.cut_hash)


class RemoveByPhrase(Remove, frozen=True, tag=14):
    """As `Remove`; only another removal of this kind can make it void."""

    person_signature: Bytes64
    """Of `removal_message`, by the key that only the recovery phrase gives."""


class RemoveWithConsent(Remove, frozen=True, tag=15):
    """As `Remove`; the author need not be an admin."""

    consent: Bytes64
    """The removed device's signature of the space's id. A device gives it only to the
    other devices of its person."""


class RemoveByEscrow(Remove, frozen=True, tag=17):
    """As `Remove`; in a cycle of removals, all other kinds become void before it.

    In a shared space it stands for a `RemoveByPhrase` of the member whose device goes.
    """

    device_signature: Bytes64
    """Of `removal_message`, by the removed device's key. Apart from that device, only
    its person's recovery phrase gives the key."""


class Rotate(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True, tag=3
):
    """A new epoch begins, although nobody is removed."""

    epoch: Epoch


class Grant(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True, tag=4
):
    """A member gets the keys of epochs that began without it."""

    device: Bytes16
    keys: Annotated[
        tuple[tuple[Bytes16, _SealedKey], ...],
        msgspec.Meta(min_length=1, max_length=MAX_KEYS),
    ]
    """(epoch, its key sealed to the device), sorted by epoch."""


class ExtendCut(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True, tag=5
):
    """More envelopes of a removed device are accepted, as the author holds them."""

    device: Bytes16
    cut_sequence: Annotated[int, msgspec.Meta(ge=1, le=MAX_SEQUENCE)]
    cut_hash: Bytes32

    @property
    def cut(self) -> ChainHead:
        """The last envelope that is accepted now."""
        return ChainHead(self.cut_sequence, self.cut_hash)


class Rename(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True, tag=6
):
    """A device or person gets a new name."""

    device: Bytes16
    name: str | SealedName
    """The alias of a person, or the encrypted name of a device."""


class FoundCircle(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True, tag=7
):
    """The author founds a circle and is its first member."""

    name: str
    preset: Annotated[int, msgspec.Meta(ge=0, le=3)]
    """Thresholds and model: 0 strict, 1 broad, 2 multilingual, 3 granite."""
    alias: str
    hpke_key: Bytes32
    epoch: Epoch


class FoundOpenCircle(FoundCircle, frozen=True, tag=11):
    """As `FoundCircle`; a relay may read everything in the circle."""

    relay: Annotated[str, msgspec.Meta(max_length=MAX_ADDRESS_CHARACTERS)]
    """The address of the relay."""
    relay_key: Bytes32
    """The key by which members recognise the relay."""


class FoundMappedCircle(FoundOpenCircle, frozen=True, tag=12):
    """As `FoundOpenCircle`; its consensus is on the public map of that relay."""


class FoundGuestCircle(FoundOpenCircle, frozen=True, tag=13):
    """As `FoundOpenCircle`; its founders may let guests read and vote at that relay."""

    is_on_map: bool
    """Whether the circle's consensus is on the relay's public map."""


class Vouch(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True, tag=8
):
    """An admin confirms that a member is a person independent of their inviter."""

    member: Bytes16


class Leave(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True, tag=9
):
    """The author leaves the circle for good."""


class SplitDevice(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True, tag=10
):
    """Declares a removed device forked, so that its changes get new client ids."""

    device: Bytes16


class RemoveDevices(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True, tag=16
):
    """A member of a circle says that some of their devices are no longer theirs."""

    devices: Annotated[
        tuple[Bytes16, ...], msgspec.Meta(min_length=1, max_length=MAX_REMOVED_DEVICES)
    ]
    """Their ids in this circle, sorted."""
    kept: Annotated[tuple[Bytes16, ...], msgspec.Meta(max_length=MAX_REMOVED_DEVICES)]
    """The ids of the devices that stay, sorted. Others that those paired go too."""


class KeepDecisions(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True, tag=18
):
    """An admin keeps in force the decisions of an admin who leaves or is removed."""

    records: bytes
    """Moderation records; encrypted, unless a relay may read the circle."""


type StatementBody = (
    Enrol
    | Add
    | Remove
    | RemoveByPhrase
    | RemoveWithConsent
    | RemoveByEscrow
    | Rotate
    | Grant
    | ExtendCut
    | Rename
    | FoundCircle
    | FoundOpenCircle
    | FoundMappedCircle
    | FoundGuestCircle
    | Vouch
    | Leave
    | SplitDevice
    | RemoveDevices
    | KeepDecisions
)
