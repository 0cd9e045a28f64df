"""Members' devices bring an open circle to its relay, and programs watch its map."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

import pytest
from aiohttp import ClientSession, ClientWebSocketResponse, WSServerHandshakeError

from consensus.records.anchor import VERSION, Anchor, read_anchor, sign_anchor
from consensus.records.contribution import contribute
from consensus.rule.parameters import Preset
from crdt.circle_records.items import ItemKind
from crdt.errors import ConflictError
from crdt.ids import NodeKey
from crdt.keys.crypto import SigningKey
from daemon.circles.members import open_sharing
from daemon.circles.members.circle import Circle
from daemon.circles.members.visit_pace import VisitPace
from relay.database.standby import StandbyOptions
from relay.graphql.serving import PATH
from relay.server.open_web import MAX_MEMBERS_AT_ADDRESS
from relay.server.running import RelayOptions, RunningRelay, serving_relay
from tests.support.circles.contributions import MODELS, vector
from tests.support.circles.homes import Home, homes, ticket
from tests.support.relay.postgres import run_sql
from tests.support.relay.standby import standby_of
from tests.support.waiting import until
from transport.dialing.reasons import RelayFailure
from transport.relay.failures import RelayError
from transport.relay.relay_address import parse_relay_address
from transport.relay.sharing_messages import SHARING_PATH

WATCH = """subscription ($id: ID!) {
  circle(id: $id) { members consensusNodes resultHash } }"""
PROTOCOL = "graphql-transport-ws"


@pytest.fixture(autouse=True)
def _in_a_hurry(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(open_sharing, "PACE", VisitPace(gather=0, check_delays=(0, 0)))


@asynccontextmanager
async def relay_at(
    folder: Path,
    dsn: str,
    *,
    has_open_circles: bool = True,
    standby: StandbyOptions | None = None,
) -> AsyncIterator[RunningRelay]:
    """Run a relay on a free port."""
    options = RelayOptions(
        folder=folder / "relay",
        dsn=dsn,
        host="127.0.0.1",
        port=0,
        quota_bytes=2**30,
        is_behind_proxy=False,
        has_open_circles=has_open_circles,
        standby=standby,
    )
    async with serving_relay(options) as relay:
        yield relay


async def opened(ada: Home, relay: RunningRelay, code: str) -> Circle:
    """Let Ada found a circle that the relay reads."""
    address = f"127.0.0.1:{relay.port}#{code}"
    return await ada.circles.found("mill", Preset.STRICT, "ada", address)


async def publish(circle: Circle) -> None:
    """Publish a thought that resonates with those of the others."""
    records, node = circle.records, NodeKey("mill")
    contribution = contribute(
        records.circle,
        records.author,
        records.identity.reference(node),
        records.next_sequence(),
        text="The mill stands still.",
        model=MODELS[0],
        vector=vector(1),
        epoch=2900,
    )
    await records.contribute(contribution, node, 0)


async def watch(socket: ClientWebSocketResponse, circle: Circle) -> None:
    """Begin to watch a circle."""
    await socket.send_json({"type": "connection_init"})
    assert (await socket.receive_json())["type"] == "connection_ack"
    payload = {"query": WATCH, "variables": {"id": circle.id.hex()}}
    await socket.send_json({"type": "subscribe", "id": "1", "payload": payload})


async def next_state(socket: ClientWebSocketResponse) -> Any:
    """Return the next state of a circle that is watched."""
    while (message := await socket.receive_json(timeout=60))["type"] != "next":
        assert message["type"] in {"ping", "pong"}, message
    return message["payload"]["data"]["circle"]


async def test_a_map_follows_what_members_publish(tmp_path: Path, dsn: str) -> None:
    """Three persons publish; who watches sees the node with the members' own hash."""
    async with (
        relay_at(tmp_path, dsn) as relay,
        homes(tmp_path, "ada", "ben", "cleo") as (ada, *others),
        ClientSession() as session,
    ):
        circle = await opened(ada, relay, relay.code)
        invitation = await ticket(circle, uses=2)
        joined = [
            await each.circles.join(invitation, each.name, accepts_reader=True)
            for each in others
        ]
        url = f"http://127.0.0.1:{relay.port}{PATH}"
        async with session.ws_connect(url, protocols=[PROTOCOL]) as socket:
            await watch(socket, circle)
            assert (await next_state(socket))["consensusNodes"] == 0
            for each in (circle, *joined):
                await publish(each)
            while not (state := await next_state(socket))["consensusNodes"]:
                pass
        await until(
            lambda: circle.sharing is not None and circle.sharing.has_everything
        )

    assert (state["members"], len(state["resultHash"])) == (3, 64)


