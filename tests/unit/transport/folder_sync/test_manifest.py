"""Manifests: who signs them, and what is refused."""

import msgspec
import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdt.errors import ForgedError, PeerError
from crdt.keys.crypto import Domain, SigningKey
from transport.folder_sync.manifest import (
    Manifest,
    NewerManifestError,
    confirmation_of,
    read_manifest,
    sign_manifest,
)
from transport.protocol import PROTOCOL

SIGNER = SigningKey(b"\x01" * 32)
EMPTY = Manifest(
    protocol=PROTOCOL,
    space=bytes(16),
    public_key=SIGNER.public_key,
    number=1,
    held={},
    epoch=bytes(16),
    digest=None,
    roster=bytes(32),
    statements=(),
    checkpoint=None,
    envelopes=(),
    missing=(),
)


def test_nobody_speaks_for_another_device() -> None:
    """A manifest counts only if the device that it names has signed it."""
    encoded, signature = sign_manifest(EMPTY, SIGNER)
    forged = sign_manifest(EMPTY, SigningKey(b"\x02" * 32))
    changed = msgspec.msgpack.encode(msgspec.structs.replace(EMPTY, number=2))

    assert read_manifest((encoded, signature)) == EMPTY
    for records in (forged, (changed, signature), (encoded,), ()):
        with pytest.raises(PeerError):
            read_manifest(records)


@given(st.lists(st.binary(max_size=300), max_size=3))
def test_nonsense_is_refused(records: list[bytes]) -> None:
    """Whatever the bytes are, the error is one that callers expect."""
    with pytest.raises(PeerError):
        read_manifest(records)


def test_a_later_protocol_names_its_writer() -> None:
    """Whatever follows the first fields; but only with the writer's signature."""
    encoded = msgspec.msgpack.encode([PROTOCOL + 1, bytes(16), SIGNER.public_key, "?"])

    with pytest.raises(NewerManifestError, match="update") as raised:
        read_manifest((encoded, SIGNER.sign(Domain.FOLDER, encoded)))
    assert raised.value.writer.device == EMPTY.device
    with pytest.raises(ForgedError):
        read_manifest((encoded, bytes(64)))


def test_a_manifest_of_the_first_protocol_is_read() -> None:
    """It may lack the last field, and its confirmation says what its writer ran."""
    earlier = msgspec.structs.replace(EMPTY, protocol=1)
    encoded = msgspec.msgpack.encode(msgspec.structs.astuple(earlier)[:-1])

    found = read_manifest((encoded, SIGNER.sign(Domain.FOLDER, encoded)))

    assert (found, confirmation_of(found).protocol) == (earlier, 1)
