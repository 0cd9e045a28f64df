"""Laws of rosters, tried on histories in which devices state anything at all."""

import random
from contextlib import suppress
from dataclasses import replace
from typing import NamedTuple

from hypothesis import given, settings
from hypothesis import strategies as st

from crdt.errors import ConflictError
from crdt.roster.membership import outranking
from crdt.roster.roster import Roster
from crdt.roster.rules import SpaceAnchor
from crdt.roster.statement import Statement, decode_statement
from tests.support.replicas.roster_language import PERSON, SPACE, World, device
from tests.support.replicas.roster_model import Model

NAMES = ("ada", "phone", "desk", "book", "twin")
ADMIN_VERBS = ("enrols", "adds", "removes", "removes", "rotates", "grants", "extends")
WITHOUT_PHRASE = (*ADMIN_VERBS, "retires")


class Step(NamedTuple):
    """A device hears another, then states something; `is_forced` if it may or not."""

    who: str
    verb: str
    whom: str
    number: int
    hears: str
    is_forced: bool

    @property
    def rest(self) -> str:
        """The role to give, or the number of an envelope."""
        if self.verb == "adds":
            return ("admin", "writer", "reader", "relay")[self.number % 4]
        return str(self.number)


names = st.sampled_from(NAMES)


def histories_of(verbs):
    steps = st.builds(
        Step,
        names,
        st.sampled_from(verbs),
        names,
        st.integers(1, 9),
        names,
        st.booleans(),
    )
    return st.lists(steps, max_size=14)


histories = histories_of((*WITHOUT_PHRASE, "overrules", "reclaims", "resets"))


def play(history: list[Step], *, is_honest: bool = False) -> World:
    """Return the devices after a history, of which none has heard everything.

    It begins with three admins, so that most of what follows is possible.
    """
    world = World()
    world.state("ada", "founds", "")
    world.state("ada", "adds", "phone")
    world.state("phone", "adds", "desk")
    for name in NAMES:
        world.player(name)
    world.is_apart = True
    for step in history:
        author = world.player(step.who)
        author.hear(world.player(step.hears).heard.values())
        if step.is_forced and not is_honest:
            world.tell(step.who, world.force(step.who, step.verb, step.whom, step.rest))
            continue
        with suppress(ConflictError):
            world.state(step.who, step.verb, step.whom, step.rest)
    return world


def roster_of(statements: list[Statement]) -> Roster:
    return Roster.of_space(SPACE, PERSON, statements)


@given(histories, st.randoms(use_true_random=False))
def test_the_same_set_is_the_same_roster(
    history: list[Step], dice: random.Random
) -> None:
    """Order and repetition do not matter, nor does hearing it in two parts."""
    world = play(history)
    statements = world.everything()
    shuffled = statements + dice.choices(statements, k=5)
    dice.shuffle(shuffled)
    half = dice.randrange(len(shuffled))

    assert roster_of(shuffled) == world.roster()
    in_parts = roster_of(shuffled[:half]).statements
    assert roster_of([*shuffled[half:], *in_parts, *shuffled[:half]]) == world.roster()


@given(histories, st.randoms(use_true_random=False))
def test_a_roster_grows_as_if_it_were_made_anew(
    history: list[Step], dice: random.Random
) -> None:
    """Judging only what is new comes to the same as judging everything."""
    world = play(history)
    statements = world.everything()
    dice.shuffle(statements)
    roster = roster_of([])

    while len(roster.hashes | roster.waiting | roster.refused.keys()) < len(statements):
        heard = len(roster.hashes | roster.waiting | roster.refused.keys())
        some = statements[: heard + dice.randrange(1, 5)]
        roster = Roster.from_statements(roster.anchor, some, roster)

    assert roster == world.roster()


