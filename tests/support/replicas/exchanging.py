"""Replicas that give each other envelopes as a bad network brings them."""

import random
import shutil
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import replace
from itertools import permutations
from typing import Final

from crdt.envelope_log.reader import EnvelopeReader
from crdt.envelopes.chain import next_header
from crdt.envelopes.envelope import seal
from crdt.envelopes.payload import Change, KnownHead, Payload
from crdt.envelopes.validation import RejectedEnvelope
from crdt.keys.identity import Identity
from crdt.keys.space_keys import EpochKey
from crdt.replica.rebuild import rebuild
from crdt.store.database import Database
from crdt.vectors import EMPTY_CHAIN, ChainHead, VersionVector
from tests.support.replicas.replicas import (
    SPACE_KEYS,
    START_MS,
    STORE_KEY,
    Device,
    content,
    living,
    scratch_folder,
)

MAX_ROUNDS: Final = 8
"""After so many, devices that still have something new answer each other for ever."""


@contextmanager
def running(count: int) -> Iterator[list[Device]]:
    """Run some devices of the team whose clocks differ by a second each."""
    with scratch_folder() as folder, ExitStack() as stack:
        devices = [
            Device(folder / f"{number}", number, START_MS + 1000 * number)
            for number in range(count)
        ]
        for device in devices:
            stack.enter_context(device.running())
        yield devices


def missing(giver: Device, taker: Device) -> list[bytes]:
    """Return what one device holds and the other lacks, author by author."""
    giver.replica.seal()
    vector = taker.replica.vector
    held = giver.replica.vector
    if all(last <= vector.get(author, 0) for author, last in held.items()):
        return []  # the usual case, and a new connection has to parse the schema
    with EnvelopeReader(giver.database, giver.identity.device) as reader:
        return [
            encoded
            for author in held
            for encoded in reader.after(author, vector.get(author, 0), 2**30)
        ]


def give(giver: Device, taker: Device) -> Sequence[RejectedEnvelope]:
    """Deliver what the taker lacks, in order; it acknowledges what it holds then.

    Return what it refused.
    """
    refused = taker.replica.receive_envelopes(missing(giver, taker), taker.now_ms)
    giver.replica.note_acknowledged(
        taker.identity.device, taker.replica.vector, giver.now_ms
    )
    return refused


def give_badly(giver: Device, taker: Device, roll: random.Random) -> None:
    """Deliver some of what the taker lacks: lost, doubled, out of order, flipped."""
    envelopes = missing(giver, taker)
    delivered: list[bytes] = []
    for encoded in envelopes:
        for _ in range(roll.choice((0, 1, 1, 1, 1, 2))):
            at = roll.randrange(len(delivered) + 1) if roll.random() < 0.2 else None
            delivered.insert(len(delivered) if at is None else at, encoded)
        if roll.random() < 0.1:
            flipped = bytearray(encoded)
            flipped[roll.randrange(len(flipped))] ^= 1 << roll.randrange(8)
            delivered.append(bytes(flipped))
    taker.replica.receive_envelopes(delivered, taker.now_ms)


def settle(devices: Sequence[Device]) -> None:
    """Deliver everything to everybody, in order; all vectors are equal then.

    Who gets an edit may answer with a change of its own. That ends soon.
    """
    vectors: list[VersionVector] = []
    for _ in range(MAX_ROUNDS):
        before = vectors
        for giver, taker in permutations(devices, 2):
            assert give(giver, taker) == []
        vectors = [each.replica.vector for each in devices]
        if vectors == before:
            break
    assert vectors == before
    assert all(vector == vectors[0] for vector in vectors)


def check_equal(devices: Sequence[Device]) -> None:
    """Compare all that devices show and hold, and their digests."""
    views = [(content(device), living(device.replica)) for device in devices]
    for view in views[1:]:
        assert view[0] == views[0][0]
        assert view[1].links == views[0][1].links
        assert view[1].energies == views[0][1].energies
    assert len({device.replica.digest for device in devices}) == 1


def check_rebuilt(device: Device) -> None:
    """Build the read model of a copy of a running device anew; nothing changes."""
    maintained = content(device), living(device.replica)
    copied = replace(device, home=device.home.with_name(f"copy of {device.number}"))
    shutil.copytree(device.home, copied.home)
    with Database(copied.home, STORE_KEY) as database:
        rebuild(database, copied.identity, SPACE_KEYS)
    with copied.running(clean=False):
        assert (content(copied), living(copied.replica)) == maintained
    shutil.rmtree(copied.home)


def checkpoint_of(device: Device) -> list[bytes]:
    """Return the parts of a checkpoint that a device writes now."""
    return list(device.replica.begin_checkpoint())


def sealed(
    author: Identity,
    head: ChainHead,
    *changes: Change,
    past: tuple[KnownHead, ...] = (),
    epoch: EpochKey = SPACE_KEYS.present_epoch,
    salt: bytes = bytes(32),
) -> bytes:
    """Return the envelope that a device writes behind `head`."""
    header = next_header(head, SPACE_KEYS.space, author.device, epoch.id)
    payload = Payload(past, changes)
    return seal(header, payload, epoch, author.signing_key(), salt)


def first(
    author: Identity,
    *changes: Change,
    past: tuple[KnownHead, ...] = (),
    salt: bytes = bytes(32),
) -> bytes:
    """Return the first envelope of a device."""
    return sealed(author, EMPTY_CHAIN, *changes, past=past, salt=salt)
