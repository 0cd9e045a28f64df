"""Groups are real, and each claim has the votes for it."""

from random import Random

import pytest

from consensus.guests.report import GuestStances, JointOpinions
from consensus.opinions.rounds import draw_weight, drawn_order
from consensus.opinions.stances import Stance, StanceCount
from tests.support.circles.opinions import opinions_of, text_id, voted

SIGNS = {"+": Stance.AFFIRM, "-": Stance.DISSENT, "0": Stance.PASS}


def opinions(ballots, noise=0.0, seed=1):
    """A ballot has a sign for each text, or a space. Noise spares the first three."""
    dice = Random(seed)
    return opinions_of(
        voted(
            who,
            text_id(at),
            SIGNS[dice.choice("+-0") if at > 2 and dice.random() < noise else sign],
        )
        for who, ballot in enumerate(ballots)
        for at, sign in enumerate(ballot)
        if sign != " "
    )


def result(ballots, **options):
    """Return the sizes of the groups, and the first letter of each text's verdict."""
    report = opinions(ballots, **options).report([], {})
    verdicts = {each.id: each.verdict[0] for each in report.texts}
    letters = "".join(verdicts[text_id(at).hex()] for at in range(len(verdicts)))
    return [each.people for each in report.groups], letters


@pytest.mark.parametrize(
    "sizes", [(90, 10), (45, 40, 15), (40, 30, 20, 15), (40, 35, 30, 25, 20)]
)
@pytest.mark.parametrize("seed", range(3))
def test_planted_groups_are_found_and_none_is_overruled(sizes, seed):
    """Common ground needs each of them."""
    dice = Random(seed)
    views = ["+-+" + "".join(dice.choices("+-", k=40)) for _ in sizes]
    views[-1] = "+--" + views[-1][3:]
    ballots = [
        view for view, size in zip(views, sizes, strict=True) for _ in range(size)
    ]
    found, letters = result(ballots, noise=0.1, seed=seed)
    assert (found, letters[:3]) == ([*sizes], "crd")


@pytest.mark.parametrize(
    ("ballots", "expected"),
    [
        (["+" * 27] * 95 + ["0" * 27] * 5, ([], "c" * 27)),
        (["0" * 8] * 30, ([], "m" * 8)),
        (["+-" * 5] * 40 + ["-+" * 5] * 4, ([], "cr" * 5)),
        (
            [side + last for side in ("+-" * 4, "-+" * 4) for last in "++-".ljust(50)],
            ([50, 50], "d" * 8 + "t"),
        ),
        (
            ["+" + "+-" * 5] * 10 + ["+" + "-+" * 5] * 10 + ["-"] * 80,
            ([10, 10], "m" + "d" * 10),
        ),
    ],
    ids=[
        "passes",
        "only passes",
        "too small a group",
        "thin",
        "voters without a group",
    ],
)
def test_only_what_the_votes_show_is_claimed(ballots, expected):
    """Few votes are no evidence."""
    assert result(ballots) == expected


def test_groups_are_described_alike_with_and_without_guests():
    """Both reports come from one analysis."""
    members = opinions(["++++++--"] * 20 + ["++++--++"] * 12)
    own = members.report([], {})
    joint = JointOpinions(members, GuestStances({}, set())).report("mill")
    assert own.groups == joint.groups
    assert [(e.id, e.verdict) for e in own.texts] == [
        (e.id, e.verdict) for e in joint.texts
    ]
    assert {*own.groups[1].distinctive} == {text_id(at).hex() for at in range(4, 8)}


def test_guests_draw_all_texts_and_a_late_one_most():
    """A text with few votes weighs more."""
    dice = Random(1)
    weights = [*map(draw_weight, [StanceCount(), *[StanceCount(30, 10)] * 19])]
    firsts = [drawn_order(weights, dice.expovariate)[0] for _ in range(400)]
    assert ({*firsts}, firsts.count(0) > 100) == ({*range(20)}, True)
