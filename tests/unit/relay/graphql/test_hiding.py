"""A relay shows nothing of a hidden text, and agrees with a verification."""

import json
from hashlib import sha256

from consensus.opinions.stances import Stance, written
from consensus.records.moderation import AcceptText, HideText, guest_text_id
from consensus.rule.parameters import Preset
from consensus.verify import verify
from crdt.circle_records.items import ItemKind
from crdt.keys.crypto import SIGNATURE_BYTES
from relay.open_circles.circle_job import CircleJob
from tests.support.circles.contributions import MODELS, vector
from tests.support.circles.records import writer
from tests.support.relay.asking import ask
from tests.support.relay.open_circles import NAMES, thought, town

ALL = """query ($id: ID!, $vector: String!, $model: String!) { circle(id: $id) {
  resultHash nodes { nodes { label affirm members { text } } }
  closest(vector: $vector, model: $model) { contribution { text } }
  report { hash turnout { authors texts hidden votes }
    common { text byGuest } topics { label { text } } } } }"""
LINES = {
    ItemKind.CONTRIBUTION: "record",
    ItemKind.VOTE: "vote",
    ItemKind.MODERATION: "moderation",
}


def id_of(content):
    """Return the id of a signed record."""
    return sha256(content[:-SIGNATURE_BYTES]).digest()


async def test_a_hidden_text_is_nowhere_until_it_is_shown_again(dsn):
    """Whether the worker has the circle in memory or reads it anew."""
    async with town(dsn) as there:
        people, lines = [writer(there.circle, name) for name in NAMES], []
        ada, question = people[0], {"vector": vector(1).hex(), "model": MODELS[0].hex()}

        async def bring(kind, *items):
            await there.circles.keep(there.id, kind, items)
            lines.extend({LINES[kind]: x[:-SIGNATURE_BYTES].hex()} for x in items)
            await there.circles.compute(there.id)
            found = (await ask(there, ALL, **question)).data["circle"]
            encoded = (json.dumps(each).encode() for each in [{"method": 2}, *lines])
            verified = verify(encoded, Preset.BROAD, with_report=True)
            assert found["resultHash"] == verified["result_hash"]
            assert found["report"]["hash"] == verified["report"]["hash"]
            return found

        async def hide(id_, sequence, *, is_hidden=True):
            decision = ada.decides(HideText(id_, is_hidden), sequence)
            return await bring(ItemKind.MODERATION, decision)

        told = [thought(who, 1) for who in people]
        first = await bring(ItemKind.CONTRIBUTION, *told)
        text = first["nodes"]["nodes"][0]["label"]
        label = next(id_of(each) for each in told if text.encode() in each)
        guests = guest_text_id("Open a café")
        await bring(ItemKind.MODERATION, ada.decides(AcceptText("Open a café")))
        names, choice = written(Stance.AFFIRM)
        votes = [
            x.votes(id_, 1, choice, names) for x in people for id_ in (label, guests)
        ]
        before = await bring(ItemKind.VOTE, *votes)
        assert {"text": "Open a café", "byGuest": True} in before["report"]["common"]
        turnout = {"authors": 4, "texts": 5, "hidden": 0, "votes": 8}
        assert before["report"]["turnout"] == turnout

        await hide(label, 1)
        hidden = await hide(guests, 1)
        assert text not in json.dumps(hidden)
        assert (
            len(hidden["closest"]) == len(hidden["nodes"]["nodes"][0]["members"]) == 3
        )
        turnout = {"authors": 3, "texts": 3, "hidden": 2, "votes": 0}
        assert hidden["report"]["turnout"] == turnout

        there.circles.job = CircleJob(there.clock)
        await hide(guests, 2, is_hidden=False)
        assert await hide(label, 2, is_hidden=False) == before

        # The decision can come before the text, which still replaces its former one.
        changed = thought(people[1], 1, 2, "a changed text")
        await hide(id_of(changed), 1)
        assert len((await bring(ItemKind.CONTRIBUTION, changed))["closest"]) == 3
