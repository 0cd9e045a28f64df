"""A relay that lacks records gets them by itself, and a visit costs what differs."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from unittest.mock import patch

import msgspec
import pytest

from consensus.rule.parameters import Preset
from crdt.circle_records.items import TEXT_KINDS, ItemKind, ItemName
from crdt.errors import ConflictError
from crdt.ids import CircleId, DeviceId, NodeKey
from daemon.circles.members import open_sharing
from daemon.circles.members.visit_pace import VisitPace
from daemon.circles.records.excerpts import ExcerptDraft
from relay.collective.collective_map import map_code, sponsor_of
from relay.open_circles import held_circle, open_circles
from relay.open_circles.receipts import CircleAdmission, admission_by, receipt_of
from relay.server.open_web import SharingMember
from relay.server.relay_home import RelayHome
from relay.server.running import RelayOptions, RunningRelay, serving_relay
from tests.support.circles.homes import homes, ticket
from tests.support.circles.records import Writer, writer
from tests.support.relay.engines import new_database
from tests.support.relay.open_circles import town
from tests.support.relay.postgres import run_sql
from tests.support.waiting import until, until_answered
from tests.unit.relay.server.test_open_web import opened, publish
from transport.circle_sync.frames import Listed
from transport.circle_sync.reconciliation import opening_ranges
from transport.circle_sync.sorted_names import SortedNames
from transport.protocol import PROTOCOL
from transport.relay import greeting
from transport.relay.failures import RelayError
from transport.relay.relay_address import parse_relay_address
from transport.relay.sharing_messages import (
    BringItems,
    CompareRanges,
    OpenCircleHere,
)

QUICK = VisitPace(gather=0, rests=(0.05, 0.05), pauses=(0.05, 0.05))
NO_TIMER = VisitPace(gather=0, checkers=0, rests=(3600, 3600))
ANOTHER_DEVICE = DeviceId(bytes(16))
TEXTS = "SELECT count(*) FROM open_circles.contribution WHERE embedding IS NOT NULL"
VOTES = "SELECT count(*) FROM open_circles.circle_vote"


@asynccontextmanager
async def relay_at(folder: Path, dsn: str, port=0) -> AsyncIterator[RunningRelay]:
    """Run a relay that has the same keys on each database."""
    options = RelayOptions(
        folder=folder / "relay",
        dsn=dsn,
        host="127.0.0.1",
        port=port,
        quota_bytes=2**30,
        is_behind_proxy=False,
        has_open_circles=True,
    )
    async with serving_relay(options) as relay:
        yield relay


@pytest.fixture
def asked(monkeypatch: pytest.MonkeyPatch) -> list:
    """Note each request of a member with its answer; no timer causes any."""
    monkeypatch.setattr(open_sharing, "PACE", NO_TIMER)
    noted, answer = [], SharingMember.answer

    async def noting(member, request):
        noted.append((request, found := await answer(member, request)))
        return found

    monkeypatch.setattr(SharingMember, "answer", noting)
    return noted


async def visit(circle, asked) -> list[type]:
    """Let a device visit to the end; return the kinds of its requests."""
    asked.clear()
    await circle.sharing._visit()  # noqa: SLF001  # no event tells of its end
    return [type(request) for request, _ in asked]


async def bring_aside(circle, kind, contents) -> None:
    """Bring items as another device would."""
    address = parse_relay_address(circle.sharing.reader.address)
    async with open_sharing.visiting(address) as there:
        await there.open(circle.own.founding)

        async def load(_):
            return contents

        await there.bring(kind, [ItemName(0, bytes(32))], load)


async def test_a_lost_circle_and_a_lost_withdrawal_come_back(
    tmp_path: Path, dsn: str, engine_dsn: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The relay changes to an empty database, and then to its older one."""
    monkeypatch.setattr(open_sharing, "PACE", QUICK)
    async with homes(tmp_path, "ada") as (ada,), new_database(engine_dsn) as empty:
        async with relay_at(tmp_path, dsn) as relay:
            keys = RelayHome(tmp_path / "relay").keys()
            address = f"127.0.0.1:{relay.port}#{map_code(keys, 'north')}"
            circle = await ada.circles.found(
                "mill", Preset.STRICT, "ada", address, is_on_map=True
            )
            await publish(circle)
            await until(lambda: circle.sharing.has_everything)
        await until(lambda: circle.sharing.cause)
        assert not circle.sharing.has_everything

        async with relay_at(tmp_path, empty, relay.port):
            await until(lambda: circle.sharing.has_everything)
            assert await run_sql(empty, TEXTS) == 1
            sponsor = await run_sql(
                empty, "SELECT sponsor FROM open_circles.open_circle"
            )
            assert sponsor == sponsor_of(keys, map_code(keys, "north"))
            await circle.records.retract(NodeKey("mill"))
            await until(lambda: circle.sharing.has_everything)

        assert await run_sql(dsn, TEXTS) == 1
        async with relay_at(tmp_path, dsn, relay.port):
            await until_answered(lambda: run_sql(dsn, TEXTS), lambda count: count == 0)


