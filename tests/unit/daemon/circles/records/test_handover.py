"""Decisions outlast their admin, and a hiding outlasts the title of its post."""

from contextlib import AsyncExitStack
from random import Random

import pytest

from consensus.circle_sets.handover import keeping
from consensus.circle_sets.validation import RecordFault
from consensus.records.contribution import MAX_SEQUENCE
from consensus.records.moderation import (
    GuestAccess,
    HideText,
    IssueCodes,
    SetGuestRound,
    SetQuestion,
    decide,
)
from crdt.circle_records.items import ItemKind
from crdt.ids import NodeKey
from crdt.roster.authoring import make_statement
from crdt.roster.circle_duties import duties, fulfil
from crdt.roster.circle_roster import leave, make_admin, remove_person
from daemon.circles.records.deciding import hiding
from daemon.circles.records.migrations.hidden_posts import hide_by_reference
from tests.support.circles.people import Circle
from tests.support.circles.records import Keeper, exchange, put_excerpt, sums, writer

NAMES = ("ada", "ben", "cleo", "dan", "eve")


class Members:
    """The devices of a circle that Ada founded, by their owners' names."""

    def __init__(self, folder):
        self.circle = Circle.of(*NAMES)
        self.keepers = {n: Keeper(folder / n, self.circle, n) for n in NAMES}

    def __getitem__(self, name):
        return self.keepers[name].records

    async def sync(self, *names):
        for name in (*names[1:], *names[1:]):
            await exchange(self[names[0]], self[name])

    async def promote(self, who, whom):
        key = self.circle.key(whom)
        await self[who].add_statement(lambda r, me, _: make_admin(r, me, key))

    async def go(self, who, whom):
        """Let `who` leave, or remove somebody else."""
        key, secret = self.circle.key(whom), self.circle.secret()
        await self[who].end_membership(
            key,
            lambda roster, me, keys: (
                leave(roster, me)
                if who == whom
                else remove_person(roster, me, keys, key, secret)
            ),
        )

    async def do_duties(self, who):
        secret = self.circle.secret()
        for duty in duties(self[who].membership)[:1]:
            await self[who].add_statement(lambda *x, d=duty: fulfil(d, secret, *x))


@pytest.fixture
async def members(tmp_path):
    found = Members(tmp_path)
    async with AsyncExitStack() as running:
        for each in found.keepers.values():
            await running.enter_async_context(each.running())
        yield found


@pytest.mark.parametrize("seed", range(8))
async def test_handovers_change_no_decision(members, seed):
    """Admins decide, promote, leave and remove at random. Eve, who was away all the
    time and gets the statements in any order, has the same decisions.
    """
    dice, present = Random(seed), [*NAMES[:-1]]
    posts = {n: await members.keepers[n].publish("note") for n in present}
    question, hidden = "", set()
    while len(present) > 1:
        await members.sync(*present)
        founders = members[present[0]].sets.founders
        who = dice.choice([n for n in present if members.circle.key(n) in founders])
        whom, records = dice.choice(present), members[who]
        await members.do_duties(who)
        match dice.choice(["ask", "hide", "hide", "rename", "promote", "go"]):
            case "ask":
                question = f"Why {dice.random()}?"
                await records.decide(SetQuestion(question, ""))
            case "hide":
                hidden ^= {whom}
                post, is_hidden = posts[whom].id, whom in hidden
                await records.decide(*hiding(records.sets, post, is_hidden=is_hidden))
            case "rename":
                title = f"title {dice.random()}"
                posts[whom] = await members.keepers[whom].publish("note", title)
            case "promote" if members.circle.key(whom) not in founders:
                await members.promote(who, whom)
            case "go":
                await members.go(who, whom)
                await members.sync(who, *(n for n in present if n != who))
                present.remove(whom)
        await members.sync(*present)
        for name in present:
            found = members[name].sets.moderation
            assert found.question == question
            assert found.hidden == {posts[n].id for n in hidden & {*present}}

    last, eve = members[present[0]], members["eve"]
    statements = [each.encoded for each in last.roster.statements]
    for each in dice.sample(statements, len(statements)):
        await eve.keep(ItemKind.STATEMENT, [each])
    await exchange(last, eve)
    assert (eve.sets.moderation, sums(eve)) == (last.sets.moderation, sums(last))


