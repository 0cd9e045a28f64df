"""Epochs (key generations) of a space or circle, and how devices get their keys.

Specification: docs/protocol/roster.md. Rule: assume the worst. To decide whether a
removed device can still read, every key that it may have counts. To decide who still
needs a key, only keys that were certainly given count.
"""

from collections.abc import Iterable, Mapping, Sequence
from collections.abc import Set as AbstractSet
from itertools import chain
from typing import Final

import msgspec

from crdt.errors import ForgedError
from crdt.ids import DeviceId, SpaceId
from crdt.keys.crypto import KEY_BYTES, open_sealed, seal_to, unwrap_key, wrap_key
from crdt.keys.identity import Identity
from crdt.keys.space_keys import EpochKey, SpaceKeys, epoch_key, space_keys
from crdt.roster.causal_history import CausalHistory, epoch_begun_by
from crdt.roster.circle_keys import CircleKeys
from crdt.roster.conflicts import NOTHING, bits
from crdt.roster.statement_kinds import Add, Epoch, Grant, Rotate

_WRAP_LABEL: Final = "previous epoch key"


class EpochRecord(msgspec.Struct, frozen=True):
    """One epoch, as the statements of a roster describe it."""

    id: bytes
    sealed: Sequence[Sequence[tuple[bytes, bytes]]]
    """One list per statement of (device, the epoch's key encrypted for it)."""
    previous: Sequence[tuple[bytes, bytes]]
    """(id of an earlier epoch, its key encrypted with this epoch's key)."""


class KeyHolders(msgspec.Struct, frozen=True):
    """The devices that have the key of an epoch."""

    certain: AbstractSet[DeviceId]
    """The devices that were certainly given the key."""
    possible: AbstractSet[DeviceId]
    """The certain holders, and devices that may have the key from elsewhere."""


def epoch_records(history: CausalHistory) -> dict[bytes, EpochRecord]:
    """Return all epochs by id, oldest first.

    Epochs of void statements are included, as envelopes may be encrypted with their
    keys.
    """
    sealed: dict[bytes, list[Sequence[tuple[bytes, bytes]]]] = {
        key_id: [] for key_id in history.epoch_starts
    }
    previous: dict[bytes, list[tuple[bytes, bytes]]] = {key_id: [] for key_id in sealed}
    for statement in history.statements:
        epoch = epoch_begun_by(statement)
        if epoch is not None:
            sealed[epoch.id].append(epoch.sealed)
            previous[epoch.id] += epoch.previous
        elif isinstance(statement.body, Grant):
            for key_id, key in statement.body.keys:
                sealed[key_id].append(((statement.body.device, key),))
    return {
        key_id: EpochRecord(key_id, sealed[key_id], previous[key_id])
        for key_id in sealed
    }


def key_holders(history: CausalHistory, record: EpochRecord) -> KeyHolders:
    """Return who has the key of an epoch."""
    certain = {DeviceId(device) for sealed in record.sealed for device, _ in sealed}
    possible = set(certain)
    starts = history.epoch_starts[record.id]
    for place, device in history.added.items():
        if not history.past[place] & starts:
            continue
        body = history.statements[place].body
        if isinstance(body, Add):
            # Pairing gives a device of a space all earlier keys. A person of a circle
            # gets them by a grant, but may already have them from the inviter.
            if body.role.may_read:
                (possible if history.is_of_circle else certain).add(device)
        else:
            possible.add(device)  # it may have earlier keys from a backup
    return KeyHolders(certain, possible | certain)


def present_epoch(
    history: CausalHistory, records: Mapping[bytes, EpochRecord], readers: set[DeviceId]
) -> tuple[bytes, KeyHolders]:
    """Return the epoch for new envelopes, as the id of its key, and who has the key.

    The id is empty for an empty roster. Candidates are the epochs of statements in
    effect that no later epoch supersedes. The one with the fewest outsiders among its
    possible holders wins, then that with the most readers among its holders, then the
    latest, then the one with the smallest id.
    """
    in_effect = history.in_effect(history.everything)
    starts = {
        key_id: places & in_effect
        for key_id, places in history.epoch_starts.items()
        if places & in_effect
    }
    holders = {
        key_id: key_holders(history, records[key_id])
        for key_id in _not_superseded(history, starts)
    }
    present = min(
        holders,
        key=lambda key_id: (
            len(holders[key_id].possible - readers),
            -len(holders[key_id].certain & readers),
            -max(history.depth[place] for place in bits(starts[key_id])),
            key_id,
        ),
        default=b"",
    )
    return present, holders.get(present, KeyHolders(readers, readers))


def key_resets(history: CausalHistory) -> dict[bytes, int]:
    """Return the statement's place by the id of each epoch that resets a space's keys.

    Such an epoch wraps no earlier key. An admin begins one before adding a member.
    """
    return {
        each.body.epoch.id: history.place[each.hash]
        for each in history.pick(history.in_effect(history.everything))
        if isinstance(each.body, Rotate) and not each.body.epoch.previous
        if not history.is_of_circle
    }


def closed_epochs(history: CausalHistory, resets: Iterable[int]) -> frozenset[bytes]:
    """Return the ids of the epochs that do not follow all `resets`, given by place.

    Their keys may open what a member wrote before the newest one was invited.
    """
    needed = sum(1 << place for place in resets)
    return frozenset(
        key_id
        for key_id, places in history.epoch_starts.items()
        if any(needed & ~(history.past[at] | 1 << at) for at in bits(places))
    )


