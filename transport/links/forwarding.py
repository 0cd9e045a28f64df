"""Forwarded signalling: common peers forward offers and answers between two devices.

Specification: docs/protocol/forwarding.md. Offers and answers are sealed to their
receiver. A device that forwards them learns who wants to reach whom, and nothing else.
Rules of this file:

1. An offer travels over at most `MAX_HOPS` links, and only between members. A device
   forwards it once. It forwards it again only if a copy arrives with more hops left, so
   that a fast detour does not hide a device. The answer returns by the path on which
   the offer arrived first.
2. All state is bounded, and forgotten after `REMEMBERED_MS`.
3. Rate limit: of one peer at most `FORWARDS_PER_MINUTE` offers a minute are forwarded.
   Further ones are dropped.
"""

from collections import OrderedDict, deque
from collections.abc import Collection
from typing import Annotated, Final

import msgspec
from msgspec.structs import replace

from crdt.decoding import Bytes16, read_msgpack
from crdt.ids import DeviceId

MAX_HOPS: Final = 3
MAX_PAYLOAD_BYTES: Final = 4096
"""The largest sealed offer or answer."""
MAX_REMEMBERED: Final = 512
REMEMBERED_MS: Final = 20_000
FORWARDS_PER_MINUTE: Final = 60
ID_BYTES: Final = 16

type _Payload = Annotated[
    bytes, msgspec.Meta(min_length=1, max_length=MAX_PAYLOAD_BYTES)
]


class ForwardedOffer(
    msgspec.Struct, frozen=True, array_like=True, tag=0, forbid_unknown_fields=True
):
    """An offer on its way to the device `target`."""

    id: Bytes16
    """Random; the answer carries the same id."""
    target: Bytes16
    hops: Annotated[int, msgspec.Meta(ge=1, le=MAX_HOPS)]
    """The number of links that it may still travel over, including this one."""
    payload: _Payload


class ForwardedAnswer(
    msgspec.Struct, frozen=True, array_like=True, tag=1, forbid_unknown_fields=True
):
    """An answer on its way back to the device that made the offer."""

    id: Bytes16
    payload: _Payload


type ForwardedSignal = ForwardedOffer | ForwardedAnswer


class SendToPeer(msgspec.Struct, frozen=True):
    """Send a message to a linked device."""

    to: DeviceId
    message: ForwardedSignal


class AnswerHere(msgspec.Struct, frozen=True):
    """The offer is for this device: make an answer and call `send_answer`."""

    id: bytes
    payload: bytes


class DeliverAnswer(msgspec.Struct, frozen=True):
    """The answer to an offer of this device has arrived."""

    id: bytes
    payload: bytes


type ForwardAction = SendToPeer | AnswerHere | DeliverAnswer


class _ReturnPath(msgspec.Struct, frozen=True):
    """The path on which an answer returns."""

    back: DeviceId | None
    """The device that sent the offer here first, or this device for its own offers;
    None after the answer has passed."""
    arrived_ms: int
    hops: int
    """The most hops that a copy of the offer had left."""


class Forwarder(msgspec.Struct, eq=False):
    """Decides which offers and answers this device forwards, and to whom."""

    me: DeviceId
    _return_paths: OrderedDict[bytes, _ReturnPath] = msgspec.field(
        default_factory=OrderedDict
    )
    """The route back for each offer's answer, by offer id."""
    _offer_times: dict[DeviceId, deque[int]] = {}

    def send_offer(
        self,
        identity: bytes,
        target: DeviceId,
        payload: bytes,
        linked: Collection[DeviceId],
        now_ms: int,
    ) -> list[ForwardAction]:
        """Send an offer through linked devices; `identity` is 16 random bytes."""
        self._remember(identity, _ReturnPath(self.me, now_ms, MAX_HOPS))
        offer = ForwardedOffer(identity, target, MAX_HOPS, payload)
        return [SendToPeer(peer, offer) for peer in sorted(linked) if peer != target]

    def receive(
        self,
        peer: DeviceId,
        message: ForwardedSignal,
        linked: Collection[DeviceId],
        members: Collection[DeviceId],
        now_ms: int,
    ) -> list[ForwardAction]:
        """Handle an offer or answer from a linked device."""
        if isinstance(message, ForwardedAnswer):
            return self._send_back(message)
        path, target = self._return_paths.get(message.id), DeviceId(message.target)
        if path is None:
            if not self._is_within_rate_limit(peer, now_ms):
                return []
            self._remember(message.id, _ReturnPath(peer, now_ms, message.hops))
            if target == self.me:
                return [AnswerHere(message.id, message.payload)]
        elif path.back is None or target == self.me or message.hops <= path.hops:
            return []
        else:
            self._return_paths[message.id] = replace(path, hops=message.hops)
        if target not in members or message.hops == 1:
            return []
        forwarded = ForwardedOffer(
            message.id, target, message.hops - 1, message.payload
        )
        if target in linked:
            return [SendToPeer(target, forwarded)]
        return [SendToPeer(each, forwarded) for each in sorted(linked) if each != peer]

    def send_answer(self, identity: bytes, payload: bytes) -> list[ForwardAction]:
        """Send back the answer to an offer that came as `AnswerHere`."""
        return self._send_back(ForwardedAnswer(identity, payload))

    def expire(self, now_ms: int) -> None:
        """Forget offers that are older than `REMEMBERED_MS`."""
        while self._return_paths:
            oldest = next(iter(self._return_paths.values()))
            if now_ms - oldest.arrived_ms < REMEMBERED_MS:
                return
            self._return_paths.popitem(last=False)

    def _send_back(self, answer: ForwardedAnswer) -> list[ForwardAction]:
        """Pass an answer back; a second answer to the same offer is dropped."""
        path = self._return_paths.get(answer.id)
        if path is None or path.back is None:
            return []
        # The entry stays, so that further copies of the offer are not forwarded.
        self._return_paths[answer.id] = replace(path, back=None)
        if path.back == self.me:
            return [DeliverAnswer(answer.id, answer.payload)]
        return [SendToPeer(path.back, answer)]

    def _remember(self, identity: bytes, path: _ReturnPath) -> None:
        self.expire(path.arrived_ms)
        while len(self._return_paths) >= MAX_REMEMBERED:
            self._return_paths.popitem(last=False)
        self._return_paths[identity] = path

    def _is_within_rate_limit(self, peer: DeviceId, now_ms: int) -> bool:
        times = self._offer_times.setdefault(peer, deque(maxlen=FORWARDS_PER_MINUTE))
        if len(times) == FORWARDS_PER_MINUTE and now_ms - times[0] < 60_000:
            return False
        times.append(now_ms)
        return True


def encode_message(message: ForwardedSignal) -> bytes:
    """Return the bytes of a message, for a `Forward` frame."""
    return msgspec.msgpack.encode(message)


def decode_message(content: bytes) -> ForwardedSignal:
    """Return the message in a `Forward` frame, or raise `MalformedError`."""
    detail = "A forwarded offer or answer is malformed; it was dropped."
    return read_msgpack(_DECODER, content, detail)


_DECODER: Final[msgspec.msgpack.Decoder[ForwardedSignal]] = msgspec.msgpack.Decoder(
    ForwardedSignal
)