async def test_the_statements_alone_hand_over(members, tmp_path):
    """The last admin decides offline and leaves. Only statements are sent after that,
    and they do not show the question to outsiders.
    """
    ada = members["ada"]
    codes = [IssueCodes(Random(n).randbytes(4000)) for n in range(30)]
    opened = SetGuestRound(GuestAccess.CODES, is_open=True, is_report_public=False)
    await ada.decide(SetQuestion("Sell the mill?", ""), opened, *codes)
    post = await members.keepers["ada"].publish("note")
    before = ada.sets.moderation

    await members.go("ada", "ada")

    statements = [each.encoded for each in ada.roster.statements]
    assert b"Sell the mill" not in b"".join(statements)
    keeper = Keeper(tmp_path / "restarted", members.circle, "ben")
    async with keeper.running() as ben:
        await ben.keep(ItemKind.STATEMENT, statements)
    async with keeper.running() as ben:
        found = ben.sets.moderation
        assert ben.sets.founders == {ben.author}
    assert (found.question, found.guest_round) == ("Sell the mill?", opened)
    assert (found.code_hashes, found.kept_posts) == (before.code_hashes, (post,))


async def test_a_removed_admin_backdates_nothing(members):
    """Neither a record nor a statement counts that the remover did not know, and the
    largest sequence does not make a decision permanent.
    """
    await members.promote("ada", "ben")
    await members.sync("ada", "ben", "cleo")
    ada, ben, cleo = members["ada"], members["ben"], members["cleo"]
    as_ben = writer(members.circle, "ben")
    asked = as_ben.decides(SetQuestion("In office?", ""), MAX_SEQUENCE)
    await ada.keep(ItemKind.MODERATION, [asked])
    await members.go("ada", "ben")
    late = decide(ben.circle, ben.author, 1, HideText(bytes(32), is_hidden=True))
    (body,) = keeping(ben.membership, [late], bytes)
    await ben.add_statement(lambda roster, me, _: make_statement(roster, me, body))
    await members.sync("cleo", "ben")
    assert cleo.sets.moderation.hidden

    await members.sync("cleo", "ada")

    kept = await cleo.keep(ItemKind.MODERATION, [as_ben.decides(late.decision)])
    assert kept.refused == {RecordFault.AUTHOR: 1}
    assert (cleo.sets.moderation.question, cleo.sets.moderation.hidden) == (
        "In office?",
        set(),
    )
    await ada.decide(SetQuestion("And now?", ""))
    assert ada.sets.moderation.question == "And now?"


async def test_a_post_that_was_hidden_by_its_id_stays_hidden(members):
    """Also through a withdrawal. Until it is shown, only its author reads it."""
    ada, ben = members["ada"], members["ben"]
    first = await members.keepers["ben"].publish("note")
    await members.sync("ada", "ben")
    await ada.decide(HideText(first.id, is_hidden=True))
    await hide_by_reference(ada)
    await members.sync("ada", "ben")

    await ben.retract(NodeKey("note"))
    post = await members.keepers["ben"].publish("note", "Another title")
    await put_excerpt(ben, post, "Calmer words", None, (), "All of them")
    await members.sync("ada", "ben")

    assert post.id not in ada.sets.visible
    assert await ada.excerpts([post.id]) == {}
    excerpts, notes = await ben.own_texts([post])
    assert (excerpts[post.id].text, notes[post.id]) == ("Calmer words", "All of them")
    await ada.decide(*hiding(ada.sets, post.id, is_hidden=False))
    await members.sync("ada", "ben")
    assert await ada.whole_notes([post.id]) == {post.id: "All of them"}
