"""Who becomes an admin of a circle, and what a removed admin cannot backdate."""

import pytest

from crdt.errors import ConflictError
from crdt.roster.circle_roster import heir, invitations, present_founders
from tests.support.circles.people import Circle


def admins(circle):
    roster = circle.roster()
    return {n for n in circle.memberships if circle.key(n) in present_founders(roster)}


@pytest.fixture
def circle():
    """Ada founded it and made Bob an admin; Cleo and Dan are members."""
    found = Circle.of("ada", "bob", "cleo")
    found.welcome("cleo", "dan")
    found.say("ada", "promotes", "bob")
    return found


def test_only_an_admin_promotes(circle):
    """The member keeps their inviter, and can remove the founder."""
    for whom in ("cleo", "dan"):
        with pytest.raises(ConflictError, match="may not state"):
            circle.say("cleo", "promotes", whom)
    invited = invitations(circle.roster())

    circle.say("bob", "promotes", "dan")
    circle.say("dan", "removes", "ada")

    assert admins(circle) == {"bob", "dan"}
    assert invitations(circle.roster()) == invited
    with pytest.raises(ConflictError):
        circle.say("bob", "promotes", "ada")


def test_a_backdated_promotion_gives_no_authority(circle):
    """What the accomplice did as an admin is void with it."""
    circle.is_apart = True
    circle.say("ada", "removes", "bob")
    circle.say("bob", "promotes", "cleo")
    circle.hear("cleo", [e.encoded for e in circle.membership("bob").roster.statements])
    circle.say("cleo", "removes", "ada")
    circle.say("cleo", "promotes", "dan")

    assert admins(circle) == {"ada"}


def test_a_backdated_vacancy_makes_no_successor(circle):
    """A removed admin pretends to have removed the other one, and to have left."""
    circle.is_apart = True
    circle.say("ada", "removes", "bob")
    circle.say("bob", "removes", "ada")
    circle.say("bob", "leaves")
    circle.hear("cleo", [e.encoded for e in circle.membership("bob").roster.statements])
    circle.say("cleo", "promotes", "cleo")

    assert admins(circle) == {"ada"}


def test_the_earliest_member_succeeds_admins_who_left_at_once(circle):
    """Neither of them was the last one, as far as they knew."""
    assert heir(circle.roster(), circle.key("ada")) is None
    circle.is_apart = True
    circle.say("ada", "leaves")
    circle.say("bob", "leaves")
    circle.together()
    with pytest.raises(ConflictError, match="may not state"):
        circle.say("dan", "promotes", "dan")

    circle.settle()

    assert admins(circle) == {"cleo"}
    assert heir(circle.roster(), circle.key("cleo")) == circle.key("dan")
