"""A circle's sets: equal for all members, durable, and nothing else gets in."""

import asyncio
from pathlib import Path

import pytest

from consensus.circle_sets.validation import RecordFault
from consensus.records.vote import Choice
from consensus.rule.parameters import QUOTA
from crdt.circle_records.items import ItemKind
from crdt.errors import ConflictError, DiskFullError, NotFoundError
from crdt.ids import NodeKey
from crdt.roster.circle_roster import vouch
from crdt.roster.statement_kinds import Role
from crdt.store.circles.circle_notes import read_ledger
from daemon.circles.records.changes import RecordsChange
from tests.support.circles.people import Circle
from tests.support.circles.records import Keeper, contents, exchange, sums, writer

CONTRIBUTION = ItemKind.CONTRIBUTION


async def test_what_is_published_reaches_others_and_survives(tmp_path: Path) -> None:
    """A contribution is the same on both sides, and still there after a restart."""
    circle = Circle.of("ada", "ben")
    ada = Keeper(tmp_path / "ada", circle, "ada")
    ben = Keeper(tmp_path / "ben", circle, "ben")
    async with ada.running() as here, ben.running() as there:
        said = await ada.publish("mill")
        await here.vote(said.id, [said.id], Choice.AFFIRM)
        assert await exchange(here, there) == 2
        assert sums(here) == sums(there)
        assert await there.contributions() == [said]
        assert [each.names for each in there.sets.votes] == [[said.id]]
        before = await contents(there), sums(there)
    async with ben.running() as there:
        assert (await contents(there), sums(there)) == before
        assert [each.names for each in there.sets.votes] == [[said.id]]
    async with ada.running() as here:
        assert [each.choice for each in here.sets.votes] == [Choice.AFFIRM]
        assert [
            each.node_key for each in read_ledger(ada.database.writer, circle.id)
        ] == ["mill"]


async def test_what_is_taken_back_stays_taken_back(tmp_path: Path) -> None:
    """A retraction replaces what it retracts, and the older record is refused."""
    circle = Circle.of("ada", "ben")
    ada = Keeper(tmp_path / "ada", circle, "ada")
    ben = Keeper(tmp_path / "ben", circle, "ben")
    async with ada.running() as here, ben.running() as there:
        said = await ada.publish("mill")
        await exchange(here, there)
        (old,) = await there.load(CONTRIBUTION, [said.id])
        await here.retract(NodeKey("mill"))
        with pytest.raises(NotFoundError):
            await here.retract(NodeKey("mill"))
        await exchange(here, there)
        (standing,) = await there.contributions()
        assert not standing.is_live
        kept = await there.keep(CONTRIBUTION, [old.content])
        assert kept.refused == {RecordFault.SUPERSEDED: 1}
        assert there.sets.lacking(CONTRIBUTION, [old.name]) == []
        assert sums(here) == sums(there)
        assert read_ledger(ada.database.writer, circle.id) == []


async def test_devices_of_one_person_have_one_voice(tmp_path: Path) -> None:
    """Both devices of a person publish one after the other under one name."""
    circle = Circle.of("ada")
    phone = Keeper(tmp_path / "phone", circle, "ada")
    laptop = Keeper(tmp_path / "laptop", circle, "ada", "laptop")
    async with phone.running() as here, laptop.running() as there:
        first = await phone.publish("mill")
        await exchange(here, there)
        second = await laptop.publish("mill", "Something better")
        await exchange(here, there)
        assert (first.sequence, second.sequence) == (1, 2)
        assert await here.contributions() == [second]
        with pytest.raises(ConflictError):
            await here.contribute(first, NodeKey("mill"), phone.now_ms)


async def test_what_another_device_takes_back_leaves_the_ledger(tmp_path: Path) -> None:
    """The ledger of a device lists nothing that the person withdrew elsewhere."""
    circle = Circle.of("ada")
    phone = Keeper(tmp_path / "phone", circle, "ada")
    laptop = Keeper(tmp_path / "laptop", circle, "ada", "laptop")
    async with phone.running() as here, laptop.running() as there:
        await phone.publish("mill")
        await phone.publish("weir")
        await exchange(here, there)
        await there.retract(NodeKey("mill"))
        await exchange(here, there)
        noted = read_ledger(phone.database.writer, circle.id)
        assert [each.node_key for each in noted] == ["weir"]