async def test_a_lost_circle_without_a_receipt_says_so(
    tmp_path: Path, dsn: str, engine_dsn: str, asked: list
) -> None:
    """The device does not speak of an access code."""
    async with homes(tmp_path, "ada") as (ada,), new_database(engine_dsn) as empty:
        async with relay_at(tmp_path, dsn) as relay:
            circle = await opened(ada, relay, relay.code)
            await until(lambda: circle.sharing.has_everything)
        ada.store.connection.execute("DELETE FROM setting WHERE name GLOB '*receipt*'")
        async with relay_at(tmp_path, empty, relay.port):
            circle.sharing.check_now()
            await until(lambda: circle.sharing.cause)

        assert "has lost this circle" in circle.sharing.cause
        assert not circle.sharing.has_everything


def test_a_receipt_holds_for_one_circle_sponsor_and_relay(tmp_path: Path) -> None:
    """No other text is taken for one."""
    homes_of_relays = [RelayHome(tmp_path / name) for name in "ab"]
    for each in homes_of_relays:
        each.folder.mkdir()
    keys, others = (each.keys() for each in homes_of_relays)
    circle, sponsor = CircleId(b"c" * 32), b"s" * 32
    for admission in (CircleAdmission(circle, None), CircleAdmission(circle, sponsor)):
        receipt = receipt_of(keys, admission)
        assert admission_by(keys, circle, receipt) == admission
        assert admission_by(others, circle, receipt) is None
        assert admission_by(keys, CircleId(bytes(32)), receipt) is None
    for code in ("", "zz", "ä", receipt[:32], receipt[:32] + "00" * 32, receipt + "00"):
        assert admission_by(keys, circle, code) is None


@pytest.mark.parametrize(
    ("ahead", "fix"), [(1, "on the relay"), (-1, "on this device")]
)
async def test_a_relay_of_another_version_is_named(tmp_path, dsn, asked, ahead, fix):
    """`ahead` is by how much the device's protocol number exceeds the relay's."""
    async with relay_at(tmp_path, dsn) as relay, homes(tmp_path, "ada") as (ada,):
        circle = await opened(ada, relay, relay.code)
        with patch.object(greeting, "PROTOCOL", PROTOCOL + ahead):
            circle.check_relays()
            await until(lambda: fix in circle.overview().fix)
            assert not circle.sharing.has_everything
            with pytest.raises(ConflictError, match=fix):
                await opened(ada, relay, relay.code)

        circle.check_relays()
        await until(lambda: "version" not in circle.overview().cause)


async def test_a_visit_costs_what_differs(
    tmp_path: Path, dsn: str, asked: list
) -> None:
    """Equal sums end it, and so does a difference that was compared before."""
    async with relay_at(tmp_path, dsn) as relay, homes(tmp_path, "ada") as (ada,):
        circle = await opened(ada, relay, relay.code)
        who, records = Writer(circle.records.identity), circle.records
        await records.keep(ItemKind.VOTE, [who.votes(key) for key in range(490)])
        await until(lambda: circle.sharing.has_everything)
        assert await visit(circle, asked) == [OpenCircleHere]

        await bring_aside(circle, ItemKind.VOTE, [who.votes(0, 3), who.votes("new")])
        unseen = [who.votes(0, 2), who.votes("here")]
        await records.keep(ItemKind.VOTE, unseen, ANOTHER_DEVICE)
        assert not circle.sharing.has_everything
        assert CompareRanges in await visit(circle, asked)

        compared = [each for each in asked if isinstance(each[0], CompareRanges)]
        assert len(msgspec.msgpack.encode(compared)) < 490 * 8 * 2 / 3
        assert sorted(asked[-1][0].contents) == sorted(unseen)
        assert await run_sql(dsn, VOTES) == 492
        assert circle.sharing.has_everything
        assert await visit(circle, asked) == [OpenCircleHere]


