"""What a phone seals opens only whole and in its order, also in later versions."""

import json
from hashlib import sha256
from pathlib import Path

import pytest

from crdt.errors import ForgedError
from crdt.keys.crypto import derive, hpke_public_key, open_sealed, seal_once
from crdt.store.phones import Phone
from daemon.access.phone_server.outbox import read_entry
from transport.phones.sealing import LinkCipher, ice_password, new_code, open_item

GOLDEN = json.loads((Path(__file__).parents[3] / "vectors/phone.json").read_text())
SEED, SECRET, FRESH = bytes(32), b"s" * 32, b"f" * 32


def test_a_golden_item_opens() -> None:
    """A relay may keep one over an upgrade, and installed apps keep their password."""
    key, secret, name, sealed = (
        bytes.fromhex(GOLDEN[x]) for x in ("key", "secret", "name", "sealed")
    )

    entry, file = read_entry(
        Phone(key, secret, b"", "", 0, 0), open_item(secret, name, sealed)
    )

    assert (entry.kind, entry.label, entry.name, file) == (
        "file",
        "Mühle",
        "a.txt",
        b"rye",
    )
    assert ice_password(secret) == GOLDEN["door password"]
    assert new_code(bytes.fromhex("00443214c74254b635cf")) == "0123-4567-89ab-cdef"
    with pytest.raises(ForgedError):
        open_item(secret, bytes(16), sealed)


@pytest.mark.parametrize(
    ("label", "numbers"),
    [("phone says", (0, 0)), ("phone says", (0, 2)), ("daemon says", (0, 1))],
    ids=["repeated", "left out", "sent back"],
)
def test_only_the_next_message_opens(label, numbers) -> None:
    """The first one is right in each case."""
    cipher = LinkCipher(SECRET, hello := hpke_public_key(SEED), FRESH)
    fresh = open_sealed(SEED, b"fractality/1 phone welcome", cipher.welcome)
    key = derive(
        SECRET,
        "phone link",
        context=sha256(hello + cipher.welcome).digest(),
        salt=fresh,
    )
    first, second = (
        seal_once(derive(key, who, context=number.to_bytes(8)), b"rye")
        for who, number in zip(("phone says", label), numbers, strict=True)
    )

    assert cipher.open(first) == b"rye"
    with pytest.raises(ForgedError):
        cipher.open(second)
