"""Stores the items that phones leave for their daemons, and connects the two.

Specification: docs/protocol/phone.md. Rule: a phone has no key that the relay knows. It
shows the place of its box, and can only add to it, as long as its daemon reserves room.
"""

import asyncio
import os
from contextlib import suppress
from typing import Final

from crdt.circle_records.box_keys import NAME_BYTES, SealedItem, is_lasting
from crdt.errors import FractalityError
from relay.mailbox.boxes import REQUESTS, REQUESTS_PER_SECOND
from relay.server.access_control import AccessControl
from transport.rate_limit import TokenBucket
from transport.relay.allowances import ACCOUNT_BYTES, BoxPlace
from transport.relay.box_frames import MAX_ITEM_BYTES
from transport.relay.meeting_frames import CALL_BYTES
from transport.streams.connection import MessageSocket

SILENT_SECONDS: Final = 10.0
_CALL, _LEAVE = b"\x00", b"\x01"
_NO, _YES = b"\x00", b"\x01"


async def greet_phone(
    access_control: AccessControl, socket: MessageSocket
) -> BoxPlace | None:
    """Return the mailbox in a phone's first message; None if phones may not use it."""
    with suppress(OSError, FractalityError):
        async with asyncio.timeout(SILENT_SECONDS):
            named = await socket.receive()
        place = BoxPlace(named[:ACCOUNT_BYTES], named[ACCOUNT_BYTES:])
        return place if await access_control.boxes.takes_phone(place) else None
    return None


async def serve_phone(
    access_control: AccessControl, socket: MessageSocket, place: BoxPlace
) -> None:
    """Answer each request of a phone, until it has gone or may not stay."""
    bucket = TokenBucket(REQUESTS, REQUESTS_PER_SECOND, access_control.steady_ms())
    with suppress(OSError, FractalityError):
        while True:
            async with asyncio.timeout(3 * SILENT_SECONDS):
                request = await socket.receive()
                if not bucket.take(access_control.steady_ms()):
                    await asyncio.sleep(1 / REQUESTS_PER_SECOND)
                if not await access_control.boxes.takes_phone(place):
                    return
                await socket.send(await _answer(access_control, place, request))


async def _answer(
    access_control: AccessControl, place: BoxPlace, request: bytes
) -> bytes:
    boxes, kind = access_control.boxes, request[:1]
    item = SealedItem(request[1 : 1 + NAME_BYTES], request[1 + NAME_BYTES :])
    if kind == _LEAVE and 0 < len(item.sealed) <= MAX_ITEM_BYTES:
        is_left = not is_lasting(item.name) and await boxes.leave_item(place, item)
        return _YES if is_left else _NO
    if kind == _CALL and boxes.is_attended(place):
        number = os.urandom(CALL_BYTES)
        if access_control.meetings.passing.expect(number, place.account):
            boxes.call(place, number)
            return _YES + number
    return _NO