async def test_refused_records_are_told_and_not_sent_again(
    tmp_path: Path, dsn: str, asked: list
) -> None:
    """The relay knows that Ben has left, and Ada's device does not."""
    async with (
        relay_at(tmp_path, dsn) as relay,
        homes(tmp_path, "ada", "ben") as (ada, ben),
    ):
        circle = await opened(ada, relay, relay.code)
        ben.circles.pause(is_paused=True)
        there = await ben.circles.join(await ticket(circle), "ben", accepts_reader=True)
        await until(lambda: circle.sharing.has_everything)
        await there.leave()
        statements = [each.encoded for each in there.records.roster.statements]
        await bring_aside(circle, ItemKind.STATEMENT, statements)
        vote = Writer(there.records.identity).votes(1)
        await circle.records.keep(ItemKind.VOTE, [vote], ANOTHER_DEVICE)

        assert BringItems in await visit(circle, asked)
        assert await visit(circle, asked) == [OpenCircleHere]
        assert not circle.sharing.has_everything
        assert circle.sharing.cause == "the relay does not accept some records"

        await circle.records.keep(ItemKind.STATEMENT, statements)
        await until(lambda: circle.sharing.has_everything)
        assert circle.sharing.cause is None


async def test_another_member_brings_what_its_author_did_not(
    tmp_path: Path, dsn: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """That needs no timer. A card is no reason for a visit."""
    pace = VisitPace(gather=0, check_delays=(0, 0.01), rests=(3600, 3600))
    monkeypatch.setattr(open_sharing, "PACE", pace)
    async with relay_at(tmp_path, dsn) as relay, homes(tmp_path, "ada") as (ada,):
        circle = await opened(ada, relay, relay.code)
        who = Writer(circle.records.identity)
        await until(lambda: circle.sharing.has_everything)
        card = who.is_at("192.0.2.1:1", sequence=2**50)
        assert (await circle.records.keep(ItemKind.CARD, [card])).new
        assert circle.sharing.has_everything

        for key in range(2):
            await circle.records.keep(ItemKind.VOTE, [who.votes(key)], ANOTHER_DEVICE)
            await until(lambda: circle.sharing.has_everything)

        assert await run_sql(dsn, VOTES) == 2


@pytest.mark.parametrize("kind", TEXT_KINDS)
async def test_the_relay_gets_no_excerpt(tmp_path: Path, dsn: str, asked, kind) -> None:
    """A device sends none, and the relay ignores one that is sent all the same."""
    async with relay_at(tmp_path, dsn) as relay, homes(tmp_path, "ada") as (ada,):
        circle = await opened(ada, relay, relay.code)
        records = circle.records
        await publish(circle)
        (post,) = await records.contributions()
        await records.put_excerpts([ExcerptDraft(post, "for members", whole="all")])
        await records.keep(ItemKind.VOTE, [Writer(records.identity).votes(1)])
        await until(lambda: circle.sharing.has_everything)
        kinds = {getattr(request, "kind", None) for request, _ in asked}
        assert (ItemKind.VOTE in kinds, kind in kinds) == (True, False)

        (item,) = await records.load(kind, [x.id for x in records.sets.names(kind)])
        address = parse_relay_address(circle.sharing.reader.address)
        async with open_sharing.visiting(address) as there:
            await there.open(circle.own.founding)
            before = asked[-1][1].sums
            await there.ask(BringItems(kind, (item.content,)))

        assert asked[-1][1].sums == before is not None


async def test_malformed_ranges_are_refused(tmp_path: Path, dsn: str, asked) -> None:
    """The relay goes on serving the circle."""
    async with relay_at(tmp_path, dsn) as relay, homes(tmp_path, "ada") as (ada,):
        circle = await opened(ada, relay, relay.code)
        backwards = CompareRanges(ItemKind.VOTE, (Listed(b"b", b"a", 8, b""),))
        address = parse_relay_address(circle.sharing.reader.address)
        async with open_sharing.visiting(address) as there:
            await there.open(circle.own.founding)
            with pytest.raises(RelayError):
                await there.ask(backwards)  # no device asks that
        await publish(circle)
        await until(lambda: circle.sharing.has_everything)


async def test_requests_do_not_read_all_ids_again(
    dsn: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Only a change does. Sums need no circle in memory, and follow the database."""
    reads, names = [], held_circle.HeldCircle._names  # noqa: SLF001  # counted
    monkeypatch.setattr(
        held_circle.HeldCircle, "_names", lambda *x: reads.append(x) or names(*x)
    )
    kind, nothing = ItemKind.CONTRIBUTION, opening_ranges(SortedNames([]))
    async with town(dsn) as here, town(dsn) as other_process:
        for topic in (1, 2):
            await here.say(topic)
            for _ in range(3):
                await here.circles.compare(here.id, kind, nothing)
            assert len(reads) == topic

        before = await here.circles.sums(here.id)
        monkeypatch.setattr(open_circles, "MAX_WEIGHT", 0)
        await here.tell()
        with monkeypatch.context() as patch:
            patch.setattr(here.circles.tables, "read", None)
            assert await here.circles.sums(here.id) == before
        vote = writer(here.circle, "ada").votes(1)
        await other_process.circles.keep(here.id, ItemKind.VOTE, [vote])
        assert [each.count for each in await here.circles.sums(here.id)][1:] == [
            6,
            1,
            0,
        ]
