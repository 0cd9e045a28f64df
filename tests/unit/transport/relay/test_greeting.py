"""The messages of a greeting, and the page that describes them."""

import json
from pathlib import Path
from typing import Final

import msgspec
import pytest

from crdt.errors import MalformedError
from crdt.ids import SpaceId
from tests.support.links.relay_visits import RELAY_KEYS
from transport.protocol import PROTOCOL, OtherProtocolError
from transport.relay import greeting, receiving, visiting
from transport.relay.allowances import allowances_of
from transport.relay.greeting import (
    BoxEntered,
    EnterAttachments,
    EnterBox,
    EnterSpace,
    JoinSpace,
    PagesEnd,
    RecoverSpaces,
    RefusalCause,
    RelayConsent,
    RelayWelcome,
    Signer,
    SpaceEntered,
    SpaceProof,
    StatementPage,
    VisitRefused,
    read_answer,
    read_visit,
    read_welcome,
    sign_exporter,
)
from transport.streams import connection, wire
from transport.streams.packets import PacketReader, packed

ROOT: Final = Path(__file__).parents[4]
VECTORS: Final = json.loads((ROOT / "tests/vectors/relay_link.json").read_text())
PAGE: Final = (ROOT / "docs/protocol/relay-link.md").read_text()
SPACE: Final = b"a golden space!!"
EXPORTER: Final = b"\x44" * 32
ALLOWANCES: Final = allowances_of(RELAY_KEYS.signing_seed, SpaceId(SPACE))


def messages() -> dict[str, msgspec.Struct]:
    """Return one message of each kind, made with golden keys."""
    key = RELAY_KEYS.signing_key()
    public = key.public_key
    return {
        "RelayWelcome": RelayWelcome(
            public, RELAY_KEYS.hpke_key, sign_exporter(key, Signer.RELAY, EXPORTER)
        ),
        "EnterSpace": EnterSpace(
            SPACE, public, sign_exporter(key, Signer.DEVICE, EXPORTER, SPACE)
        ),
        "JoinSpace": JoinSpace(SPACE, public, "sesame"),
        "RecoverSpaces": RecoverSpaces(
            public, sign_exporter(key, Signer.PERSON, EXPORTER)
        ),
        "EnterBox": EnterBox(
            public,
            sign_exporter(key, Signer.BOX, EXPORTER),
            ALLOWANCES[0],
            SpaceProof(
                SPACE, public, sign_exporter(key, Signer.DEVICE, EXPORTER, SPACE)
            ),
        ),
        "EnterAttachments": EnterAttachments(
            b"\x55" * 32,
            SpaceProof(
                SPACE, public, sign_exporter(key, Signer.DEVICE, EXPORTER, SPACE)
            ),
        ),
        "SpaceEntered": SpaceEntered(ALLOWANCES),
        "BoxEntered": BoxEntered(is_own=True),
        "RelayConsent": RelayConsent(bytes(64)),
        "StatementPage": StatementPage(SPACE, (b"first", b"second")),
        "PagesEnd": PagesEnd(),
        "VisitRefused": VisitRefused(RefusalCause.WRONG_CODE),
    }


@pytest.mark.parametrize("name", messages())
def test_the_format_is_golden(name: str) -> None:
    """Each message has the bytes that were laid down, and is read from them."""
    message = messages()[name]
    encoded = msgspec.msgpack.encode(message)
    read = {
        "RelayWelcome": read_welcome,
        "EnterSpace": read_visit,
        "JoinSpace": read_visit,
        "RecoverSpaces": read_visit,
        "EnterBox": read_visit,
        "EnterAttachments": read_visit,
    }.get(name, read_answer)

    assert encoded.hex() == VECTORS[name]
    assert read(encoded) == message


def test_the_page_says_what_the_code_does() -> None:
    """The page has each kind of message, and each limit as it is in force."""
    for module in (wire, connection, greeting, receiving, visiting):
        for name, value in vars(module).items():
            if name.startswith("MAX_") or name.endswith("_SECONDS"):
                assert f"| `{name}` | {value:,} |" in PAGE, name
    for name in messages():
        assert name in PAGE
    assert VECTORS["EnterSpace"] in PAGE.replace("\n", "").replace(" ", "")


@pytest.mark.parametrize("protocol", [1, PROTOCOL + 1])
def test_another_protocol_is_told_from_malformed_bytes(protocol: int) -> None:
    """A device knows whether an update would help, and whose."""
    with pytest.raises(OtherProtocolError) as other:
        read_welcome(msgspec.msgpack.encode([protocol, b"anything"]))
    with pytest.raises(MalformedError) as malformed:
        read_welcome(msgspec.msgpack.encode([PROTOCOL, b"anything"]))

    assert other.value.is_older == (protocol == 1)
    assert not isinstance(malformed.value, OtherProtocolError)


def test_packets_are_found_however_bytes_arrive() -> None:
    """A stream that arrives byte by byte has the packets that were put into it."""
    contents = [bytes([size]) * size for size in (1, 200, 3)]
    reader = PacketReader()
    found = []
    for byte in b"".join(map(packed, contents)):
        reader.add(bytes([byte]))
        if (content := reader.take(200)) is not None:
            found.append(content)

    assert found == contents


@pytest.mark.parametrize("size", [0, 201, 2**32 - 1])
def test_a_packet_of_wrong_size_is_refused_by_its_size(size: int) -> None:
    """No reader waits for the content of a packet that it would not take."""
    reader = PacketReader()
    reader.add(size.to_bytes(4))

    with pytest.raises(MalformedError):
        reader.take(200)
