"""The messages between the daemon and the embedding process, and their encoding.

Frame := <length (4 bytes, big-endian)> <message (MessagePack array, tag first)>
Rules of this file:
1. Neither side trusts the other: every message is checked for types and limits.
2. Only requests contain texts; no response, error or log repeats one.
"""

import struct
from typing import Annotated, Final, Literal

import msgspec

from consensus.model_tag import MAX_DIMENSION, TAG_BYTES
from crdt.errors import MalformedError

MAX_TEXTS: Final = 64
MAX_TEXT_CHARACTERS: Final = 8 * 1024
MAX_FRAME_BYTES: Final = 4 * 1024 * 1024
LENGTH: Final = struct.Struct(">I")

type WorkerFault = Literal[
    "libraries", "files", "damaged", "dimension", "pooling", "model"
]
"""The reason why a model cannot be used: only a library that is not installed knows its
form; its folder lacks files; its files are not the published ones; its vectors are too
long; it uses another pooling than the mean; it cannot be loaded."""


class OpenModel(msgspec.Struct, frozen=True, array_like=True, tag="open"):
    """The first request: load this model."""

    folder: str
    threads: Annotated[int, msgspec.Meta(ge=1, le=64)]


class EmbedTexts(msgspec.Struct, frozen=True, array_like=True, tag="embed"):
    """Turn these texts into vectors."""

    number: int
    texts: Annotated[
        list[Annotated[str, msgspec.Meta(max_length=MAX_TEXT_CHARACTERS)]],
        msgspec.Meta(min_length=1, max_length=MAX_TEXTS),
    ]


class ApproximateTexts(EmbedTexts, frozen=True, tag="approximate"):
    """A request to embed texts that allows the faster, approximate encoder."""


class StaticTexts(ApproximateTexts, frozen=True, tag="static"):
    """Turn these texts into static vectors, see `static_encoder`."""

    is_exact: bool = False
    """Whether the word pieces must not go through the faster encoder."""


class ModelOpened(msgspec.Struct, frozen=True, array_like=True, tag="opened"):
    """The model is loaded."""

    tag: Annotated[bytes, msgspec.Meta(min_length=TAG_BYTES, max_length=TAG_BYTES)]
    dimension: Annotated[int, msgspec.Meta(ge=1, le=MAX_DIMENSION)]
    """How many numbers each of its vectors has."""


class ModelUnusable(msgspec.Struct, frozen=True, array_like=True, tag="unusable"):
    """The model cannot be used; the process ends."""

    fault: WorkerFault
    detail: int = 0
    """The dimension of the model, if that is the fault."""


class TextsEmbedded(msgspec.Struct, frozen=True, array_like=True, tag="embedded"):
    """The vectors of request `number`, one after the other."""

    number: int
    vectors: Annotated[bytes, msgspec.Meta(max_length=MAX_TEXTS * MAX_DIMENSION)]


class EmbeddingFailed(msgspec.Struct, frozen=True, array_like=True, tag="failed"):
    """The model could not embed the texts of request `number`."""

    number: int


type WorkerRequest = OpenModel | EmbedTexts | ApproximateTexts | StaticTexts
type WorkerResponse = ModelOpened | ModelUnusable | TextsEmbedded | EmbeddingFailed

_encode = msgspec.msgpack.Encoder().encode
_request_decoder: msgspec.msgpack.Decoder[WorkerRequest] = msgspec.msgpack.Decoder(
    WorkerRequest
)
_response_decoder: msgspec.msgpack.Decoder[WorkerResponse] = msgspec.msgpack.Decoder(
    WorkerResponse
)


def frame(message: WorkerRequest | WorkerResponse) -> bytes:
    """Return a message with its length in front, as it is written to the pipe."""
    content = _encode(message)
    return LENGTH.pack(len(content)) + content


def content_length(prefix: bytes) -> int:
    """Return how many bytes follow a length prefix. Raises `MalformedError`."""
    length = int(LENGTH.unpack(prefix)[0])
    if length > MAX_FRAME_BYTES:
        message = "a frame of the embedding process is too long"
        raise MalformedError(message)
    return length


def decode_request(content: bytes) -> WorkerRequest:
    """Return a request of the daemon. Raises `MalformedError`."""
    try:
        return _request_decoder.decode(content)
    except msgspec.MsgspecError, UnicodeError:
        message = "a request to the embedding process does not decode"
        raise MalformedError(message) from None


def decode_response(content: bytes) -> WorkerResponse:
    """Return a response of the process. Raises `MalformedError`."""
    try:
        return _response_decoder.decode(content)
    except msgspec.MsgspecError, UnicodeError:
        message = "a response of the embedding process does not decode"
        raise MalformedError(message) from None
