"""Encodes, checks and signs votes of members on consensus nodes.

Only votes are agreement; resonance is not.

Specification: docs/protocol/vote.md. Rules of this file:

1. As for contributions, the encoding is canonical, the hash of the bytes is the
   record's id, and a vote is valid on every device or on none.
2. A vote names contributions that its author saw in the node. `agreement` says for
   which node it counts.
"""

import hashlib
from collections.abc import Iterable, Sequence
from enum import IntEnum
from typing import Annotated, Final, Literal

import msgspec

from consensus.errors import ContributionFault, InvalidRecordError
from consensus.records.contribution import (
    AUTHOR_BYTES,
    CIRCLE_BYTES,
    Author,
    form_error,
    next_sequence,
)
from crdt.keys.crypto import Domain, SigningKey, verify_signature

VERSION: Final = 1
KEY_BYTES: Final = 32
ID_BYTES: Final = 32
MAX_NAMED: Final = 8
"""How many contributions a vote names at most."""
MAX_VOTE_BYTES: Final = 384
"""More than any vote needs; longer ones are refused before decoding."""
VOTES_OF_AN_AUTHOR: Final = 500
"""How many votes of an author are kept; older ones are dropped."""
TEXT_MARK: Final = hashlib.sha256(b"fractality/1 vote on a contribution").digest()
PASS_MARK: Final = hashlib.sha256(b"fractality/1 pass on a contribution").digest()
"""Either marker among a vote's names says that its key is the id of a post."""

type ConsensusKey = bytes
"""The key of a consensus node (32 bytes)."""


class Choice(IntEnum):
    """The content of a vote."""

    WITHDRAW = 0
    AFFIRM = 1
    DISSENT = 2


class Vote(msgspec.Struct, frozen=True):
    """A valid record; its signature is kept and checked separately."""

    circle: bytes
    author: Author
    key: ConsensusKey
    """The id of the post voted on, or the topic's key at the first vote on it."""
    sequence: int
    choice: Choice
    joined_names: bytes
    """The ids of the contributions that it names, concatenated."""
    encoded: bytes
    id: bytes
    """SHA-256 of `encoded`."""

    @property
    def names(self) -> Sequence[bytes]:
        """The ids of contributions that the author saw in the node, in order."""
        return _split(self.joined_names)

    @property
    def is_on_post(self) -> bool:
        """Whether `key` is the id of the post that the author saw."""
        return TEXT_MARK in self.joined_names or PASS_MARK in self.joined_names


class _Wire(msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True):
    version: Literal[1]
    circle: Annotated[
        bytes, msgspec.Meta(min_length=CIRCLE_BYTES, max_length=CIRCLE_BYTES)
    ]
    author: Annotated[
        bytes, msgspec.Meta(min_length=AUTHOR_BYTES, max_length=AUTHOR_BYTES)
    ]
    key: Annotated[bytes, msgspec.Meta(min_length=KEY_BYTES, max_length=KEY_BYTES)]
    sequence: int
    choice: Choice
    names: Annotated[
        bytes, msgspec.Meta(min_length=ID_BYTES, max_length=MAX_NAMED * ID_BYTES)
    ]


def cast_vote(
    circle: bytes,
    author: Author,
    key: ConsensusKey,
    sequence: int,
    choice: Choice,
    *,
    names: Iterable[bytes],
) -> Vote:
    """Return the record by which `author` votes on a consensus node.

    `names` has the ids of 1 to `MAX_NAMED` contributions in the node.
    """
    joined = b"".join(sorted(names))
    wire = _Wire(VERSION, circle, author, key, sequence, choice, joined)
    return decode_vote(msgspec.msgpack.encode(wire))


def next_vote_sequence(largest: int, now_ms: int) -> int:
    """Return a new vote's sequence number: `now_ms`, but at least `largest` + 1.

    Raises `ConflictError` if the numbers are used up.
    """
    return max(now_ms, next_sequence(largest))


def decode_vote(encoded: bytes) -> Vote:
    """Decode and check a vote.

    Raises `InvalidRecordError`, also if `encoded` is not the canonical encoding.
    """
    if len(encoded) > MAX_VOTE_BYTES:
        raise InvalidRecordError(
            ContributionFault.SIZE, "A vote is larger than any can be"
        )
    try:
        wire = _DECODER.decode(encoded)
    except msgspec.DecodeError, UnicodeDecodeError:
        raise form_error(encoded, "A vote", VERSION) from None
    if wire.sequence < 0:
        detail = "A vote's sequence is below 0"
        raise InvalidRecordError(ContributionFault.SEQUENCE, detail)
    names = _split(wire.names)
    if len(wire.names) % ID_BYTES or names != sorted(set(names)):
        detail = "A vote does not name contributions by whole ids, in order and once"
        raise InvalidRecordError(ContributionFault.FORM, detail)
    if msgspec.msgpack.encode(wire) != encoded:
        detail = "A vote is not in its only valid encoding"
        raise InvalidRecordError(ContributionFault.ENCODING, detail)
    return Vote(
        circle=wire.circle,
        author=wire.author,
        key=wire.key,
        sequence=wire.sequence,
        choice=wire.choice,
        joined_names=wire.names,
        encoded=encoded,
        id=hashlib.sha256(encoded).digest(),
    )


def sign_vote(author: SigningKey, vote: Vote) -> bytes:
    """Return the author's signature (64 bytes) of a vote."""
    return author.sign(Domain.VOTE, vote.encoded)


def verify_vote(vote: Vote, signature: bytes) -> None:
    """Raise `ForgedError` unless the author signed the vote."""
    verify_signature(Domain.VOTE, vote.author, signature, vote.encoded)


def _split(names: bytes) -> list[bytes]:
    return [names[at : at + ID_BYTES] for at in range(0, len(names), ID_BYTES)]


_DECODER: Final = msgspec.msgpack.Decoder(_Wire)