def seal_epoch_key(space: SpaceId, epoch: EpochKey, hpke_key: bytes) -> bytes:
    """Return an epoch's key sealed to a device."""
    return seal_to(hpke_key, _seal_info(space, epoch.id), epoch.secret)


def seal_for_recovery(recovery_key: bytes, keys: SpaceKeys, epoch: EpochKey) -> bytes:
    """Return an epoch's key and the constant secrets of the space, for the 24 words."""
    plain = epoch.secret + keys.shard_secret + keys.digest_key
    return seal_to(recovery_key, _recovery_info(keys.space, epoch.id), plain)


def open_for_recovery(seed: bytes, space: SpaceId, epoch: Epoch) -> SpaceKeys | None:
    """Return the keys that `seal_for_recovery` sealed, or None if they are invalid.

    `seed` follows from the 24 words. The keys are valid if the ids of the space and of
    the epoch follow from them.
    """
    if epoch.recovery is None:
        return None
    try:
        plain = open_sealed(seed, _recovery_info(space, epoch.id), epoch.recovery)
    except ForgedError:
        return None
    secret, shard_secret, digest_key = (
        plain[start : start + KEY_BYTES] for start in range(0, len(plain), KEY_BYTES)
    )
    keys = space_keys(shard_secret, digest_key, (epoch_key(secret),))
    is_valid = (keys.space, keys.present_epoch.id) == (space, epoch.id)
    return keys if is_valid else None


def wrap_epoch_key(outer: EpochKey, inner: EpochKey) -> bytes:
    """Return the key of the earlier epoch `inner`, encrypted with that of `outer`."""
    return wrap_key(outer.secret, _WRAP_LABEL, inner.id, inner.secret)


def unlock_keys[HeldKeys: (SpaceKeys, CircleKeys)](
    identity: Identity,
    keys: HeldKeys,
    records: Mapping[bytes, EpochRecord],
    present: bytes,
    tried: Mapping[bytes, EpochRecord],
) -> HeldKeys:
    """Return `keys` with all epoch keys that this device can decrypt, the present last.

    Keys that do not match their id are ignored, as a faulty or hostile device sealed
    them. `tried` are earlier records of which `keys` has all that can be decrypted.
    """
    held = {epoch.id: epoch for epoch in keys.epochs}
    new = [record for record in records.values() if tried.get(record.id) != record]
    for record in new:
        if record.id not in held:
            opened = _opened(identity, keys.space, record)
            if opened is not None:
                held[record.id] = opened
    waiting = [record.id for record in new if record.id in held]
    while waiting:
        outer = held[waiting.pop()]
        record_of_outer = records.get(outer.id)
        for key_id, wrapped in record_of_outer.previous if record_of_outer else ():
            if key_id not in held:
                inner = _unwrapped(outer, key_id, wrapped)
                if inner is not None:
                    held[key_id] = inner
                    waiting.append(key_id)
    order = {key_id: place for place, key_id in enumerate(records)}
    epochs = sorted(
        held.values(),
        key=lambda epoch: (epoch.id == present, order.get(epoch.id, -1)),
    )
    return msgspec.structs.replace(keys, epochs=tuple(epochs))


def outermost_keys(
    keys: Iterable[EpochKey], records: Mapping[bytes, EpochRecord]
) -> list[EpochKey]:
    """Return the keys that no other one of `keys` decrypts, sorted by id.

    A device that is given these can decrypt all others by `EpochRecord.previous`. A
    hostile device may have written something else there, so each is tried.
    """
    held = {epoch.id: epoch for epoch in keys if epoch.id in records}
    reached = {
        inner
        for key_id, outer in held.items()
        for inner, wrapped in records[key_id].previous
        if inner in held and _unwrapped(outer, inner, wrapped) is not None
    }
    return sorted(
        (epoch for epoch in held.values() if epoch.id not in reached),
        key=lambda epoch: epoch.id,
    )


def _not_superseded(history: CausalHistory, starts: Mapping[bytes, int]) -> list[bytes]:
    """Return the epochs with a starting statement that no other epoch's author knew."""
    known = dict[bytes, int]()
    by_one, by_several = NOTHING, NOTHING
    for key_id, places in starts.items():
        known[key_id] = NOTHING
        for place in bits(places):
            known[key_id] |= history.past[place]
        by_several |= by_one & known[key_id]
        by_one |= known[key_id]
    return [
        key_id
        for key_id, places in starts.items()
        if places & ~(by_several | by_one & ~known[key_id])
    ]


def _opened(identity: Identity, space: SpaceId, record: EpochRecord) -> EpochKey | None:
    device, keys = identity.device, chain.from_iterable(record.sealed)
    for sealed in (key for each, key in keys if each == device):
        try:
            secret = open_sealed(
                identity.hpke_seed, _seal_info(space, record.id), sealed
            )
        except ForgedError:
            continue
        epoch = epoch_key(secret)
        if epoch.id == record.id:
            return epoch
    return None


def _unwrapped(outer: EpochKey, key_id: bytes, wrapped: bytes) -> EpochKey | None:
    try:
        epoch = epoch_key(unwrap_key(outer.secret, _WRAP_LABEL, key_id, wrapped))
    except ForgedError:
        return None
    return epoch if epoch.id == key_id else None


def _recovery_info(space: SpaceId, key_id: bytes) -> bytes:
    return b"fractality/1 recovery\0" + space + key_id


def _seal_info(space: SpaceId, key_id: bytes) -> bytes:
    return b"fractality/1 epoch key\0" + space + key_id
