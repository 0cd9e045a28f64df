"""A report says only what votes gave, and is the same everywhere."""

import json
from itertools import chain
from pathlib import Path
from random import Random

import msgspec
import pytest

from consensus.opinions.report import CircleReport
from consensus.opinions.stances import Stance, StanceCount
from consensus.rule.parameters import Preset
from consensus.verify import verify
from crdt.errors import InvalidError
from tests.support.circles.contributions import author, tree_of, unsay
from tests.support.circles.opinions import camps, opinions_of, points, text_id, voted

GOLDEN = Path(__file__).parents[3] / "vectors" / "opinions.json"
IDS = [text_id(each) for each in range(12)]


def golden_lines():
    """Return the file of a circle with one large node and two camps."""
    told = [
        *chain(*points({0: range(12), 1: range(12, 21), 2: range(21, 26)}).values())
    ]
    votes = camps([each.id for each in told[:12]], (16, 10))
    return [
        *({"record": each.encoded.hex()} for each in told),
        *({"vote": each.encoded.hex()} for each in votes),
    ]


def report_of(lines):
    """Return the report that a verification prints."""
    encoded = [json.dumps(each).encode() for each in lines]
    return json.loads(json.dumps(verify(encoded, Preset.STRICT, with_report=True)))[
        "report"
    ]


def test_the_golden_case_in_any_order():
    """Also with every line twice. The fields for moderation do not change its hash."""
    golden = json.loads(GOLDEN.read_text())
    lines = golden["lines"] * 2
    Random(1).shuffle(lines)

    made = msgspec.convert(report_of(lines), CircleReport)
    assert made == msgspec.convert(golden["report"], CircleReport)
    assert golden["report"]["turnout"]["sides"] == [16, 10]
    assert [each["people"] for each in golden["report"]["topics"][0]["facets"]] == [
        12,
        9,
        5,
    ]


def test_only_what_stands_counts():
    """A later vote replaces an earlier one; a withdrawn text has no votes."""
    first, second = points({0: range(2)})[0]
    votes = [
        voted(who, x.id, Stance.AFFIRM) for who in range(4) for x in (first, second)
    ]
    votes.append(voted(3, first.id, None, sequence=2))
    lines = [{"record": x.encoded.hex()} for x in (first, second, unsay(1, "0.1"))]

    report = report_of([*lines, *({"vote": each.encoded.hex()} for each in votes)])

    assert [(x["id"], x["votes"]["affirm"]) for x in report["common"]] == [
        (first.id.hex(), 3)
    ]


def test_a_wrong_vote_ends_a_verification():
    """With the number of its line."""
    with pytest.raises(InvalidError, match="line 2"):
        report_of([golden_lines()[0], {"vote": "00"}])


def test_what_only_a_majority_carries_is_no_common_ground():
    """It is divided, though four in five affirm it."""
    opinions = opinions_of(camps(IDS, (24, 6), noise=0))
    report = opinions.report([], {})

    assert {each.id for each in report.common} == {each.hex() for each in IDS[::3]}
    assert {each.id for each in report.divided} == {
        x.hex() for x in {*IDS} - {*IDS[::3]}
    }
    carried = opinions.voted(IDS[1])
    assert (carried.votes, carried.divided) == (StanceCount(24, 6), True)
    assert carried.sides == (StanceCount(affirm=24), StanceCount(dissent=6))
    assert {*opinions.ranked()[:4]} == {*IDS[::3]}
    told = msgspec.json.encode(report).decode()
    assert not any(author(each).hex() in told for each in range(30))


@pytest.mark.parametrize(
    ("letters", "listed"),
    [
        ("aa", None),
        ("aaa", "common"),
        ("aaad", None),
        ("aaaaad", "common"),
        ("aaappp", None),
        ("aad", None),
        ("aadd", "divided"),
        ("ad", None),
        ("dddd", "rejected"),
    ],
)
def test_few_voters_get_the_plain_tally(letters, listed):
    """And the report says so."""
    stances = {"a": Stance.AFFIRM, "d": Stance.DISSENT, "p": Stance.PASS}
    votes = [voted(who, IDS[0], stances[each]) for who, each in enumerate(letters)]

    report = opinions_of(votes).report([], {})

    assert (report.basis, report.turnout.sides) == ("too_few", ())
    assert [x for x in ("common", "rejected", "divided") if getattr(report, x)] == [
        listed
    ] * bool(listed)


def test_puppets_make_no_common_ground():
    """Their votes are in the tally, but only two of them decide about the lists."""
    votes = [voted(who, IDS[0], Stance.AFFIRM) for who in range(1, 9)]
    brought = {author(each): (author(1), False) for each in range(2, 9)}

    opinions = opinions_of(votes, tree_of({author(1): (author(0), False), **brought}))

    assert opinions.voted(IDS[0]).votes.affirm == 8
    assert opinions.report([], {}).common == ()