async def test_a_record_that_came_too_early_comes_again(tmp_path: Path) -> None:
    """What a member wrote is refused before the statement on them, and taken after."""
    circle = Circle.of("ada", "ben")
    ben = Keeper(tmp_path / "ben", circle, "ben")
    circle.is_apart = True
    circle.welcome("ada", "eve")
    content = writer(circle, "eve").says("mill")
    async with ben.running() as there:
        kept = await there.keep(CONTRIBUTION, [content])
        assert kept.refused == {RecordFault.AUTHOR: 1}
        assert there.sets.lacking(CONTRIBUTION, kept.names) == kept.names
        news = circle.news("ada", circle.membership("ben"))
        await there.keep(ItemKind.STATEMENT, news)
        assert len((await there.keep(CONTRIBUTION, [content])).new) == 1


@pytest.mark.parametrize("verb", ["removes", "leaves"])
async def test_records_go_with_their_author(tmp_path: Path, verb: str) -> None:
    """When an author is removed or leaves, nothing of theirs stands or is offered."""
    circle = Circle.of("ada", "ben", "eve")
    ben = Keeper(tmp_path / "ben", circle, "ben")
    changes = list[RecordsChange]()
    async with ben.running() as there:
        await ben.publish("mill")
        before = sums(there)[1:]
        eve = writer(circle, "eve")
        for kind, content in (
            (ItemKind.CARD, eve.is_at("http://192.0.2.1:1")),
            (CONTRIBUTION, eve.says("puppet")),
            (ItemKind.VOTE, eve.votes("node")),
        ):
            assert len((await there.keep(kind, [content])).new) == 1
        assert len(there.sets.cards) == 1
        known = circle.membership("ben")
        there.on_change(changes.append)
        circle.say(*(("ada", "removes", "eve") if verb == "removes" else ("eve", verb)))
        news = circle.news("ben", known)
        await there.keep(ItemKind.STATEMENT, news)
        assert sums(there)[1:] == before
        assert there.sets.cards == []
        assert changes[-1].gone == {circle.key("eve")}
        kept = await there.keep(CONTRIBUTION, [eve.says("other")])
        assert kept.refused == {RecordFault.AUTHOR: 1}
    async with ben.running() as there:
        assert sums(there)[1:] == before


async def test_a_removal_that_falls_brings_records_back(tmp_path: Path) -> None:
    """Whose removal turns out not to count has all their records again."""
    circle = Circle("ada")
    circle.welcome("ada", "ben", role=Role.ADMIN)
    circle.welcome("ada", "eve", role=Role.ADMIN)
    ada = Keeper(tmp_path / "ada", circle, "ada")
    changes = list[RecordsChange]()
    async with ada.running() as here:
        content = writer(circle, "ben").says("mill")
        await here.keep(CONTRIBUTION, [content])
        before = sums(here)[1:]
        known = circle.membership("ada")
        circle.is_apart = True
        circle.say("eve", "removes", "ben")
        circle.say("ben", "removes", "eve")
        there = [circle.news(name, known) for name in ("eve", "ben")]
        await here.keep(ItemKind.STATEMENT, there[0])
        assert here.sets.sum(CONTRIBUTION).count == 0
        here.on_change(changes.append)
        await here.keep(ItemKind.STATEMENT, there[1])
        assert circle.key("ben") in here.members
        assert sums(here)[1:] == before
        assert [each.text for each in changes[-1].contributions] == ["thought mill"]


async def test_who_is_no_member_publishes_nothing(tmp_path: Path) -> None:
    """A person who was removed is told so, and nothing is written."""
    circle = Circle.of("ada", "ben")
    ben = Keeper(tmp_path / "ben", circle, "ben")
    circle.say("ada", "removes", "ben")
    async with ben.running() as there:
        with pytest.raises(ConflictError, match="no longer a member"):
            await ben.publish("mill")
        with pytest.raises(ConflictError, match="no longer a member"):
            await there.vote(bytes(32), [bytes(32)], Choice.AFFIRM)
        assert there.sets.sum(CONTRIBUTION).count == 0
        assert read_ledger(ben.database.writer, circle.id) == []


