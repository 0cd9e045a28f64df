"""Derives the reference of a post that is a heading of a note.

Only its author can tell such a reference from that of a note, and which note it
belongs to. So each of their devices finds the note, also if the heading is gone.
Members cannot tell which headings are of one note.
"""

import hmac
from typing import Final

from consensus.records.contribution import REFERENCE_BYTES, Reference

NOTE_BYTES: Final = 6
"""How many bytes of a note's reference are encrypted into a heading's reference."""
_HEADING_BYTES: Final = 6
_ZEROS: Final = bytes(REFERENCE_BYTES - _HEADING_BYTES - NOTE_BYTES)
"""Encrypted padding that marks a heading's reference; one in 2**32 note references
matches by chance.
"""


def heading_reference(secret: bytes, note: bytes, heading: str) -> Reference:
    """Return the post reference of a heading; `note` is its note's reference, or a
    prefix of that.
    """
    start = note[:NOTE_BYTES]
    own = _keyed(secret, b"\0heading" + start + heading.encode())[:_HEADING_BYTES]
    return own + _masked(secret, own, start + _ZEROS)


def note_of_heading(secret: bytes, reference: Reference) -> bytes | None:
    """Extract the note's reference prefix from a heading's reference; else None."""
    plain = _masked(secret, reference[:_HEADING_BYTES], reference[_HEADING_BYTES:])
    return plain[:NOTE_BYTES] if plain[NOTE_BYTES:] == _ZEROS else None


def _masked(secret: bytes, own: bytes, plain: bytes) -> bytes:
    mask = _keyed(secret, b"\0mask" + own)
    return bytes(a ^ b for a, b in zip(plain, mask, strict=False))


def _keyed(secret: bytes, message: bytes) -> bytes:
    # The same secret hashes the keys of nodes, but no key has a control character.
    return hmac.digest(secret, message, "sha256")
