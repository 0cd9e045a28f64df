"""The HTTP API for the guests of open circles, and its limits.

Specification: docs/protocol/guests.md. Rule: limits are checked before a body is read.
Addresses are used for that alone; they are neither stored nor logged.
"""

import asyncio
import re
from collections import Counter
from collections.abc import Awaitable, Callable
from http import HTTPStatus
from typing import Annotated, Final

import msgspec
from aiohttp import web

from consensus.guests.access import LINK_PATTERN
from crdt.confidential import Confidential
from crdt.errors import NotFoundError, StoreError
from relay.guests.guests import Guests
from relay.guests.held_round import MAX_LISTED
from relay.guests.refusals import GuestFault, GuestRefusedError
from relay.server.web import Routes, visitor_address
from transport.rate_limit import TokenBucket, TokenBuckets

ADDRESS_BURST: Final = 10_000
"""The burst of requests or votes per address; then `ADDRESS_PER_SECOND` applies."""
ADDRESS_PER_SECOND: Final = 500
ALL_BURST: Final = 20_000
"""The burst of requests or votes for all addresses together."""
ALL_PER_SECOND: Final = 1_000
MAX_WAITING: Final = 2_048
"""Requests that are being answered; one address can have half of them."""
MAX_SENT_VOTES: Final = 100
MAX_BODY_BYTES: Final = 64 * 1024
BODY_SECONDS: Final = 10
"""The timeout for a body, so that slow senders cannot use up `MAX_WAITING`."""
LISTED_BY_DEFAULT: Final = 50
"""Listing this many texts counts as one request for the rate limit."""
_HEADERS: Final = {"Cache-Control": "no-store", "X-Content-Type-Options": "nosniff"}
_RETRIED: Final = (GuestFault.TOO_FAST, GuestFault.BUSY)

type _Key = Annotated[str, msgspec.Meta(pattern=r"^[0-9a-f]{64}\Z")]
type _Hex = Annotated[str, msgspec.Meta(pattern=r"^(?:[0-9a-f]{2})+\Z")]
type _Handle = Callable[[web.Request], Awaitable[web.Response]]
type _Answer = Callable[[web.Request, str], Awaitable[object]]
"""Takes a request and its link; returns a document, or None for no content."""


class _Votes(msgspec.Struct, frozen=True):
    votes: Annotated[list[_Hex], msgspec.Meta(min_length=1, max_length=MAX_SENT_VOTES)]


class _Guest(msgspec.Struct, frozen=True):
    guest: _Key


class _Code(Confidential, frozen=True):
    guest: _Key
    code: Annotated[str, msgspec.Meta(max_length=100)]


class _Proposal(msgspec.Struct, frozen=True):
    guest: _Key
    text: str
    signature: _Hex


