"""Tokens: rotating names by which only members of a space recognise its devices.

Specification: docs/protocol/discovery.md. Rules of this file:

1. Without the secret a token reveals nothing: neither the device nor the space.
2. The secret is derived from the epoch's key. So a removed device cannot compute the
   tokens of the remaining ones.
3. A token proves nothing. It leads to an address; signalling then checks the identity.
"""

import hashlib
import hmac
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Final

from crdt.ids import DeviceId
from crdt.keys.crypto import derive
from crdt.keys.space_keys import SpaceKeys

TOKEN_BYTES: Final = 16
SLOT_MS: Final = 60 * 60 * 1000
"""How long a device uses one token."""
ACCEPTED_SLOTS: Final = (0, -1, 1)
"""Slots whose tokens are accepted, relative to the current one: clocks differ."""
MAX_EPOCHS: Final = 40
"""Newest epochs whose tokens are accepted. Each new member begins one, and a device may
have been off while all of them joined.
"""
_LABEL: Final = "discovery"
_CONTEXT: Final = b"fractality/1 discovery token\0"


@dataclass(frozen=True, slots=True)
class TokenSecrets:
    """The secrets and members from which tokens are computed."""

    me: DeviceId
    others: frozenset[DeviceId]
    """The current members of the space, without this device."""
    secrets: tuple[bytes, ...]
    """The discovery secrets of the newest epochs, the current one first."""

    def __repr__(self) -> str:
        return f"<TokenSecrets for {len(self.others)} others>"


def token_secrets(
    me: DeviceId, members: Iterable[DeviceId], keys: SpaceKeys
) -> TokenSecrets:
    """Return the secrets with which device `me` computes the tokens of `members`."""
    newest = reversed(keys.epochs[-MAX_EPOCHS:])
    secrets = tuple(derive(epoch.secret, _LABEL) for epoch in newest)
    return TokenSecrets(me, frozenset(members) - {me}, secrets)


def slot_at(now_ms: int) -> int:
    """Return the number of the hour since 1970; discovery tokens rotate hourly."""
    return max(now_ms, 0) // SLOT_MS


def token(secret: bytes, device: DeviceId, slot: int) -> bytes:
    """Return the pseudonym under which `device` announces itself in the hour `slot`."""
    message = _CONTEXT + device + slot.to_bytes(8)
    return hmac.digest(secret, message, hashlib.sha256)[:TOKEN_BYTES]


def own_token(known: TokenSecrets, slot: int) -> bytes:
    """Return the token that this device announces during `slot`."""
    return token(known.secrets[0], known.me, slot)


def expected_tokens(known: TokenSecrets, slot: int) -> Mapping[bytes, DeviceId]:
    """Return the tokens to accept during `slot`, with the device of each."""
    slots: Sequence[int] = [slot + each for each in ACCEPTED_SLOTS if slot + each >= 0]
    return {
        token(secret, device, each): device
        for secret in known.secrets
        for device in known.others
        for each in slots
    }
