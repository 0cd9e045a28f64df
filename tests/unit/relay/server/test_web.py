"""What a relay answers its operator, and how it limits its visitors."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from aiohttp import ClientSession

from crdt.ids import SpaceId
from relay.server.access_control import GUESSES
from relay.server.running import RelayOptions, RunningRelay, serving_relay
from relay.server.web import VISITS
from tests.support.relay.postgres import run_sql
from transport.dialing.reasons import RelayFailure
from transport.relay.failures import RelayError
from transport.relay.relay_address import parse_relay_invitation
from transport.relay.visiting import join

SPACE = SpaceId(b"space of a test!")


@asynccontextmanager
async def relay_with_client(
    dsn: str, folder: Path, *, is_behind_proxy: bool = False
) -> AsyncIterator[tuple[RunningRelay, ClientSession]]:
    """Serve a relay on a database; yield it with a client for its pages."""
    options = RelayOptions(
        folder=folder,
        dsn=dsn,
        host="127.0.0.1",
        port=0,
        quota_bytes=10**6,
        is_behind_proxy=is_behind_proxy,
    )
    async with (
        serving_relay(options) as relay,
        ClientSession(f"http://127.0.0.1:{relay.port}") as client,
    ):
        yield relay, client


async def status(client: ClientSession, path: str, forwarded: str = "") -> int:
    """Return the status of a page, asked for by whom a proxy names."""
    headers = {"X-Forwarded-For": forwarded} if forwarded else {}
    async with client.get(path, headers=headers) as answer:
        return answer.status


async def test_health_is_that_of_the_database(dsn: str, tmp_path: Path) -> None:
    """The page says when the database does not answer."""
    async with relay_with_client(dsn, tmp_path) as (_, client):
        assert await status(client, "/healthz") == 200

        address = urlsplit(dsn)
        await run_sql(
            address._replace(path="/postgres").geturl(),
            f"DROP DATABASE {address.path.lstrip('/')} WITH (FORCE)",
        )

        assert await status(client, "/healthz") == 503


async def test_metrics_are_for_this_machine(dsn: str, tmp_path: Path) -> None:
    """They count visits, and whoever comes through a proxy does not see them."""
    async with relay_with_client(dsn, tmp_path) as (relay, client):
        address = f"127.0.0.1:{relay.port}#{relay.code}"
        await join(parse_relay_invitation(address), SPACE, bytes(32))

        async with client.get("/metrics") as answer:
            assert "relay_visits_total 1\n" in await answer.text()
        assert await status(client, "/metrics", "192.0.2.1") == 404


async def test_an_address_has_a_limit(dsn: str, tmp_path: Path) -> None:
    """Whoever connects too often is refused, whoever it claims to pass on."""
    async with relay_with_client(dsn, tmp_path) as (_, client):
        answers = [
            await status(client, "/v1/link", f"192.0.2.{number}")
            for number in range(2 * VISITS)
        ]

        assert answers[:VISITS] == VISITS * [400]  # no WebSocket was asked for
        assert 429 in answers


async def test_a_proxy_tells_addresses(dsn: str, tmp_path: Path) -> None:
    """The limit is for the last address of the header: the proxy has seen that one."""
    served = relay_with_client(dsn, tmp_path, is_behind_proxy=True)
    async with served as (_, client):
        answers = [
            await status(client, "/v1/link", f"192.0.2.{number}, 198.51.100.1")
            for number in range(2 * VISITS)
        ]

        assert 429 in answers
        assert await status(client, "/v1/link", "198.51.100.2") == 400


async def test_guesses_are_limited(dsn: str, tmp_path: Path) -> None:
    """After some wrong codes, also the right one is refused for a while."""
    async with relay_with_client(dsn, tmp_path) as (relay, _):
        failures = []
        for code in (*GUESSES * ["wrong"], relay.code):
            invitation = parse_relay_invitation(f"127.0.0.1:{relay.port}#{code}")
            with pytest.raises(RelayError) as refused:
                await join(invitation, SPACE, bytes(32))
            failures.append(refused.value.failure)

        assert failures == [*GUESSES * [RelayFailure.WRONG_CODE], RelayFailure.BUSY]
