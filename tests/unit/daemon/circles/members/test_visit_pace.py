"""When a device visits the relay of an open circle."""

from random import Random

import pytest

from daemon.circles.members.visit_pace import VisitPace

PACE = VisitPace()


@pytest.mark.parametrize(("members", "checkers"), [(3, 3), (8, 8), (32, 8), (128, 8)])
def test_few_members_check_a_change(members: int, checkers: int) -> None:
    """Their number does not grow with the circle, and they come within 30 s."""
    dice = Random(1).random
    drawn = [PACE.check_delay(members, dice) for _ in range(500 * members)]
    delays = [each for each in drawn if each is not None]

    assert len(delays) / 500 == pytest.approx(checkers, rel=0.05)
    assert 5 <= min(delays) < max(delays) <= 30


@pytest.mark.parametrize("luck", [0.0, 1.0])
def test_visits_thin_out_to_one_each_hour(luck: float) -> None:
    """A restore two minutes after a change is noticed within another minute."""
    quiet, visits = 0.0, 0
    while quiet < 7200:
        rest = PACE.rest(quiet, lambda: luck)
        assert rest <= max(15, quiet / 2)
        quiet, visits = quiet + rest, visits + 1

    assert visits <= 20
    assert 2880 <= PACE.rest(float("inf"), lambda: luck) <= 3600