@given(histories)
def test_rosters_follow_the_rules_as_they_are_written(history: list[Step]) -> None:
    """A plain reading of the rules comes to the same members and the same void ones."""
    roster = play(history).roster()
    model = Model(SpaceAnchor(SPACE, PERSON))

    everything = play(history).everything()
    in_order = [
        *roster.statements,
        *(e for e in everything if e.hash in roster.refused),
    ]
    accepted = model.accept(in_order)

    assert {each.hash for each in accepted} == roster.hashes
    assert dict(model.members(accepted)) == dict(roster.members)
    fallen = accepted - model.standing(accepted)
    assert {each.hash for each in fallen} == roster.void


@given(histories, st.randoms(use_true_random=False))
def test_what_hangs_in_the_air_waits(history: list[Step], dice: random.Random) -> None:
    """A part of a set means what its closed part means; the rest waits."""
    statements = play(history).everything()
    part = dice.sample(statements, dice.randrange(len(statements) + 1))
    roster = roster_of(part)
    closed = [each for each in part if each.hash not in roster.waiting]

    hashes = {each.hash for each in part}
    assert all(parent in hashes for each in closed for parent in each.parents)
    assert replace(roster, waiting=frozenset()) == roster_of(closed)


@given(histories, histories)
def test_removal_is_final(history: list[Step], later: list[Step]) -> None:
    """Nothing that is stated by those who have heard of a removal undoes it."""
    world = play(history)
    before = world.roster()
    removed = {each for each, member in before.members.items() if member.is_removed}
    world.together()
    world.is_apart = True
    for step in later:
        world.player(step.who).hear(world.player(step.hears).heard.values())
        world.tell(step.who, world.force(step.who, step.verb, step.whom, step.rest))
    after = world.roster()

    assert {each for each in removed if after.members[each].is_removed} == removed


@given(histories_of(WITHOUT_PHRASE), histories_of(WITHOUT_PHRASE), names, names)
def test_the_phrase_outranks_every_device(history, later, owner, thief):
    """Whatever devices state before or after it, and whoever hears it."""
    world = play(history)
    try:
        removal = world.state(owner, "overrules", thief)
    except ConflictError:
        return
    for step in later:
        world.player(step.who).hear(world.player(step.hears).heard.values())
        world.tell(step.who, world.force(step.who, step.verb, step.whom, step.rest))

    assert removal.hash in world.roster().hashes - world.roster().void
    for player in world.players.values():
        sent = [each.encoded for each in world.player(owner).roster.statements]
        player.hear(map(decode_statement, outranking(player.roster, sent)))
        assert player.roster.members[device(thief).device].is_removed


@given(histories_of(WITHOUT_PHRASE[1:]), names, names)
def test_an_escrowed_key_outranks_its_device(later, owner, thief):
    """Whatever that device states meanwhile, alone or through devices that it adds."""
    world = play([])
    members = set(world.roster().ranked)
    try:
        removal = world.state(owner, "reclaims", thief)
    except ConflictError:
        return
    for step in later:
        who = thief if device(step.who).device in members else step.who
        world.player(who).hear(world.player(thief).heard.values())
        world.tell(who, world.force(who, step.verb, step.whom, step.rest))

    assert removal.hash in world.roster().hashes - world.roster().void
    assert set(world.roster().ranked) == members - {device(thief).device}


def is_senior(roster, device):
    """Whether a device outranks the author of any removal."""
    history = roster._history  # noqa: SLF001 - removed devices have no public rank
    authors = {each.author for each in history.pick(history.removals)}
    rank = history.seniority(device, history.everything)
    return any(history.seniority(each, history.everything) > rank for each in authors)


@given(histories_of(WITHOUT_PHRASE))
def test_a_junior_removed_device_has_no_say(history: list[Step]) -> None:
    """What it stated unheard changes no member, whatever it may have removed.

    A senior one is only kept out by not being heard: see `test_stolen_devices.py`.
    """
    world = play(history)
    everything = world.everything()
    for player in world.players.values():
        before = roster_of(list(player.heard.values()))
        for silenced in before.members:
            if before.may_still_state(silenced) or is_senior(before, silenced):
                continue
            own = [each for each in everything if each.author == silenced]
            after = roster_of([*before.statements, *own])

            assert set(after.ranked) == set(before.ranked)
            assert not {each.hash for each in own} & after.hashes - (
                before.hashes | after.void
            )


