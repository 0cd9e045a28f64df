"""Trials: what happens in a space with a hostile device, step by step, from a seed.

Each step has dice of its own. So a trial can be repeated without some of its steps, and
the shortest one that still breaks a law tells what is wrong.
"""

from collections.abc import Collection
from itertools import permutations
from random import Random
from typing import Final, NamedTuple

from crdt.graph.commands import AddNode, RestoreNode
from crdt.index.graph_index import VISIBLE
from tests.support.hostile.acts import HOSTILE_ACTS
from tests.support.hostile.honest_acts import HONEST_ACTS, trash
from tests.support.hostile.laws import BrokenLawError, check_equal, marks, visible
from tests.support.hostile.space import (
    FIRST_MARK,
    MARKS_OF_A_STEP,
    HostileSpace,
    hostile_space,
)
from tests.support.replicas.replicas import Device

MAX_REMOVALS: Final = 5
"""How often a person removes who is still there of the hostile devices."""


class Step(NamedTuple):
    """One thing that happens."""

    number: int
    name: str
    """Of an act, or "exchange", "pairing" or "removal"."""


LAST: Final = Step(1000, "write again")


class Trial(NamedTuple):
    """What happens in one space."""

    seed: int
    size: int
    steps: tuple[Step, ...]

    def __str__(self) -> str:
        told = ", ".join(f"{each.number} {each.name}" for each in self.steps)
        return f"seed {self.seed}, {self.size} devices: {told}"


