"""Allowances: by them a person lets the members of a circle use a relay.

Specification: docs/protocol/circle-box.md. Rule: a relay computes allowances from its
own key, and stores none. So it can check an allowance, and nobody else can make one.
"""

import hmac
from typing import Final

import msgspec

from crdt.confidential import Confidential
from crdt.ids import SpaceId
from crdt.keys.crypto import derive
from crdt.keys.identity import Identity
from transport.link import Link

ALLOWANCES: Final = 16
"""Allowances per space. Each has its own quota."""
ACCOUNT_BYTES: Final = 16


class BoxPlace(msgspec.Struct, frozen=True):
    """The address of a mailbox (box) at a relay."""

    account: bytes
    """The account of the allowance under which the relay keeps it (16 bytes)."""
    box: bytes
    """The public key of the box (32 bytes)."""


class SpaceDevice(Confidential, frozen=True):
    """The space and identity with which this device authenticates to a relay."""

    space: SpaceId
    identity: Identity


class EnteredBox(msgspec.Struct, frozen=True):
    """An open connection to a mailbox (box) at a relay."""

    link: Link
    is_own: bool = False
    """Whether the relay knows that it gave the allowance to this person."""


def allowances_of(relay_seed: bytes, space: SpaceId) -> tuple[bytes, ...]:
    """Return the allowances of a space, always the same ones."""
    accounts = (
        derive(relay_seed, "box account", context=space + bytes([number]))
        for number in range(ALLOWANCES)
    )
    return tuple(_allowance(relay_seed, each[:ACCOUNT_BYTES]) for each in accounts)


def attachments_account(relay_seed: bytes, space: SpaceId) -> bytes:
    """Return the account of the attachments of a space. Nobody has its allowance."""
    return derive(relay_seed, "attachments account", context=space)[:ACCOUNT_BYTES]


def account_of(relay_seed: bytes, allowance: bytes) -> bytes | None:
    """Return the account of an allowance, None if this relay did not give it."""
    account = allowance[:ACCOUNT_BYTES]
    is_valid = hmac.compare_digest(_allowance(relay_seed, account), allowance)
    return account if is_valid else None


def _allowance(relay_seed: bytes, account: bytes) -> bytes:
    proof = derive(relay_seed, "box allowance", context=account)
    return account + proof[:ACCOUNT_BYTES]
