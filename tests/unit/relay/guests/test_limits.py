"""The limits of a round: its size, the rates of requests, and who may read it."""

import asyncio

import pytest
from aiohttp import web
from aiohttp.test_utils import TestClient, TestServer

from consensus.guests.signed import GuestVote
from consensus.opinions.stances import Stance
from consensus.rule.parameters import Preset
from crdt.ids import CircleId
from crdt.keys.crypto import SigningKey
from relay.database.connecting import connect
from relay.guests import writing
from relay.guests.reading import count_votes, read_votes
from relay.guests.writing import NewGuestVotes, NewProposal, UsedCode, store_requests
from relay.server import guest_web
from relay.server.guest_web import ADDRESS_BURST, ALL_BURST, GuestWeb
from tests.support.circles.homes import homes, ticket
from tests.support.waiting import until
from tests.unit.relay.server.test_open_web import relay_at
from transport.relay import founder_visit
from transport.relay.failures import RelayError

CIRCLE, CODE = CircleId(bytes(32)), b"code"


def ids(*numbers):
    return [each.to_bytes(32) for each in numbers]


def votes(guest, *texts):
    cast = [GuestVote(guest, each, 1, Stance.AFFIRM, bytes(64)) for each in ids(*texts)]
    return NewGuestVotes(CIRCLE, guest, {CODE}, needs_code=False, votes=cast, gone=())


def proposal(guest, text):
    return NewProposal(CIRCLE, guest, {CODE}, needs_code=False, text=text)


@pytest.mark.parametrize("size", [1, 4, 100])
async def test_half_of_a_round_is_kept_for_codes(tmp_path, dsn, monkeypatch, size):
    """The result is the same however many requests share a transaction."""
    monkeypatch.setattr(writing, "MAX_GUESTS", 4)
    monkeypatch.setattr(writing, "MAX_GUEST_VOTES", 8)
    monkeypatch.setattr(writing, "MAX_PROPOSALS", 1)
    expected = [
        (votes(b"a", 1, 2, 3), None),
        (votes(b"a", 1, 2, 3), None),
        (votes(b"b", 1, 2), "FULL"),
        (proposal(b"b", "one"), None),
        (proposal(b"b", "two"), "FULL"),
        (votes(b"c", 1), "FULL"),
        (UsedCode(CIRCLE, b"c", {CODE}, needs_code=False, code_hash=CODE), None),
        (UsedCode(CIRCLE, b"a", {CODE}, needs_code=False, code_hash=CODE), "USED_CODE"),
        (votes(b"c", 1, 2, 3, 4, 5), None),
        (votes(b"c", 6), "FULL"),
    ]
    async with relay_at(tmp_path, dsn):
        connection, found = await connect(dsn), []
        for start in range(0, len(expected), size):
            batch = [request for request, _ in expected[start : start + size]]
            async with connection.transaction():
                refusals = await store_requests(connection, batch)
            found += (
                refusals[at].fault.name if at in refusals else None
                for at in range(len(batch))
            )
        stored = await connection.fetchval("SELECT count(*) FROM guest_vote")
        packed = await read_votes(connection, CIRCLE)
        counts = await count_votes(connection, CIRCLE)
        await connection.close()

    assert (found, stored) == ([fault for _, fault in expected], 8)
    assert (counts[ids(1)[0]].affirm, packed.unpacked({CODE}).with_code) == (2, {b"c"})


class AnyVoteIsStored:
    """Stands in for the rounds behind the limits."""

    def __init__(self):
        self.asked, self.may_answer = 0, asyncio.Event()
        self.may_answer.set()

    async def vote(self, link, items):
        self.asked += 1
        await self.may_answer.wait()
        return []


async def post(client, address):
    """Send a hundred votes; return the status and `Retry-After`."""
    async with client.post(
        f"/v1/rounds/{'A' * 22}/votes",
        json={"votes": ["00"] * 100},
        headers={"X-Forwarded-For": address},
    ) as answer:
        return answer.status, answer.headers.get("Retry-After")


async def test_one_address_cannot_use_up_the_rate_of_all():
    """Each vote of a request counts; 500 more are taken each second."""
    now_ms, app = [0], web.Application()
    served = GuestWeb(AnyVoteIsStored(), lambda: now_ms[0], is_behind_proxy=True)
    app.add_routes(served.routes())

    async def send(address, hundreds):
        return {await post(client, address) for _ in range(hundreds)}

    async with TestClient(TestServer(app)) as client:
        assert await send("hall", ADDRESS_BURST // 100) == {(200, None)}
        assert await send("hall", 3) == {(429, "1")}
        assert await send("other", (ALL_BURST - ADDRESS_BURST) // 100) == {(200, None)}
        assert await send("third", 1) == {(503, "1")}
        now_ms[0] += 1000
        assert await send("hall", 5) == {(200, None)}


async def test_one_address_cannot_take_all_places(monkeypatch):
    """Its requests that wait leave room for those of others."""
    monkeypatch.setattr(guest_web, "MAX_WAITING", 4)
    guests, app = AnyVoteIsStored(), web.Application()
    app.add_routes(GuestWeb(guests, lambda: 0, is_behind_proxy=True).routes())
    guests.may_answer.clear()

    async with TestClient(TestServer(app)) as client:
        waiting = [asyncio.create_task(post(client, "slow")) for _ in range(2)]
        await until(lambda: guests.asked == 2)
        assert await post(client, "slow") == (503, "1")
        waiting.append(asyncio.create_task(post(client, "other")))
        await until(lambda: guests.asked == 3)
        guests.may_answer.set()
        assert {*await asyncio.gather(*waiting)} == {(200, None)}
        assert await post(client, "slow") == (200, None)


async def test_only_a_founder_reads_what_guests_have_sent(tmp_path, dsn):
    """Neither without a proof, nor as a member, nor with a founder's key alone."""
    async with (
        relay_at(tmp_path, dsn) as relay,
        homes(tmp_path, "ada", "ben") as (ada, ben),
    ):
        address = f"127.0.0.1:{relay.port}#{relay.code}"
        circle = await ada.circles.found(
            "mill", Preset.STRICT, "ada", address, has_guests=True
        )
        joined = await ben.circles.join(
            await ticket(circle), "ben", accepts_reader=True, accepts_guests=True
        )
        founder, member = (
            each.records.identity.author.signing_key() for each in (circle, joined)
        )
        forger = SigningKey(bytes(32))
        forger.public_key = founder.public_key

        async def read(key):
            async with circle.sharing.connected() as visit:
                await circle.sharing.bring_all(visit)
                if key is not None:
                    await founder_visit.prove_founder(visit, circle.id, key)
                pages = [each async for each in founder_visit.fetch_votes(visit)]
                assert b'"too_few"' in await founder_visit.fetch_report(visit)
                return pages, await founder_visit.fetch_proposals(visit, [bytes(32)])

        assert await read(founder) == ([()], ())
        for key in (None, member, forger):
            with pytest.raises(RelayError):
                await read(key)
