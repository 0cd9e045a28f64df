"""A new member gets no trashed note, and the others' trash stays as it was."""

import random
from contextlib import contextmanager

import pytest

from crdt.graph.commands import (
    DeleteNode,
    PatchNode,
    PutBody,
    PutEdge,
    PutNode,
    RestoreNode,
)
from crdt.read_model.past.node_past import TRASH_MS
from crdt.read_model.past.trash import set_emptying
from crdt.roster.roster import Role
from crdt.store.erasures import ErasureKind
from tests.support.replicas.exchanging import check_rebuilt, checkpoint_of, give
from tests.support.replicas.members import members
from tests.support.replicas.remains import in_device
from tests.unit.crdt.replica.test_erasing import (
    LATER,
    LINES,
    TEXT,
    VALUE,
    do,
    erase,
    reader,
    scrub,
    shown,
    trash,
)

SECRETS = LATER, VALUE, TEXT
NOTE = LATER, {"pin": VALUE}, LINES


def sync(*devices):
    for _ in range(3):
        for giver in devices:
            for taker in devices:
                assert giver is taker or give(giver, taker) == []
    assert len({each.replica.digest for each in devices}) == 1


def give_checkpoint(giver, taker):
    parts = checkpoint_of(giver)
    assert taker.replica.install_checkpoint_parts(parts, taker.now_ms).is_finished


def withhold(device):
    while device.replica.erasures.withhold_trash(device.now_ms):
        pass
    device.replica.seal()


def in_trash(device, key):
    with reader(device) as graph:
        node, text = graph.trashed(key)
    return node.label, node.metadata, text


@contextmanager
def family():
    """Yield an admin and a writer who have the note `a`, and one who has nothing."""
    with members(Role.WRITER, Role.WRITER) as (ada, bob, new):
        do(ada, PutNode("a", LATER, metadata={"pin": VALUE}), PutBody("a", LINES))
        do(ada, PutNode("b", "Berries"), PutEdge("a", "b"))
        sync(ada, bob)
        for each in (ada, bob, new):
            each.now_ms += 120_000
        yield ada, bob, new


@pytest.mark.parametrize("how", ["in step", "behind", "checkpoint"])
def test_only_those_who_had_a_trashed_note_keep_it(how):
    """Also one who learns of the deletion only now. A restore gives it to all."""
    with family() as (ada, bob, new):
        do(ada, DeleteNode("a"))
        if how == "in step":
            sync(ada, bob)

        withhold(ada)

        (give_checkpoint if how == "checkpoint" else give)(ada, bob)
        give_checkpoint(bob, new)
        assert in_device(new, *SECRETS) == set()
        assert trash(new) == {}
        for each in (ada, bob):
            assert trash(each) == {"a": LATER}
            assert in_trash(each, "a") == NOTE
            assert each.replica.erasures.pending(each.now_ms) == []
            check_rebuilt(each)
        do(bob, RestoreNode("a"))
        give(bob, ada)
        give(bob, new)
        for each in (ada, bob, new):
            assert shown(each, "a") == NOTE
            assert each.replica.digest == bob.replica.digest
            assert each.replica.totals.edges == 1
            check_rebuilt(each)


@pytest.mark.parametrize("route", [give, give_checkpoint])
@pytest.mark.parametrize(
    ("edit", "expected"),
    [
        (PutBody("a", f"{LINES}six\n"), (*NOTE[:2], f"{LINES}six\n")),
        (PatchNode("a", "Apples"), ("Apples", *NOTE[1:])),
    ],
)
def test_an_edit_still_wins_over_a_deletion(edit, expected, route):
    """The note returns whole, and no device shows a part of it meanwhile."""
    with family() as (ada, bob, _):
        do(bob, edit)
        do(ada, DeleteNode("a"))
        withhold(ada)
        give(bob, ada)
        assert trash(ada).keys() == {"a"}

        route(ada, bob)

        sync(ada, bob)
        assert shown(ada, "a") == shown(bob, "a") == expected


def test_a_new_note_under_the_same_key_brings_nothing_back():
    """Its text is written in place of the withheld one."""
    with family() as (ada, _, new):
        do(ada, DeleteNode("a"))
        withhold(ada)
        give_checkpoint(ada, new)

        do(ada, PutNode("a", "Apples"), PutBody("a", "fresh\n"))

        give(ada, new)
        assert shown(new, "a") == ("Apples", {}, "fresh\n")
        assert in_device(new, *SECRETS) == set()


@pytest.mark.parametrize("is_asked", [True, False], ids=["erased", "expired"])
def test_the_copies_go_with_the_note(is_asked):
    """An erasure and the end of the 30 days reach them."""
    with family() as (ada, bob, new):
        ada.replica.write_store(lambda store: set_emptying(store, 0, is_on=True))
        do(ada, DeleteNode("a"))
        withhold(ada)
        sync(ada, bob)
        ada.replica.note_acknowledged(
            new.identity.device, ada.replica.vector, ada.now_ms
        )

        if is_asked:
            erase(ada, "a")
        else:
            ada.now_ms += 2 * TRASH_MS
            ada.replica.prune(ada.now_ms)
            assert ada.replica.erasures.empty_trash(ada.now_ms - TRASH_MS, ada.now_ms)

        give(ada, bob)
        for each in (ada, bob):
            scrub(each, days=60)
            assert trash(each) == {}
            assert not {"setting", "node", "body"} & in_device(each, *SECRETS)


def test_no_copy_is_made_of_a_version_that_was_erased():
    """A device that is behind learns of the erasure and the withholding at once."""
    with family() as (ada, bob, _):
        do(ada, PutBody("a", "one\n"))
        erase(ada, "a", kind=ErasureKind.VERSIONS)
        do(ada, DeleteNode("a"))
        withhold(ada)

        give_checkpoint(ada, bob)

        scrub(bob, days=60)
        assert in_device(bob, TEXT) == set()


@pytest.mark.parametrize("seed", range(30))
def test_devices_converge_whenever_the_trash_is_withheld(seed):
    """Rows and digests agree after edits, deletions and restores in any order."""
    dice = random.Random(seed)
    with family() as devices:
        sync(*devices)
        for number in range(25):
            one, other = dice.sample(devices, 2)
            one.now_ms += 120_000
            text = "".join(dice.sample(LINES.splitlines(keepends=True), 4))
            commands = DeleteNode("a"), RestoreNode("a"), PatchNode("a", f"A{number}")
            match dice.randrange(6):
                case 0:
                    withhold(one)
                case 1:
                    give_checkpoint(one, other)
                case 2:
                    give(one, other)
                case _:
                    command = dice.choice((*commands, commands[0], PutBody("a", text)))
                    one.replica.apply([command], one.now_ms)
        for giver in (*devices, *devices):
            for taker in devices:
                if giver is not taker:
                    give_checkpoint(giver, taker)

        assert len({each.replica.digest for each in devices}) == 1
        for each in devices:
            check_rebuilt(each)
