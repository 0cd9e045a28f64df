"""The frames with which a device reads and writes a mailbox (box) at a relay.

Specification: docs/protocol/circle-box.md. Rule: a device sends one request at a time,
and gets one answer. Only `BoxChanged` and `PhoneCalled` come without being asked for.
"""

from enum import IntEnum
from typing import Annotated, Final

import msgspec

from crdt.circle_records.box_keys import (
    NAME_BYTES,
    PADDED_BYTES,
    SEAL_BYTES,
    SealedItem,
)
from crdt.decoding import Bytes16, Bytes32
from crdt.errors import MalformedError
from crdt.roster.statement import MAX_STATEMENT_BYTES
from transport.file_sync.relayed import FULL_BYTES
from transport.frame_codec import decode_message, encode_message

MAX_NAMES: Final = 4096
"""Item names per frame."""
MAX_RELEASED: Final = 256
"""The most former boxes that one `ReserveRoom` can name."""
MAX_ITEM_BYTES: Final = MAX_STATEMENT_BYTES + 2 * PADDED_BYTES
"""The largest item is a sealed statement."""
MAX_PIECE_BYTES: Final = FULL_BYTES + SEAL_BYTES
"""The largest item in a box for attachments."""
MAX_ITEMS_BYTES: Final = 256 * 1024
"""The total size of the items in one frame. A single item is always allowed."""
_COMPLAINT: Final = "A frame about a box does not follow its format or its limits."

type _Names = Annotated[
    tuple[Bytes16, ...], msgspec.Meta(min_length=1, max_length=MAX_NAMES)
]


class ListItems(msgspec.Struct, frozen=True, array_like=True, tag=0):
    """Asks for the names of a box's items with an arrival number above `after`."""

    after: Annotated[int, msgspec.Meta(ge=0, le=2**53)]


class FetchItems(msgspec.Struct, frozen=True, array_like=True, tag=1):
    """Asks for items."""

    names: _Names


class StoreItems(msgspec.Struct, frozen=True, array_like=True, tag=2):
    """Uploads items. Items whose name is already stored are ignored."""

    items: Annotated[
        tuple[SealedItem, ...], msgspec.Meta(min_length=1, max_length=MAX_NAMES)
    ]


class RemoveItems(msgspec.Struct, frozen=True, array_like=True, tag=3):
    """Removes obsolete items, except permanent ones."""

    names: _Names


class ReserveRoom(msgspec.Struct, frozen=True, array_like=True, tag=4):
    """Lets the box use all of the allowance, in place of former boxes of the circle.

    These are emptied. Only a device of the person who has the allowance may ask it.
    """

    former: Annotated[tuple[Bytes32, ...], msgspec.Meta(max_length=MAX_RELEASED)]


class ItemsListed(msgspec.Struct, frozen=True, array_like=True, tag=0):
    """The answer to `ListItems`: some names in order of arrival, none at the end."""

    digest: Bytes16
    """The XOR of the names of all items in the box (`xor_of`)."""
    last: Annotated[int, msgspec.Meta(ge=0, le=2**53)]
    """The number of the last item of this page: ask again from there on."""
    names: Annotated[tuple[Bytes16, ...], msgspec.Meta(max_length=MAX_NAMES)]


class ItemsFetched(msgspec.Struct, frozen=True, array_like=True, tag=1):
    """The answer to `FetchItems`: as many as fit, at least one if there is any."""

    items: Annotated[tuple[SealedItem, ...], msgspec.Meta(max_length=MAX_NAMES)]


class ItemsDone(msgspec.Struct, frozen=True, array_like=True, tag=2):
    """The answer to a request that changes something: it is durable now."""


class BoxRefusal(IntEnum):
    """The reason why a relay did not do what it was asked."""

    FULL = 0
    """The quota of the allowance is used up, or the disk of the relay is full."""
    BUSY = 1
    """The database of the relay does not answer."""


class ItemsRefused(msgspec.Struct, frozen=True, array_like=True, tag=3):
    """The answer to a request that the relay did not carry out."""

    cause: BoxRefusal


class BoxChanged(msgspec.Struct, frozen=True, array_like=True, tag=4):
    """Another device has changed the box: list it again."""


class PhoneCalled(msgspec.Struct, frozen=True, array_like=True, tag=5):
    """Notifies a daemon that its phone waits for a relayed connection."""

    number: Bytes16
    """The token of the relayed stream."""


type BoxRequest = ListItems | FetchItems | StoreItems | RemoveItems | ReserveRoom
type BoxAnswer = (
    ItemsListed | ItemsFetched | ItemsDone | ItemsRefused | BoxChanged | PhoneCalled
)


def encode_box_frame(frame: BoxRequest | BoxAnswer) -> bytes:
    return encode_message(frame)


def read_request(encoded: bytes, max_item_bytes: int = MAX_ITEM_BYTES) -> BoxRequest:
    """Return the request of a device, or raise `MalformedError`."""
    request = decode_message(_REQUEST_DECODER, encoded, _COMPLAINT)
    if isinstance(request, StoreItems):
        _check(request.items, max_item_bytes)
    return request


def read_box_answer(encoded: bytes, max_item_bytes: int = MAX_ITEM_BYTES) -> BoxAnswer:
    """Return the answer of a relay, or raise `MalformedError`."""
    answer = decode_message(_ANSWER_DECODER, encoded, _COMPLAINT)
    if isinstance(answer, ItemsFetched):
        _check(answer.items, max_item_bytes)
    return answer


def _check(items: tuple[SealedItem, ...], max_item_bytes: int) -> None:
    """Raise `MalformedError` if items are larger than allowed."""
    sizes = [len(each.sealed) for each in items]
    if (
        any(len(each.name) != NAME_BYTES for each in items)
        or max(sizes, default=0) > max_item_bytes
        or (len(sizes) > 1 and sum(sizes) > MAX_ITEMS_BYTES)
    ):
        raise MalformedError(_COMPLAINT)


_REQUEST_DECODER: Final[msgspec.msgpack.Decoder[BoxRequest]] = msgspec.msgpack.Decoder(
    BoxRequest
)
_ANSWER_DECODER: Final[msgspec.msgpack.Decoder[BoxAnswer]] = msgspec.msgpack.Decoder(
    BoxAnswer
)
