"""Guests who vote by HTTP, as the page in their browsers does."""

import asyncio
import os
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from http import HTTPStatus
from typing import Any, Final

from aiohttp import ClientError, ClientSession, TCPConnector

from consensus.guests.signed import unsigned_vote
from consensus.opinions.stances import Stance
from consensus.records.vote import sign_vote
from crdt.keys.crypto import Domain, SigningKey

AT_ONCE: Final = 500
_RETRIED: Final = (HTTPStatus.TOO_MANY_REQUESTS, HTTPStatus.SERVICE_UNAVAILABLE)


class SigningGuest:
    """The key of one guest in one round."""

    def __init__(self, round_id: bytes) -> None:
        self._round = round_id
        self._key = SigningKey(os.urandom(32))
        self._sequence = 0
        self.public_key: Final = self._key.public_key

    def vote(self, text_id: bytes, stance: Stance | None) -> str:
        """Return the next signed vote."""
        self._sequence += 1
        made = unsigned_vote(
            self._round, self.public_key, text_id, self._sequence, stance
        )
        return (made.encoded + sign_vote(self._key, made)).hex()

    def proposal(self, text: str) -> dict[str, str]:
        """Return the request that proposes a text."""
        signature = self._key.sign(Domain.GUEST_PROPOSAL, self._round + text.encode())
        return {
            "guest": self.public_key.hex(),
            "text": text,
            "signature": signature.hex(),
        }


class Crowd:
    """Sends each vote in a request of its own, until a relay acknowledges it."""

    def __init__(self, urls: Sequence[str], halls: int = 1) -> None:
        """`urls` has the round's API at each relay process. `halls` is the number of
        source addresses that the guests share.
        """
        self._urls = urls
        self._halls = halls
        self._turns = [*range(AT_ONCE)]
        """The URL index of each concurrent guest; a failure advances it."""
        self.acknowledged: Final[dict[tuple[bytes, bytes], Stance]] = {}
        """The votes that the relay has acknowledged, by guest and text."""
        self.repeated = 0
        """The number of requests repeated after a temporary refusal or no response."""

    async def vote(
        self,
        cast: Iterable[tuple[SigningGuest, Mapping[bytes, Stance]]],
        pause_seconds: float = 0,
    ) -> None:
        """Let `AT_ONCE` guests at a time open the round and cast their votes."""
        waiting = iter(cast)

        async def seat(number: int) -> None:
            address = f"127.0.0.{1 + number % self._halls}", 0
            await asyncio.sleep(pause_seconds * number / AT_ONCE)
            async with ClientSession(connector=TCPConnector(local_addr=address)) as web:
                for guest, stances in waiting:
                    await self._send(web, number, "", None)
                    for text_id, stance in stances.items():
                        votes = {"votes": [guest.vote(text_id, stance)]}
                        if (await self._send(web, number, "/votes", votes))["gone"]:
                            raise LookupError(text_id.hex())
                        self.acknowledged[guest.public_key, text_id] = stance
                        await asyncio.sleep(pause_seconds)

        await asyncio.gather(*map(seat, range(AT_ONCE)))

    async def propose(self, round_id: bytes, texts: Iterable[str]) -> None:
        """Let a new guest propose each text."""
        async with ClientSession() as web:
            for text in texts:
                await self._send(
                    web, 0, "/proposals", SigningGuest(round_id).proposal(text)
                )

    async def _send(
        self, web: ClientSession, seat: int, path: str, body: object
    ) -> Any:
        method = "GET" if body is None else "POST"
        while True:
            url = self._urls[self._turns[seat] % len(self._urls)] + path
            with suppress(ClientError):
                async with web.request(method, url, json=body) as answer:
                    if answer.ok:
                        return await answer.json(content_type=None)
                    if answer.status not in _RETRIED:
                        raise RuntimeError(await answer.text())
            self.repeated += 1
            self._turns[seat] += 1
            await asyncio.sleep(1)
