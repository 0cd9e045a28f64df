"""Makes the secrets that give access, and the hashes by which they are recognised."""

import hashlib
from base64 import urlsafe_b64encode
from typing import Final

TOKEN_BYTES: Final = 32
"""Random bytes of a token."""


def secret_text(randomness: bytes) -> str:
    """Return random bytes as a text for URLs and headers."""
    return urlsafe_b64encode(randomness).decode().rstrip("=")


def secret_hash(secret: str) -> bytes:
    """Return the SHA-256 of a secret; any untrusted string is accepted."""
    return hashlib.sha256(secret.encode(errors="replace")).digest()