async def test_a_pause_holds_for_the_relay_too(tmp_path: Path, dsn: str) -> None:
    """Nothing is brought while the person has paused, and the circle says so."""
    async with relay_at(tmp_path, dsn) as relay, homes(tmp_path, "ada") as (ada,):
        ada.circles.pause(is_paused=True)
        circle = await opened(ada, relay, relay.code)
        sharing = circle.sharing
        assert sharing is not None
        await until(lambda: sharing.cause == "syncing is paused")
        statements = "SELECT count(*) FROM open_circles.circle_statement"
        assert await run_sql(dsn, statements) == 0


async def test_nobody_joins_an_open_circle_by_mistake(tmp_path: Path, dsn: str) -> None:
    """An invited person is told what the relay reads, and has to agree."""
    async with (
        relay_at(tmp_path, dsn) as relay,
        homes(tmp_path, "ada", "ben") as (ada, ben),
    ):
        invitation = await ticket(await opened(ada, relay, relay.code))
        with pytest.raises(ConflictError, match="reads all posts") as refused:
            await ben.circles.join(invitation, "ben")
        assert refused.value.field == "accepts_reader"
        assert not ben.circles.all()


@pytest.mark.parametrize("has_open_circles", [True, False])
async def test_a_relay_is_not_made_to_read(
    tmp_path: Path, dsn: str, *, has_open_circles: bool
) -> None:
    """It takes no circle with a wrong code, and none at all unless it is told to."""
    async with (
        relay_at(tmp_path, dsn, has_open_circles=has_open_circles) as relay,
        homes(tmp_path, "ada") as (ada,),
    ):
        code = "wrong" if has_open_circles else relay.code
        with pytest.raises(ConflictError, match="not created"):
            await opened(ada, relay, code)
        assert not ada.circles.all()


async def test_a_result_is_anchored(tmp_path: Path, dsn: str) -> None:
    """Everybody can read who signed which result, also of a circle that is not open.

    Ben lies about his result, and Ada is told.
    """
    async with (
        relay_at(tmp_path, dsn) as relay,
        homes(tmp_path, "ada", "ben") as (ada, ben),
        ClientSession() as session,
    ):
        circle = await ada.circles.found("mill", Preset.STRICT, "ada")
        there = await ben.circles.join(await ticket(circle), "ben")
        address = f"127.0.0.1:{relay.port}#{relay.code}"
        with pytest.raises(ConflictError, match="access code"):
            await circle.anchor(f"127.0.0.1:{relay.port}")
        statements = await circle.records.load(ItemKind.STATEMENT, names_of(circle))
        await there.records.keep(ItemKind.STATEMENT, [x.content for x in statements])
        await open_sharing.bring_anchor(there.records, bytes(32), 1, address)
        found, differing = await circle.anchor(address)
        url = f"http://127.0.0.1:{relay.port}/v1/circles/{circle.id.hex()}/anchors"
        async with session.get(url) as response:
            shown = (await response.json())["items"]

    assert differing == [there.records.author]
    assert [each["result_hash"] for each in shown] == [found.hex(), "00" * 32]
    assert (
        read_anchor(bytes.fromhex(shown[0]["signed"])).author == circle.records.author
    )


