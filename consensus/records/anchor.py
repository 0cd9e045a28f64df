"""Anchors: members' signed claims of which consensus result they computed, and when.

Specification: docs/protocol/anchor.md. Whoever has the same contributions has the same
result. So two anchors about equal sets with different results show a fault or a lie.
"""

import hashlib
from collections.abc import Iterable
from typing import Annotated, Final, Literal

import msgspec

from crdt.circle_records.items import SetSum
from crdt.decoding import Bytes32, read_record
from crdt.errors import MalformedError
from crdt.keys.crypto import SIGNATURE_BYTES, Domain, SigningKey, verify_signature

VERSION: Final = 1
MAX_ANCHOR_BYTES: Final = 256
"""More than any anchor with its signature needs."""
_MAX_NUMBER: Final = 2**63 - 1


class Anchor(msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True):
    """A member's claim about the consensus result of a circle."""

    version: Literal[1]
    circle: Bytes32
    author: Bytes32
    """The member's pseudonym."""
    result_hash: Bytes32
    fingerprint: Bytes32
    """The fingerprint of the result's inputs, from `basis_of`."""
    contributions: Annotated[int, msgspec.Meta(ge=0, le=_MAX_NUMBER)]
    """The number of posts."""
    time_ms: Annotated[int, msgspec.Meta(ge=0, le=_MAX_NUMBER)]
    """By the clock of the member's device."""

    def contradicts(self, other: Anchor) -> bool:
        """Whether both anchors have the same inputs but different results."""
        is_same = (self.circle, self.fingerprint) == (other.circle, other.fingerprint)
        return is_same and self.result_hash != other.result_hash


def basis_of(
    statements: SetSum, contributions: SetSum, hidden: Iterable[bytes] = ()
) -> bytes:
    """Return the fingerprint of the sets on which a result depends.

    The statements matter, too: they say whose contributions count. So do the ids of
    hidden texts.
    """
    both = statements.fingerprint + contributions.fingerprint
    return hashlib.sha256(both + b"".join(sorted(hidden))).digest()


def sign_anchor(author: SigningKey, anchor: Anchor) -> bytes:
    """Return an anchor with its signature."""
    encoded = msgspec.msgpack.encode(anchor)
    return encoded + author.sign(Domain.ANCHOR, encoded)


def read_anchor(signed: bytes) -> Anchor:
    """Return the anchor that `sign_anchor` signed.

    Raises `MalformedError`, or `ForgedError` if its author has not signed it.
    """
    if len(signed) > MAX_ANCHOR_BYTES:
        raise MalformedError("An anchor is larger than any can be; it was dropped.")
    encoded, signature = signed[:-SIGNATURE_BYTES], signed[-SIGNATURE_BYTES:]
    anchor = read_record(
        _DECODER, encoded, "An anchor", version=VERSION, max_bytes=MAX_ANCHOR_BYTES
    )
    verify_signature(Domain.ANCHOR, anchor.author, signature, encoded)
    return anchor


_DECODER: Final = msgspec.msgpack.Decoder(Anchor)
