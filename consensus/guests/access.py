"""Derives the id and link of a guests' round, and makes and reads one-time codes.

Rule: guests never learn the circle's id, with which they could ask the relay for the
pseudonyms and votes of its members.
"""

import hashlib
import re
from base64 import b32encode, urlsafe_b64encode
from typing import Final

from consensus.records.moderation import CODE_HASH_BYTES

LINK_BYTES: Final = 16
LINK_PATTERN: Final = "[A-Za-z0-9_-]{22}"
PAGE_PATH: Final = "/round"
CODE_BYTES: Final = 10
"""Members have the hashes of all codes, so a code must resist offline guessing."""
MAX_CODES: Final = 20_000
_TO_CROCKFORD: Final = str.maketrans(
    "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567", "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
)
_MISREAD: Final = str.maketrans("OIL", "011")
_GROUP: Final = 4


def round_id(founding: bytes) -> bytes:
    """Return the id that guests sign in place of the circle's, given its founding
    statement.
    """
    return hashlib.sha256(b"fractality/1 guest round\0" + founding).digest()


def link_of(founding: bytes) -> str:
    """Return the last part of the address at which guests find a circle."""
    return urlsafe_b64encode(round_id(founding)[:LINK_BYTES]).decode().rstrip("=")


def new_code(randomness: bytes) -> str:
    """Return a code as it is printed, given `CODE_BYTES` random bytes."""
    digits = b32encode(randomness).decode().translate(_TO_CROCKFORD)
    return "-".join(digits[at : at + _GROUP] for at in range(0, len(digits), _GROUP))


def code_hash(round_: bytes, code: str) -> bytes:
    """Hash a guest's one-time code, ignoring case, separators and look-alikes."""
    digits = re.sub(r"[\W_]", "", code).upper().translate(_MISREAD)
    hashed = b"fractality/1 guest code\0" + round_ + digits.encode()
    return hashlib.sha256(hashed).digest()[:CODE_HASH_BYTES]