class GuestWeb:
    """Serves `/v1/rounds`."""

    def __init__(
        self, guests: Guests, steady_ms: Callable[[], int], *, is_behind_proxy: bool
    ) -> None:
        self._guests = guests
        self._steady_ms = steady_ms
        self._is_behind_proxy = is_behind_proxy
        self._of_address: TokenBuckets[str] = TokenBuckets(
            ADDRESS_BURST, ADDRESS_PER_SECOND
        )
        self._of_all = TokenBucket(ALL_BURST, ALL_PER_SECOND, steady_ms())
        self._waiting = 0
        self._waiting_at = Counter[str]()

    def routes(self) -> Routes:
        path = "/v1/rounds/{link}"
        return [
            web.get(path, self._limited(self._describe)),
            web.get(f"{path}/report", self._limited(self._report)),
            web.post(f"{path}/votes", self._limited(self._vote)),
            web.post(f"{path}/receipts", self._limited(self._receipts)),
            web.post(f"{path}/codes", self._limited(self._use_code)),
            web.post(f"{path}/proposals", self._limited(self._propose)),
        ]

    async def _describe(self, request: web.Request, link: str) -> object:
        given = request.query.get("limit", str(LISTED_BY_DEFAULT))
        if not re.fullmatch("[1-9][0-9]{0,8}", given):
            raise GuestRefusedError(GuestFault.INVALID)
        limit = min(int(given), MAX_LISTED)
        self._take(request, (limit - 1) // LISTED_BY_DEFAULT)
        return await self._guests.describe(link, limit)

    async def _report(self, _: web.Request, link: str) -> object:
        return await self._guests.public_report(link)

    async def _vote(self, request: web.Request, link: str) -> object:
        votes = (await _body(request, _Votes)).votes
        self._take(request, len(votes) - 1)
        gone = await self._guests.vote(link, [*map(bytes.fromhex, votes)])
        return {"gone": [each.hex() for each in gone]}

    async def _receipts(self, request: web.Request, link: str) -> object:
        body = await _body(request, _Guest)
        return await self._guests.receipts(link, bytes.fromhex(body.guest))

    async def _use_code(self, request: web.Request, link: str) -> None:
        body = await _body(request, _Code)
        await self._guests.use_code(link, bytes.fromhex(body.guest), body.code)

    async def _propose(self, request: web.Request, link: str) -> None:
        body = await _body(request, _Proposal)
        guest, signature = map(bytes.fromhex, (body.guest, body.signature))
        await self._guests.propose(link, guest, body.text, signature)

    def _limited(self, answer: _Answer) -> _Handle:
        async def handle(request: web.Request) -> web.Response:
            try:
                document = await self._admitted(request, answer)
            except GuestRefusedError as refusal:
                return _refusal(refusal)
            except NotFoundError:
                return _refusal(GuestRefusedError(GuestFault.UNKNOWN))
            except StoreError:
                return _refusal(GuestRefusedError(GuestFault.BUSY))
            if document is None:
                return web.Response(status=HTTPStatus.NO_CONTENT, headers=_HEADERS)
            return _json(document, HTTPStatus.OK)

        return handle

    async def _admitted(self, request: web.Request, answer: _Answer) -> object:
        self._take(request, 1)
        link = request.match_info["link"]
        if not re.fullmatch(LINK_PATTERN, link):
            raise GuestRefusedError(GuestFault.UNKNOWN)
        address = self._address(request)
        if max(self._waiting, 2 * self._waiting_at[address]) >= MAX_WAITING:
            raise GuestRefusedError(GuestFault.BUSY)
        self._waiting += 1
        self._waiting_at[address] += 1
        try:
            return await answer(request, link)
        finally:
            self._waiting -= 1
            self._waiting_at[address] -= 1
            if not self._waiting_at[address]:
                del self._waiting_at[address]

    def _address(self, request: web.Request) -> str:
        return visitor_address(request, is_behind_proxy=self._is_behind_proxy)

    def _take(self, request: web.Request, tokens: int) -> None:
        address, now_ms = self._address(request), self._steady_ms()
        for _ in range(tokens):
            if not self._of_address.take(address, now_ms):
                raise GuestRefusedError(GuestFault.TOO_FAST)
            if not self._of_all.take(now_ms):
                raise GuestRefusedError(GuestFault.BUSY)


async def _body[Body](request: web.Request, kind: type[Body]) -> Body:
    try:
        async with asyncio.timeout(BODY_SECONDS):
            body = await request.clone(client_max_size=MAX_BODY_BYTES).read()
        return msgspec.json.decode(body, type=kind)
    except TimeoutError:
        raise GuestRefusedError(GuestFault.BUSY) from None
    except (
        web.HTTPException,
        web.RequestPayloadError,
        msgspec.DecodeError,
        ValueError,
    ):
        raise GuestRefusedError(GuestFault.INVALID) from None


def _refusal(refusal: GuestRefusedError) -> web.Response:
    document = {"code": refusal.fault.name.lower(), "detail": str(refusal)}
    response = _json(document, refusal.status)
    if refusal.fault in _RETRIED:
        response.headers["Retry-After"] = "1"
    return response


def _json(document: object, status: int) -> web.Response:
    return web.Response(
        body=msgspec.json.encode(document),
        status=status,
        content_type="application/json",
        headers=_HEADERS,
    )
