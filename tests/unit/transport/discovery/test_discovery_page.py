"""docs/protocol/discovery.md says what the code does."""

import json
import re
from pathlib import Path
from typing import Final

from transport.dialing.address_book import (
    KEPT_MS,
    MAX_ANNOUNCED,
    MAX_PER_DEVICE,
    MAX_SECOND_HAND,
    AddressOrigin,
)
from transport.dialing.policy import STAGGER_MS
from transport.discovery.announcements import (
    MAX_ADDRESSES,
    MAX_NAMEPLATE,
    MAX_TXT_BYTES,
    MAX_TXT_ENTRIES,
    SERVICE_TYPE,
)
from transport.discovery.discovery import MAX_PER_MEMBER, MAX_STRANGERS
from transport.discovery.tokens import MAX_EPOCHS, SLOT_MS

ROOT: Final = Path(__file__).parents[4]
PAGE: Final = (ROOT / "docs" / "protocol" / "discovery.md").read_text()
VECTORS: Final = json.loads((ROOT / "tests/vectors/discovery.json").read_text())


def test_the_limits_are_those_of_the_code() -> None:
    """Each row of the table of limits has the value that is in force."""
    rows = {
        "entries of a TXT record": MAX_TXT_ENTRIES,
        "bytes of a TXT record": MAX_TXT_BYTES,
        "addresses of an announcement": MAX_ADDRESSES,
        "announcements of one member at a time": MAX_PER_MEMBER,
        "unknown tokens that are remembered": MAX_STRANGERS,
    }
    for name, value in rows.items():
        assert f"| {name} | {value} |" in PAGE
    assert f"| nameplate | 1 to {MAX_NAMEPLATE:,} |" in PAGE
    assert f"divided by {SLOT_MS:,}" in PAGE
    assert f"{MAX_EPOCHS}\nnewest epochs" in PAGE


def test_what_is_kept_of_addresses() -> None:
    """The page tells how long and how many addresses are kept, as it is in force."""
    days = {origin: kept // (24 * 60 * 60 * 1000) for origin, kept in KEPT_MS.items()}
    for name, origin in (
        ("linked", AddressOrigin.LINKED),
        ("first-hand", AddressOrigin.FIRST_HAND),
    ):
        row = rf"^\| {name} \|.* \| {days[origin]} days \|$"
        assert re.search(row, PAGE, re.MULTILINE)
    assert re.search(r"^\| second-hand \|.* \| no \| 1 day \|$", PAGE, re.MULTILINE)
    assert days[AddressOrigin.SECOND_HAND] == 1
    assert f"at most {MAX_PER_DEVICE} are kept, at\n" in PAGE
    second_hand = f"\nmost {MAX_SECOND_HAND} of them second-hand"
    assert f"{second_hand}; at most {MAX_ANNOUNCED} are told" in PAGE
    assert f"asked {STAGGER_MS} ms after" in PAGE


def test_the_example_is_a_golden_vector() -> None:
    """The service type and the token of the page are the golden ones."""
    first = VECTORS["tokens"][0]

    assert VECTORS["service_type"] == SERVICE_TYPE
    assert f"`{SERVICE_TYPE.removesuffix('.')}.`" in PAGE
    assert f"`{first['device']}` is called `{first['token']}`" in PAGE
