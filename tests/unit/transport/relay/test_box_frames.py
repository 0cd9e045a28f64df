"""The frames about boxes, their page, and what is refused."""

import json
from pathlib import Path
from typing import Final

import msgspec
import pytest

from crdt.circle_records.box_keys import BoxKeys, SealedItem
from crdt.errors import MalformedError
from crdt.ids import CircleId, SpaceId
from crdt.keys.space_keys import epoch_key
from daemon.circles.boxes import circle_relays, former_epochs
from daemon.sync.store_and_forward import box_client
from relay.database import boxes as stored_boxes
from relay.mailbox import boxes
from transport.relay import box_frames
from transport.relay.allowances import account_of, allowances_of
from transport.relay.box_frames import (
    MAX_ITEM_BYTES,
    MAX_ITEMS_BYTES,
    BoxChanged,
    BoxRefusal,
    BoxRequest,
    FetchItems,
    ItemsDone,
    ItemsFetched,
    ItemsListed,
    ItemsRefused,
    ListItems,
    RemoveItems,
    ReserveRoom,
    StoreItems,
    encode_box_frame,
    read_box_answer,
    read_request,
)

ROOT: Final = Path(__file__).parents[4]
VECTORS: Final = json.loads((ROOT / "tests/vectors/circle_box.json").read_text())
PAGE: Final = (ROOT / "docs/protocol/circle-box.md").read_text()
KEYS: Final = BoxKeys.of_epoch(CircleId(b"\x01" * 32), epoch_key(b"\x02" * 32))
NAME: Final = KEYS.name(2, b"\x03" * 32, is_lasting=False)
ITEM: Final = KEYS.seal(NAME, 2, b"a thought")
REQUESTS: Final[dict[str, BoxRequest]] = {
    "ListItems": ListItems(7),
    "FetchItems": FetchItems((NAME,)),
    "StoreItems": StoreItems((ITEM,)),
    "RemoveItems": RemoveItems((NAME,)),
    "ReserveRoom": ReserveRoom((b"\x04" * 32,)),
}
ANSWERS: Final[dict[str, box_frames.BoxAnswer]] = {
    "ItemsListed": ItemsListed(NAME, 8, (NAME,)),
    "ItemsFetched": ItemsFetched((ITEM,)),
    "ItemsDone": ItemsDone(),
    "ItemsRefused": ItemsRefused(BoxRefusal.BUSY),
    "BoxChanged": BoxChanged(),
}


def golden() -> dict[str, str]:
    """Return the box and one frame of each kind, made with golden keys."""
    frames = {
        name: encode_box_frame(frame).hex()
        for name, frame in (REQUESTS | ANSWERS).items()
    }
    return {"box": KEYS.signing_key().public_key.hex(), **frames}


def test_the_format_is_golden() -> None:
    """Keys, items and frames have the bytes that were laid down, and are read back."""
    assert golden() == VECTORS
    for name, request in REQUESTS.items():
        assert read_request(bytes.fromhex(VECTORS[name])) == request
    for name, answer in ANSWERS.items():
        assert read_box_answer(bytes.fromhex(VECTORS[name])) == answer


def test_the_page_says_what_the_code_does() -> None:
    """The page has each frame, and each limit as it is in force."""
    limits = {
        name: value
        for module in (box_frames, stored_boxes, circle_relays, former_epochs, boxes)
        for name, value in vars(module).items()
        if name.startswith("MAX_") or name in {"KEPT_DAYS", "REQUESTS"}
    }
    for name, value in limits.items():
        if name not in {"MAX_STATEMENT_BYTES", "MAX_TICKET_ADDRESSES"}:
            assert f"| `{name}` | {value:,} |" in PAGE, name
    assert f"| `MAX_LISTED_NAMES` | {box_client.MAX_LISTED_NAMES:,} |" in PAGE
    assert f"| `ANSWER_SECONDS` | {box_client.ANSWER_SECONDS:.0f} |" in PAGE
    for name in REQUESTS | ANSWERS:
        assert name in PAGE


@pytest.mark.parametrize(
    "items",
    [
        (SealedItem(NAME, bytes(MAX_ITEM_BYTES + 1)),),
        (SealedItem(NAME, bytes(MAX_ITEM_BYTES)),) * 5,
        (SealedItem(b"short", b""),),
    ],
)
def test_large_items_are_refused(items: tuple[SealedItem, ...]) -> None:
    """Neither side takes an item, or items together, above the limits."""
    assert 5 * MAX_ITEM_BYTES > MAX_ITEMS_BYTES
    with pytest.raises(MalformedError):
        read_request(encode_box_frame(StoreItems(items)))
    with pytest.raises(MalformedError):
        read_box_answer(encode_box_frame(ItemsFetched(items)))


def test_only_the_relay_makes_allowances() -> None:
    """It knows its own, whatever space they are of; any other bytes lead nowhere."""
    seed, space = b"s" * 32, SpaceId(b"a golden space!!")
    given = allowances_of(seed, space)

    accounts = {account_of(seed, each) for each in given}

    assert len(accounts) == len(given) == 16
    assert None not in accounts
    assert allowances_of(seed, space) == given
    assert account_of(b"t" * 32, given[0]) is None
    assert account_of(seed, given[0][:16] + given[1][16:]) is None
    assert account_of(seed, b"") is None
    assert msgspec.msgpack.encode(given)
