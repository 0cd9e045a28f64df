"""The messages about open circles have the bytes that they had."""

import json
from pathlib import Path

import msgspec
import pytest

from crdt.circle_records.items import ItemKind
from crdt.errors import MalformedError
from crdt.roster.circle_roster import ReadingRelay, decode_founding, reading_relay
from transport.circle_sync.frames import Listed, SetSummary, Wanted
from transport.relay.greeting import RefusalCause
from transport.relay.sharing_messages import (
    AnchorsHeld,
    BringAnchor,
    BringItems,
    CompareRanges,
    OpenCircleHere,
    RangesCompared,
    SharingDone,
    SharingRefused,
    read_sharing_answer,
    read_sharing_request,
)

ROOT = Path(__file__).parents[4]
GOLDEN = json.loads((ROOT / "tests" / "vectors" / "open_circle.json").read_text())
REQUESTS = (
    OpenCircleHere(b"founding", "code"),
    BringItems(ItemKind.VOTE, (b"a vote",)),
    BringAnchor(b"an anchor"),
)
ANSWERS = (
    SharingRefused(RefusalCause.WRONG_CODE),
    AnchorsHeld((b"an anchor",)),
)
SUMS = (
    SetSummary(1, b"\x01" * 32),
    SetSummary(2, b"\x02" * 32),
    SetSummary(0, bytes(32)),
    SetSummary(4, b"\x04" * 32),
)
WITH_SUMS = (
    CompareRanges(ItemKind.VOTE, (Listed(b"", b"", 8, b"12345678"),)),
    RangesCompared((Wanted(b"", b"", 8, b"12345678"),), SUMS),
    SharingDone(SUMS, 1, "receipt"),
)


def test_the_golden_messages() -> None:
    """They decode to what they say, and encode to the same bytes."""
    encoded = [bytes.fromhex(each) for each in GOLDEN["messages"]]

    assert [*map(msgspec.msgpack.encode, (*REQUESTS, *ANSWERS))] == encoded
    assert tuple(map(read_sharing_request, encoded[:3])) == REQUESTS
    assert tuple(map(read_sharing_answer, encoded[3:])) == ANSWERS


def test_the_golden_messages_with_sums() -> None:
    """They decode to what they say, and encode to the same bytes."""
    request, *answers = encoded = [*map(bytes.fromhex, GOLDEN["messages_with_sums"])]

    assert [*map(msgspec.msgpack.encode, WITH_SUMS)] == encoded
    assert (
        read_sharing_request(request),
        *map(read_sharing_answer, answers),
    ) == WITH_SUMS


def test_the_golden_founding() -> None:
    """It names the relay that may read, and the page shows it."""
    founding = decode_founding(bytes.fromhex(GOLDEN["founding"]))
    page = (ROOT / "docs" / "protocol" / "open-circle.md").read_text()

    expected = ReadingRelay("relay.example.org:7375", b"\x07" * 32)
    assert reading_relay(founding) == expected
    assert GOLDEN["founding"] in "".join(page.split())


@pytest.mark.parametrize("encoded", [b"", b"\x91\x09", b"\x92\x02\x09", b"\xff"])
def test_other_bytes_are_refused(encoded: bytes) -> None:
    """What is no message ends the connection."""
    for read in (read_sharing_request, read_sharing_answer):
        with pytest.raises(MalformedError):
            read(encoded)