async def test_a_standby_shows_the_map(
    tmp_path: Path, dsn: str, server_folder: Path
) -> None:
    """Questions go there, and its operator sees that they do."""
    async with (
        standby_of(dsn, server_folder) as standby,
        relay_at(tmp_path, dsn, standby=StandbyOptions(standby, 60)) as relay,
        homes(tmp_path, "ada") as (ada,),
        ClientSession(f"http://127.0.0.1:{relay.port}") as session,
    ):
        circle = await opened(ada, relay, relay.code)
        question = {"query": f'{{ circle(id: "{circle.id.hex()}") {{ name }} }}'}
        figures = "relay_standby_answers_total 0\n"
        async with asyncio.timeout(60):
            while "relay_standby_answers_total 0\n" in figures:
                async with session.post(PATH, json=question) as answer:
                    assert (await answer.json())["data"]["circle"]["name"] == "mill"
                figures = await text_of(session, "/metrics")

        assert '"standby": "is in step"' in await text_of(session, "/healthz")


async def text_of(session: ClientSession, path: str) -> str:
    """Return what a relay answers."""
    async with session.get(path) as answer:
        return await answer.text()


async def test_strangers_leave_no_anchors(tmp_path: Path, dsn: str) -> None:
    """A member of an open circle needs no access code; a made-up pseudonym does."""
    stranger = SigningKey(b"\x07" * 32)
    async with relay_at(tmp_path, dsn) as relay, homes(tmp_path, "ada") as (ada,):
        circle = await opened(ada, relay, relay.code)
        address = f"127.0.0.1:{relay.port}"
        anchor = Anchor(
            version=VERSION,
            circle=circle.id,
            author=stranger.public_key,
            result_hash=bytes(32),
            fingerprint=bytes(32),
            contributions=0,
            time_ms=0,
        )

        await circle.anchor(address)
        with pytest.raises(RelayError) as refused:
            async with open_sharing.visiting(parse_relay_address(address)) as there:
                await there.anchor(sign_anchor(stranger, anchor))

    assert refused.value.failure is RelayFailure.WRONG_CODE
    assert await run_sql(dsn, "SELECT count(*) FROM open_circles.anchor") == 1


async def test_a_new_member_anchors_before_the_first_visit(tmp_path, dsn, monkeypatch):
    """The relay has not heard of Ben yet, and still asks him for no access code."""

    async def stay_at_home(_sharing):
        return 3600

    monkeypatch.setattr(open_sharing.OpenSharing, "_visit", stay_at_home)
    async with (
        relay_at(tmp_path, dsn) as relay,
        homes(tmp_path, "ada", "ben") as (ada, ben),
    ):
        circle = await opened(ada, relay, relay.code)
        there = await ben.circles.join(await ticket(circle), "ben", accepts_reader=True)
        await there.anchor(None)

    assert await run_sql(dsn, "SELECT count(*) FROM open_circles.anchor") == 1


async def test_nobody_keeps_out_all_members(tmp_path: Path, dsn: str) -> None:
    """Who opens connections and says nothing gets only a part of them."""
    async with relay_at(tmp_path, dsn) as relay, ClientSession() as session:
        url = f"http://127.0.0.1:{relay.port}{SHARING_PATH}"
        silent = [await session.ws_connect(url) for _ in range(MAX_MEMBERS_AT_ADDRESS)]
        with pytest.raises(WSServerHandshakeError) as refused:
            await session.ws_connect(url)
        assert not any(each.closed for each in silent)
        await asyncio.gather(*(each.close() for each in silent))

    assert refused.value.status == 429


def names_of(circle: Circle) -> list[bytes]:
    """Return the hashes of all statements of a circle."""
    return [each.id for each in circle.records.sets.names(ItemKind.STATEMENT)]
