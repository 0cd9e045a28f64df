"""One report of members and guests, its sides, and its export."""

from random import Random

import msgspec
import numpy as np
import pytest

from consensus.guests.polis_export import ExportFacts, PolisTables
from consensus.guests.report import GuestStances, JointOpinions
from consensus.opinions.analysis import VoteAnalysis
from consensus.opinions.migrations.first_method import FirstJointAnalysis
from consensus.opinions.migrations.sides import STEPS
from consensus.opinions.migrations.sparse_sides import SparseVoteTable
from consensus.opinions.report import Opinions, ToldText
from consensus.opinions.stances import Stance, stances_of
from consensus.records.moderation import GuestAccess, Moderation, SetGuestRound
from tests.support.circles.contributions import author, tree_of
from tests.support.circles.opinions import FOUNDERS, camps, text_id, voted

IDS = [text_id(each) for each in range(24)]
TEXTS = [ToldText(each, author(0), f"text {at}") for at, each in enumerate(IDS)]
GOLDEN = {
    1: "b2bf18f0f037755ee23e958e8561a88cd7b436c7623c93abfec380e62bb81e77",
    2: "e6e3156e351ffeab99cc00b2a10e2657a468f498cff3faf264eefa6c2eb35744",
}
BY_CODES = SetGuestRound(GuestAccess.CODES, is_open=True, is_report_public=False)


def joint(
    guests,
    members=(),
    *,
    with_code=(),
    texts=TEXTS,
    tree=FOUNDERS,
    method=2,
    **decided,
):
    moderation = Moderation(**decided)
    stances = GuestStances(stances_of(guests, IDS), {*map(author, with_code)})
    analysis = FirstJointAnalysis if method == 1 else VoteAnalysis
    return JointOpinions(Opinions(texts, members, tree, moderation), stances, analysis)


@pytest.mark.parametrize("seed", [*range(5), 12, 58, 100, 139])
def test_two_camps_are_found_in_any_order(seed):
    """All affirm each third text; the others divide."""
    votes = camps(IDS, (120, 180), seed)
    report = joint(votes).report("mill")
    Random(seed).shuffle(votes)

    assert joint(votes).report("mill") == report
    # By the noise in the votes, a guest can be as near to the other camp.
    sizes = [each.guests for each in report.turnout.sides]
    assert (sum(sizes), sizes) == (300, pytest.approx([180, 120], abs=2))
    assert {each.id for each in report.common} == {x.hex() for x in IDS[::3]}
    assert len(report.divided) == 16


@pytest.mark.parametrize("method", GOLDEN)
def test_the_hash_of_a_report_stays(method):
    """`verify` checks published reports of each method."""
    report = joint(camps(IDS, (12, 18)), camps(IDS, (2, 3), 2), method=method).report(
        "mill"
    )

    assert report.hash == GOLDEN[method]


def test_chance_has_no_sides():
    """Also among hundreds."""
    crowds = (camps(IDS, (150, 150), seed, noise=0.5) for seed in [*range(19), 120])
    assert sum(joint(votes).sides is not None for votes in crowds) == 0


@pytest.mark.parametrize("seed", [*range(5), 41])
def test_the_split_is_that_of_the_first_principal_component(seed):
    """The oracle is a singular value decomposition in floats."""
    stances = stances_of(camps(IDS, (60, 90), seed, noise=0.3), IDS)
    voters = sorted(map(author, range(150)))
    values = {Stance.AFFIRM: 1, Stance.DISSENT: -1, Stance.PASS: 0, None: np.nan}
    table = np.array([[values[stances[x].get(who)] for x in IDS] for who in voters])
    centred = np.nan_to_num(table - np.nanmean(table, axis=0))
    _, strengths, axes = np.linalg.svd(centred)
    along = centred @ axes[0] / np.sqrt((table == table).sum(1))

    sides = SparseVoteTable(stances, voters).split()

    is_first = np.array([each in sides[0] for each in voters])
    low, high = sorted((along[is_first], along[~is_first]), key=np.mean)
    # The steps are fixed, and leave some of a second axis that is nearly as strong.
    rest = (strengths[1] / strengths[0]) ** STEPS
    assert low.max() < high.min() + 0.01 + rest


