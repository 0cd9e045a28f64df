"""Everybody can read the report of an open circle; it is that of its members."""

import json
from random import Random

from consensus.opinions.stances import Stance, written
from consensus.records.contribution import contribute
from consensus.rule.parameters import Preset
from consensus.verify import verify
from crdt.circle_records.items import ItemKind
from crdt.keys.crypto import SIGNATURE_BYTES
from tests.support.circles.contributions import MODELS, reference
from tests.support.circles.opinions import point_vector
from tests.support.circles.people import Circle
from tests.support.circles.records import writer
from tests.support.relay.asking import ask
from tests.support.relay.open_circles import Town, town

NAMES = [f"person{number}" for number in range(24)]
REPORT = """query ($id: ID!) { circle(id: $id) { report {
  basis hash turnout { votes sides }
  divided { divided sides { affirm dissent } }
  topics { facets { people label { text } } } } } }"""


async def test_the_relay_makes_the_report_of_the_members(dsn):
    """With sides and facets, and anew after new votes."""
    async with town(dsn) as first:
        there = Town(first.circles, first.clock, Circle.of(*NAMES))
        await there.begin()
        writers, dice = [writer(there.circle, name) for name in NAMES], Random(1)
        told = [
            contribute(
                there.id,
                who.who.author_key,
                reference(0),
                1,
                text=f"point {number % 2}",
                model=MODELS[0],
                vector=point_vector(number % 2, dice),
                epoch=2900,
            )
            for number, who in enumerate(writers)
        ]
        signed = [who.signed(each) for who, each in zip(writers, told, strict=True)]
        votes = [
            who.votes(each.id, 1, *reversed(written(stance)))
            for number, who in enumerate(writers)
            for each in told[:8]
            for stance in [Stance.AFFIRM if number < 15 else Stance.DISSENT]
        ]
        reports = []
        for kind, items in ((ItemKind.CONTRIBUTION, signed), (ItemKind.VOTE, votes)):
            await there.circles.keep(there.id, kind, items)
            await there.circles.compute(there.id)
            reports.append((await ask(there, REPORT)).data["circle"]["report"])

    before, after = reports
    assert (before["basis"], after["basis"]) == ("too_few", "sides")
    assert after["turnout"] == {"votes": 192, "sides": [15, 9]}
    assert after["divided"][0]["sides"][1] == {"affirm": 0, "dissent": 9}
    assert [each["people"] for each in after["topics"][0]["facets"]] == [12, 12]
    lines = [{"record": each.encoded.hex()} for each in told]
    lines += [{"vote": each[:-SIGNATURE_BYTES].hex()} for each in votes]
    encoded = (json.dumps(each).encode() for each in [{"method": 2}, *lines])
    assert (
        after["hash"]
        == verify(encoded, Preset.BROAD, with_report=True)["report"]["hash"]
    )