async def test_all_that_an_honest_author_has_comes_at_once(tmp_path: Path) -> None:
    """The first time, everything that counts of an author is taken without delay."""
    circle = Circle.of("ada", "ben")
    ben = Keeper(tmp_path / "ben", circle, "ben")
    ada = writer(circle, "ada")
    async with ben.running() as there:
        everything = [ada.says(number) for number in range(QUOTA)]
        kept = await there.keep(CONTRIBUTION, everything)
        assert (len(kept.new), kept.refused.total()) == (QUOTA, 0)


async def test_a_forged_vector_can_be_put_away(tmp_path: Path) -> None:
    """What is quarantined is gone, is not taken again, and stays away."""
    circle = Circle.of("ada", "ben")
    ben = Keeper(tmp_path / "ben", circle, "ben")
    content = writer(circle, "ada").says("mill")
    changes = list[RecordsChange]()
    async with ben.running() as there:
        empty = sums(there)
        (item,) = (await there.keep(CONTRIBUTION, [content])).new
        there.on_change(changes.append)
        await there.quarantine([item.name.id])
        assert changes[-1].has_lost
        assert sums(there) == empty
        kept = await there.keep(CONTRIBUTION, [content])
        assert kept.refused == {RecordFault.QUARANTINED: 1}
    async with ben.running() as there:
        kept = await there.keep(CONTRIBUTION, [content])
        assert kept.refused == {RecordFault.QUARANTINED: 1}
        assert there.sets.quarantined == {item.name.id: circle.key("ada")}
        assert there.sets.lacking(CONTRIBUTION, [item.name]) == []
        assert sums(there) == empty


async def test_a_statement_of_ones_own_is_kept(tmp_path: Path) -> None:
    """What a person states is in the roster, told, and there after a restart."""
    circle = Circle.of("ada", "ben")
    ada = Keeper(tmp_path / "ada", circle, "ada")
    changes = list[RecordsChange]()
    async with ada.running() as here:
        here.on_change(changes.append)
        (item,) = await here.add_statement(
            lambda roster, own, _: vouch(roster, own, circle.key("ben"))
        )
        assert [each.new for each in changes] == [[item]]
        names = here.sets.names(ItemKind.STATEMENT)
        assert item.name in names
    async with ada.running() as here:
        assert here.sets.names(ItemKind.STATEMENT) == names
        assert here.roster.statements[-1].encoded == item.content


async def test_a_full_disk_changes_nothing(tmp_path: Path) -> None:
    """What could not be written is neither offered nor told; later it is taken."""
    circle = Circle.of("ada", "ben")
    ben = Keeper(tmp_path / "ben", circle, "ben")
    content = [writer(circle, "ada").says(number) for number in range(50)]
    changes = list[RecordsChange]()
    async with ben.running() as there:
        there.on_change(changes.append)
        empty, store = sums(there), ben.database.writer
        store.pragma("max_page_count", store.pragma("page_count"))
        with pytest.raises(DiskFullError):
            await there.keep(CONTRIBUTION, content)
        assert (sums(there), changes) == (empty, [])
        store.pragma("max_page_count", 1_000_000)
        assert len((await there.keep(CONTRIBUTION, content)).new) == len(content)


async def test_what_was_begun_is_finished(tmp_path: Path) -> None:
    """Who stops waiting for a record does not keep it from being taken."""
    circle = Circle.of("ada", "ben")
    ben = Keeper(tmp_path / "ben", circle, "ben")
    async with ben.running() as there:
        content = writer(circle, "ada").says("mill")
        waiting = asyncio.create_task(there.keep(CONTRIBUTION, [content]))
        await asyncio.sleep(0)
        waiting.cancel()
        with pytest.raises(asyncio.CancelledError):
            await waiting
        await there.close()
        assert there.sets.sum(CONTRIBUTION).count == 1
        assert len(await there.contributions()) == 1