@pytest.mark.parametrize("sizes", [(0, 0), (1, 0), (30, 0)])
def test_without_differences_there_is_a_tally(sizes):
    """Nobody, one guest, or all of one mind."""
    report = joint(camps(IDS, sizes, noise=0)).report("mill")

    assert report.basis == ("no_sides" if sizes[0] > 1 else "too_few")
    assert len(report.common) == (16 if sizes[0] > 1 else 0)


def test_guests_outvote_no_member_silently():
    """A member's key that also votes as a guest is two voters."""
    guests = [voted(who, x, Stance.AFFIRM) for who in range(50) for x in IDS[:2]]
    members = [voted(who, IDS[0], Stance.DISSENT) for who in range(3)]

    second, first = joint(guests, members).report("mill").common

    assert (first.members.dissent, first.guests.affirm) == (3, 50)
    assert (first.members_differ, second.members_differ) == (True, False)


def test_puppets_of_a_member_count_twice():
    """As in the members' own report."""
    branch = {author(who): (author(1), False) for who in range(2, 9)}
    tree = tree_of({author(0): (None, False), author(1): (author(0), False), **branch})
    members = [voted(who, IDS[0], Stance.AFFIRM) for who in range(1, 9)]

    assert joint((), members, tree=tree).report("mill").common == ()
    assert len(joint((), members).report("mill").common) == 1


def test_only_guests_with_a_code_count_once_codes_are_required():
    """The report equals that of a round in which the others never voted."""
    votes = camps(IDS, (30, 30))
    admitted = [each for each in votes if each.author in {*map(author, range(20, 50))}]
    settings = {"with_code": range(20, 50), "guest_round": BY_CODES}

    report, alone = (joint(x, **settings).report("mill") for x in (votes, admitted))

    assert (report.common, report.divided) == (alone.common, alone.divided)
    assert report.turnout == msgspec.structs.replace(alone.turnout, uncounted_guests=30)


def tables(opinions, randomness=b"1"):
    files = PolisTables(opinions, ExportFacts("mill", 7, "now", randomness)).files()
    return {name: [*rows] for name, rows in files.items()}


def test_the_tables_agree_with_each_other_and_with_the_report():
    """Hidden texts and their votes are in none."""
    opinions = joint(
        camps(IDS, (12, 18)), camps(IDS, (2, 3), 2), hidden=frozenset(IDS[:1])
    )
    turnout, found = opinions.report("mill").turnout, tables(opinions)
    head, *people = found["participants-votes.csv"]

    single = {(row[3], row[2]): row[4] for row in found["votes.csv"][1:]}
    assert len(single) == turnout.guest_votes + turnout.member_votes
    assert single == {
        (row[0], text): vote
        for row in people
        for text, vote in zip(head[7:], row[7:], strict=True)
        if vote != ""
    }
    for row in found["comments.csv"][1:]:
        cast = [vote for (_, text), vote in single.items() if text == row[2]]
        assert (row[4], row[5]) == (cast.count(1), cast.count(-1))
    assert sum(row[1].startswith("member") for row in people) == turnout.members
    assert "text 0" not in {row[7] for row in found["comments.csv"]}
    assert tables(opinions, b"2")["votes.csv"] != found["votes.csv"]


@pytest.mark.parametrize("text", ["=1+1", "+1", "-1", "@SUM(A1)", " =1", "\uff1d1"])
def test_no_cell_is_a_formula(text):
    """Neither a text nor the question or description."""
    told = [ToldText(IDS[0], author(0), text)]

    found = tables(joint((), texts=told, question=text, description=f"\n{text}"))

    summary = dict(found["summary.csv"])
    assert found["comments.csv"][1][7] == summary["topic"] == f"'{text}"
    assert summary["conversation-description"] == f"'\n{text}"