@given(histories)
def test_no_removed_device_reads_on(history: list[Step]) -> None:
    """Nobody but a reader opens the present epoch, or the roster asks for a new one.

    Who left, and has all that was ever stated, is no exception; and who is to read and
    needs no grant can read.
    """
    world = play(history, is_honest=True)
    roster = world.roster()
    able = set()
    for player in world.players.values():
        if player.keys is not None:
            keys = roster.unlock_epochs(player.identity, player.keys)
            if keys.epoch(roster.present_epoch) is not None:
                able.add(player.identity.device)

    reading = {each for each, member in roster.members.items() if member.may_read}
    assert able <= reading or roster.needs_rotation
    assert reading - roster.ungranted <= able


@given(histories)
def test_one_rotation_and_grants_are_enough(history: list[Step]) -> None:
    """Whatever happened, the senior admin can set keys right with what it may state."""
    world = play(history, is_honest=True)
    world.together()
    roster = world.roster()
    admins = [each for each in roster.ranked if roster.members[each].may_admit]
    holders = set(admins) - roster.ungranted
    able = [name for name in NAMES if device(name).device in holders]
    if not able:
        return
    if roster.needs_rotation:
        world.state(able[0], "rotates", "")
    for name in NAMES:
        if device(name).device in world.roster().ungranted:
            world.state(able[0], "grants", name)

    assert not world.roster().needs_rotation
    assert not world.roster().ungranted


@settings(max_examples=30)
@given(histories, names, st.sampled_from(ADMIN_VERBS), names)
def test_without_authority_nothing_changes(
    history: list[Step], who: str, verb: str, whom: str
) -> None:
    """What is refused leaves the roster as it is, and so does all that builds on it."""
    world = play(history)
    world.together()
    before = world.roster()
    author = before.member(device(who).device)
    if author is not None and author.may_write:
        return
    forced = world.force(who, verb, whom, "relay" if verb == "adds" else "7")
    after = Roster.from_statements(before.anchor, (*before.statements, forced))

    if verb != "enrols" or before.member(device(who).device) is not None:
        assert forced.hash in after.refused
        assert (after.members, after.epochs) == (before.members, before.epochs)
        assert after.fingerprint == before.fingerprint


@given(histories_of(("removes", "retires", "rotates", "grants", "resets", "adds")))
def test_a_new_member_gets_no_key_from_before(history: list[Step]) -> None:
    """Not by a grant, nor by an epoch of a device that had not heard of the member."""
    world = play([], is_honest=True)
    world.state("ada", "rotates", "")
    world.together()
    earlier = {*world.roster().epochs}
    world.is_apart = True
    world.state("ada", "resets", "")
    world.state("ada", "adds", "book")
    for step in history:
        world.player(step.who).hear(world.player(step.hears).heard.values())
        is_twin_added = step.verb == "adds" and step.whom == "twin"
        if step.who != "twin" and (step.verb != "adds" or is_twin_added):
            with suppress(ConflictError):
                world.state(step.who, step.verb, step.whom, step.rest)
    world.together()
    for verb in ("rotates", "grants"):
        with suppress(ConflictError):
            world.state("phone", verb, "book")
    world.together()

    assert earlier.isdisjoint(each.id for each in world.player("book").keys.epochs)
    roster = world.roster()
    for name in {*NAMES} & world.players.keys():
        if (player := world.player(name)).keys is not None:
            held = {each.id for each in player.keys.epochs}
            assert roster.closed_epochs_of(device(name).device) <= held, name
    if (desk := device("desk").device) in roster.ranked:
        assert roster.closed_epochs_of(desk) >= earlier & roster.closed
