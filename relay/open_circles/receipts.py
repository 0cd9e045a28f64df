"""Receipts: the codes with which members bring back a circle that the relay has lost.

Specification: docs/protocol/open-circle.md. A receipt follows from the relay's keys, so
it also holds after the restore of a backup that is older than the circle.
"""

import hmac
from typing import Final

import msgspec

from crdt.ids import CircleId
from crdt.keys.crypto import KEY_BYTES, derive
from relay.database.connecting import PostgresConnection
from transport.relay.receiving import RelayKeys

_PROOF_BYTES: Final = 16


class CircleAdmission(msgspec.Struct, frozen=True):
    """The terms on which the relay admitted a circle."""

    circle: CircleId
    sponsor: bytes | None
    """The owner of the circle's map code; None if it is not on the collective map."""


def receipt_of(keys: RelayKeys, admission: CircleAdmission) -> str:
    """Return the receipt for a circle; it is always the same."""
    sponsor = admission.sponsor or b""
    proof = derive(keys.hpke_seed, "circle receipt", context=admission.circle + sponsor)
    return (proof[:_PROOF_BYTES] + sponsor).hex()


def admission_by(
    keys: RelayKeys, circle: CircleId, code: str
) -> CircleAdmission | None:
    """Return the admission that `code` proves, if it is this circle's receipt."""
    try:
        sponsor = bytes.fromhex(code)[_PROOF_BYTES : _PROOF_BYTES + KEY_BYTES]
    except ValueError:
        return None
    claimed = CircleAdmission(circle, sponsor or None)
    is_right = hmac.compare_digest(code.encode(), receipt_of(keys, claimed).encode())
    return claimed if is_right else None


async def read_admission(
    connection: PostgresConnection, circle: CircleId
) -> CircleAdmission | None:
    """Return a circle's terms of admission; None for an unknown circle."""
    row = await connection.fetchrow(
        "SELECT sponsor FROM open_circle WHERE circle_id = $1", circle
    )
    return None if row is None else CircleAdmission(circle, row[0])
