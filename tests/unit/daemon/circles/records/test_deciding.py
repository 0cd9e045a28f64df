"""Founders' decisions on a device: who may make them, and which are in force."""

from hashlib import sha256
from random import Random

import pytest

from consensus.circle_sets.validation import RecordFault
from consensus.records.moderation import AcceptText, HideText, Moderation, SetQuestion
from consensus.rule.parameters import Preset
from crdt.circle_records.items import ItemKind
from crdt.errors import ConflictError
from crdt.keys.crypto import SIGNATURE_BYTES
from crdt.roster.statement_kinds import Role
from daemon.circles.publishing.question import question_of
from daemon.circles.records import deciding
from tests.support.circles.contributions import MODELS, vector
from tests.support.circles.homes import homes
from tests.support.circles.people import Circle
from tests.support.circles.records import Keeper, Writer, exchange, writer

TEXTS = [bytes([number]) * 32 for number in range(3)]


@pytest.fixture
def circle():
    """Ada and Eve are founders, Ben is a member."""
    found = Circle.of("ada", "ben")
    found.welcome("ada", "eve", Role.ADMIN)
    return found


@pytest.mark.parametrize("seed", range(4))
async def test_any_order_gives_the_same_decisions(tmp_path, circle, seed):
    """The newest of each subject counts, of any founder, also after a restart."""
    dice, items, newest = Random(seed), [], {}
    for sequence in range(40):
        name, text = dice.choice(["ada", "ben", "eve"]), dice.choice(TEXTS)
        choices = [SetQuestion(f"{sequence}?", ""), HideText(text, dice.random() < 0.6)]
        decision = dice.choice(choices)
        items.append(writer(circle, name).decides(decision, sequence))
        if name != "ben":
            newest[getattr(decision, "text_id", None)] = decision
    # Equal sequences are ordered by id.
    items += (writer(circle, x).decides(SetQuestion(x, ""), 50) for x in ("ada", "eve"))
    found = []
    for number in range(3):
        keeper = Keeper(tmp_path / str(number), circle, "ben")
        async with keeper.running() as records:
            for item in dice.sample(items * 2, 2 * len(items)):
                await records.keep(ItemKind.MODERATION, [item])
            found.append(records.sets.moderation)
        async with keeper.running() as records:
            found.append(records.sets.moderation)

    hidden = {text for text, each in newest.items() if text and each.is_hidden}
    assert found[0].question in {"ada", "eve"}
    assert found == [Moderation(found[0].question, hidden=frozenset(hidden))] * 6


async def test_only_present_founders_decide(tmp_path, circle):
    """A member's record is refused, and so are decisions that no statement keeps."""
    async with Keeper(tmp_path, circle, "ben").running() as records:
        with pytest.raises(ConflictError, match="Only a founder"):
            await records.decide(HideText(TEXTS[0], is_hidden=True))
        items = [
            writer(circle, name).decides(HideText(text, is_hidden=True))
            for name, text in zip(("ada", "ben", "eve"), TEXTS, strict=True)
        ]
        kept = await records.keep(ItemKind.MODERATION, items)
        assert kept.refused == {RecordFault.AUTHOR: 1}
        assert records.sets.moderation.hidden == {TEXTS[0], TEXTS[2]}

        circle.say("eve", "leaves")
        await records.keep(ItemKind.STATEMENT, [x.encoded for x in circle.everything()])

        assert records.sets.moderation.hidden == {TEXTS[0]}


async def test_a_decision_replaces_that_of_a_faster_clock(tmp_path, circle):
    """Of another founder, too."""
    ada, eve = (Keeper(tmp_path / name, circle, name) for name in ("ada", "eve"))
    eve.now_ms += 3_600_000
    async with ada.running() as here, eve.running() as there:
        await there.decide(HideText(TEXTS[0], is_hidden=True))
        await exchange(here, there)
        assert here.sets.moderation.hidden
        await here.decide(HideText(TEXTS[0], is_hidden=False))
        await exchange(here, there)

        assert here.sets.moderation == there.sets.moderation == Moderation()


async def test_no_decision_pushes_out_an_older_one(tmp_path, circle, monkeypatch):
    """At the bound nothing of a call is stored, but a decision can still be changed."""
    monkeypatch.setattr(deciding, "DECISIONS_OF_A_FOUNDER", 2)
    async with Keeper(tmp_path, circle, "ada").running() as records:
        await records.decide(SetQuestion("Why?", ""))
        with pytest.raises(ConflictError, match="keeps 2 decisions"):
            await records.decide(AcceptText("one"), AcceptText("two"))
        await records.decide(AcceptText("three"), SetQuestion("How?", ""))

        found = records.sets.moderation
        assert (found.question, [*found.accepted.values()]) == ("How?", ["three"])


def test_a_question_is_normalised():
    """As a browser or a file of Windows gives it."""
    assert question_of(" A cafe\u0301? ", "One\r\n\r\nTwo\r\n") == SetQuestion(
        "A café?", "One\n\nTwo"
    )


async def test_a_text_can_come_after_the_decision_to_hide_it(tmp_path):
    """It replaces its former text in the consensus, and does not enter it itself."""
    async with homes(tmp_path, "ada") as (ada,):
        circle = await ada.circles.found("mill", Preset.STRICT, "ada")
        records, who = circle.records, Writer(circle.records.identity)
        first, second = who.says("mill"), who.says("mill", 2, "another text")
        await records.keep(ItemKind.CONTRIBUTION, [first])
        id_ = sha256(second[:-SIGNATURE_BYTES]).digest()
        await records.decide(HideText(id_, is_hidden=True))
        assert await circle.consensus.nearest(vector(0), MODELS[0], 5)

        await records.keep(ItemKind.CONTRIBUTION, [second])

        assert not await circle.consensus.nearest(vector(0), MODELS[0], 5)
