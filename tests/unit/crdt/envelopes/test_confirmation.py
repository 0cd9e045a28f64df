"""Confirmations have the bytes that docs/protocol/sync.md shows."""

import json
import re
from pathlib import Path

from crdt.envelopes.confirmation import (
    Confirmation,
    digest_tag,
    read_confirmation,
    seal_confirmation,
)
from crdt.keys.crypto import SigningKey
from crdt.keys.space_keys import epoch_key
from transport.space_sync.frames import Confirmed, KeepsConfirmations, encode

ROOT = Path(__file__).parents[4]
SPACE, EPOCH = b"a golden space!!", epoch_key(b"\x22" * 32)
SAID = Confirmation(
    1_800_000_000_000,
    {b"\x01" * 16: 2},
    bytes(32),
    EPOCH.id,
    digest_tag(EPOCH, bytes(64)),
    protocol=3,
)
SEALED = seal_confirmation(SAID, SPACE, EPOCH, SigningKey(b"\x11" * 32), b"\x33" * 32)
FRAMES = [encode(each).hex() for each in (Confirmed(SEALED), KeepsConfirmations())]


def test_a_confirmation_has_its_golden_bytes():
    """The page shows them, and they open to what was said."""
    page = re.sub(r"\s", "", (ROOT / "docs/protocol/sync.md").read_text())

    assert json.loads((ROOT / "tests/vectors/confirmation.json").read_text()) == FRAMES
    assert all(each in page for each in FRAMES)
    assert read_confirmation(SEALED).opened(SPACE, EPOCH) == SAID