def trial(seed: int, acts: Collection[str] = HOSTILE_ACTS.keys()) -> Trial:
    """Return the trial of a seed, in which only these hostile acts occur."""
    roll = Random(f"trial {seed}")
    chosen = roll.sample(sorted(acts), min(len(acts), roll.randint(1, 4)))
    names: list[str] = []
    for _ in range(roll.randint(20, 60)):
        kind = roll.random()
        if kind < 0.45:
            names.append("exchange")
        elif kind < 0.8:
            names.append(roll.choice(sorted(HONEST_ACTS)))
        else:
            names.append(roll.choice(chosen or ["exchange"]))
    names.insert(roll.randint(len(names) // 4, len(names)), "removal")
    if roll.random() < 0.3:
        names.insert(roll.randint(len(names) // 4, len(names)), "pairing")
    steps = tuple(Step(number, name) for number, name in enumerate(names))
    return Trial(seed, roll.randint(3, 6), steps)


def run(trial: Trial) -> None:
    """Let a trial happen. Raises `BrokenLawError`."""
    with hostile_space(trial.size) as space:
        for number in range(3):
            begin(space, trial, Step(-1 - number, "create_node"))
            act(space, "create_node", space.devices[0])
        for each in space.devices[1:]:
            space.give(space.devices[0], each)
        for step in trial.steps:
            begin(space, trial, step)
            take(space, step.name)
        end(space, trial)


def begin(space: HostileSpace, trial: Trial, step: Step) -> None:
    """Give a step its dice, marks and time."""
    space.dice.seed(f"{trial.seed} {step.number}")
    space.next_mark = FIRST_MARK + MARKS_OF_A_STEP * (step.number + 3)
    for device in space.devices:
        device.now_ms += space.dice.randint(0, 5000)


def take(space: HostileSpace, name: str) -> None:
    """Take one step."""
    members = space.members
    if not members:
        return
    if name in HOSTILE_ACTS:
        strike(space, name)
    elif name == "removal":
        space.expel(space.dice.choice(members), space.hostile.identity.device)
    elif name == "pairing":
        space.pair(space.dice.choice(members))
    elif name == "exchange":
        giver, taker = space.dice.sample([*members, space.hostile], 2)
        space.give(giver, taker, space.dice.choice((0.5, 1.0, 1.0)))
    else:
        act(space, name, space.dice.choice([*members, space.hostile]))


def strike(space: HostileSpace, name: str) -> None:
    """Let the hostile device act, mostly on fresh news and with effect at once."""
    source, victim = space.dice.choice(space.members), space.dice.choice(space.members)
    if space.dice.random() < 0.7:
        space.give(source, space.hostile)
    HOSTILE_ACTS[name](space)
    if space.dice.random() < 0.7:
        space.give(space.hostile, victim)


def act(space: HostileSpace, name: str, device: Device) -> None:
    """Let a device do something honest with a node."""
    key = space.dice.choice(visible(device) or [""])
    if key or name == "create_node":
        HONEST_ACTS[name](space, device, key)


def end(space: HostileSpace, trial: Trial) -> None:
    """Remove who is hostile, let all others come to rest, and check the laws."""
    if space.dice.random() < 0.5:
        remove_deceived(space)
    remove_all(space)
    if not any(each.identity.device in space.trusted for each in space.members):
        return  # the hostile device removed or deceived everybody
    members = space.members
    for removed in [each for each in space.honest if each not in members]:
        space.join_anew(removed, members[0])
    space.settle()
    check_equal(space.members)
    check_marks(space)
    restore(space)
    begin(space, trial, LAST)
    write_again(space)
    space.settle()
    check_equal(space.members)
    check_marks(space)


def remove_deceived(space: HostileSpace) -> None:
    """Let a person remove who was deceived before the others have got its changes."""
    sound = [each for each in space.members if each.number not in space.deceived]
    for remover in sound[:1]:
        for device in space.honest:
            known = remover.replica.roster.member(device.identity.device)
            if device.number in space.deceived and known is not None:
                space.expel(remover, device.identity.device)


def remove_all(space: HostileSpace) -> None:
    """Let persons remove all hostile devices that they see, the oldest device first.

    Those that the hostile one deceived are removed, too, and join anew.
    """
    trusted = space.trusted
    for _ in range(MAX_REMOVALS):
        space.settle()
        give_up_shut_out(space)
        sound = [each for each in space.members if each.identity.device in trusted]
        found = [
            (each, device)
            for each in sound[:1]
            for device in each.replica.roster.ranked
            if device not in trusted
        ]
        if not found:
            return
        for remover, device in found:
            space.expel(remover, device)
    raise BrokenLawError("a hostile device cannot be removed", MAX_REMOVALS)


def give_up_shut_out(space: HostileSpace) -> None:
    """Follow the advice for a device that another one ignores: it will join anew.

    That happens where the hostile device's removal of it was heard first. Both devices
    must say that they disagree, unless a person has removed the one on the other.
    """

    def says_so(device: Device) -> bool:
        void = device.replica.roster.removers(device.identity.device, are_void=True)
        return bool(void) or device.number in space.warned

    honest = {each.identity.device for each in space.honest}
    for owner, other in permutations(space.members, 2):
        removers = other.replica.roster.removers(owner.identity.device)
        if removers and {owner.number, other.number}.isdisjoint(space.given_up):
            if not (says_so(owner) and (says_so(other) or honest & {*removers})):
                numbers = owner.number, other.number
                raise BrokenLawError("rosters differ silently", numbers)
            space.given_up.add(owner.number)


def check_marks(space: HostileSpace) -> None:
    """Whatever honest members wrote is there."""
    members = space.members
    shown = marks(members[0])
    lost = [
        f"{ord(mark):x} of device {claim.device.number}"
        for mark, claim in space.written.items()
        if claim.device in members
        and not {mark, claim.node} & space.excused
        and mark not in shown
    ]
    if lost:
        raise BrokenLawError("honest changes are lost", lost)


def restore(space: HostileSpace) -> None:
    """Let a person bring back everything that is in the trash, or gone."""
    device = space.members[0]
    space.write(device, *map(RestoreNode, trash(device)))
    index = device.replica.index
    hidden = [
        mark
        for mark in space.written
        if (number := index.keys.number(mark)) and index.states[number] != VISIBLE
    ]
    space.take_away(device, *(AddNode(mark, "made again") for mark in hidden))
    space.excused |= {m for m, claim in space.written.items() if claim.node in hidden}
    space.excused -= set(hidden)
    space.settle()


def write_again(space: HostileSpace) -> None:
    """Let each device change nodes of its own, in every way."""
    members = space.members
    for at, device in enumerate(members):
        for key in visible(device)[at :: len(members)]:
            for name in ("put_metadata", "link_nodes", "put_body", "type_text"):
                HONEST_ACTS[name](space, device, key)


def shortest(trial: Trial, law: str) -> Trial:
    """Return the trial without the steps that are not needed to break this law."""
    size = len(trial.steps)
    while size:
        first = 0
        while first < len(trial.steps):
            steps = (*trial.steps[:first], *trial.steps[first + size :])
            shorter = trial._replace(steps=steps)
            if broken_law(shorter) == law:
                trial = shorter
            else:
                first += size
        size //= 2
    return trial


def broken_law(trial: Trial) -> str | None:
    """Return which law breaks in a trial, None if all hold."""
    try:
        run(trial)
    except BrokenLawError as error:
        return error.law
    return None
