"""A device that deletes much at once: the others ask before they follow."""

from collections.abc import Callable, Sequence
from itertools import chain, permutations
from random import Random

import apsw
import pytest

from crdt.envelopes.validation import EnvelopeFault
from crdt.errors import DiskFullError
from crdt.graph.commands import (
    DeleteEdge,
    DeleteNode,
    Executable,
    MergeNode,
    PutBody,
    PutEdge,
    PutNode,
    RenameNode,
    RestoreNode,
    SetAside,
    TrashMoved,
    Undo,
)
from crdt.ids import edge_id
from crdt.read_model.graph_reader import GraphReader
from crdt.read_model.past.node_past import DAY_MS
from crdt.replica.staging.mass_deletions import AT_LEAST, WITHIN_MS
from crdt.roster.roster import Role
from tests.support.replicas.exchanging import check_equal, give, running, settle
from tests.support.replicas.members import members
from tests.support.replicas.replicas import Device, content, next_undo, scratch_folder

NODES = 4 * AT_LEAST
MAX_PAGES = 2**31 - 2


def delete(device: Device, first: int, count: int) -> None:
    for number in range(first, first + count):
        device.now_ms += 10
        device.replica.apply([DeleteNode(f"n{number}")], device.now_ms)
        device.replica.seal()


@pytest.mark.parametrize("is_kept", [False, True])
def test_a_mass_deletion_waits_for_an_answer(*, is_kept: bool) -> None:
    """More than a quarter within a minute stays elsewhere until somebody says so."""
    with running(2) as (here, there):
        nodes = [PutNode(f"n{number}", "a") for number in range(NODES)]
        here.replica.apply(nodes, here.now_ms)
        settle((here, there))
        delete(there, 0, NODES // 2)

        refused = give(there, here)

        assert EnvelopeFault.HELD in {each.cause for each in refused}
        assert content(here).counts[0] >= NODES - NODES // 4
        (held,) = here.replica.state.held_deletions.values()
        assert held.all_nodes == NODES

        device = there.identity.device
        here.replica.answer_deletion(device, here.now_ms, is_kept=is_kept)
        assert not here.replica.state.held_deletions
        settle((here, there))
        check_equal((here, there))
        left = NODES if is_kept else NODES - NODES // 2
        assert content(here).counts == (left, 0)


@pytest.mark.parametrize("is_kept", [False, True])
def test_question_and_answer_outlive_a_kill(*, is_kept: bool) -> None:
    """Who restarts is asked the same, and what was answered holds for what comes."""
    with scratch_folder() as folder:
        here, there = (Device(folder / str(number), number) for number in range(2))
        with there.running():
            with here.running(clean=False):
                nodes = [PutNode(f"n{number}", "a") for number in range(NODES)]
                here.replica.apply(nodes, here.now_ms)
                settle((here, there))
                delete(there, 0, NODES // 2)
                give(there, here)
                held = here.replica.state.held_deletions
                assert held

            with here.running(clean=False):
                assert here.replica.state.held_deletions == held
                device = there.identity.device
                here.replica.answer_deletion(device, here.now_ms, is_kept=is_kept)

            with here.running():
                assert not here.replica.state.held_deletions
                settle((here, there))
                check_equal((here, there))
                left = NODES if is_kept else NODES - NODES // 2
                assert content(here).counts == (left, 0)


def test_nodes_are_kept_though_the_clock_of_who_deleted_them_is_slow() -> None:
    """After a restart it is still known who deleted what was not held."""
    with scratch_folder() as folder:
        here, there = (Device(folder / str(number), number) for number in range(2))
        here.now_ms += WITHIN_MS
        with there.running():
            with here.running():
                nodes = [PutNode(f"n{number}", "a") for number in range(NODES)]
                here.replica.apply(nodes, here.now_ms)
                settle((here, there))
                delete(there, 0, NODES // 2)
                give(there, here)
                assert content(here).counts[0] < NODES

            with here.running():
                device = there.identity.device
                here.replica.answer_deletion(device, here.now_ms, is_kept=True)
                settle((here, there))
                assert content(here).counts == (NODES, 0)


@pytest.mark.parametrize("is_kept", [False, True])
@pytest.mark.parametrize("order", [*permutations(("hold", "hear", "answer"))])
def test_what_two_devices_deleted_comes_back_whole(
    order: Sequence[str], *, is_kept: bool
) -> None:
    """One deletion is held, the other is not: the node is in the trash all the same."""
    both = "n0", f"n{NODES // 2 - 1}"
    with running(3) as devices:
        here, there, third = devices
        nodes = [PutNode(f"n{number}", "a") for number in range(NODES)]
        here.replica.apply(nodes, here.now_ms)
        for key in both:
            mill = PutNode(key, "The mill", metadata={"built": 1870})
            more = PutBody(key, "It stands."), PutEdge(key, "n70"), PutEdge("n71", key)
            here.replica.apply([mill, *more], here.now_ms)
        settle(devices)
        before = content(here)
        delete(there, 0, NODES // 2)
        third.replica.apply(map(DeleteNode, both), third.now_ms + 5)
        author = there.identity.device
        for event in order:
            if event == "answer":
                here.replica.answer_deletion(author, here.now_ms, is_kept=is_kept)
            else:
                give(there if event == "hold" else third, here)
        third.replica.answer_deletion(author, third.now_ms, is_kept=False)
        settle(devices)
        check_equal(devices)

        for device in devices:
            assert set(both) <= {*listed(device, in_trash=True), *listed(device)}
        trash = listed(third, in_trash=True)
        third.replica.apply(map(RestoreNode, trash), third.now_ms + 10)
        settle(devices)
        for device in devices:
            after = content(device)
            assert after.counts == before.counts
            assert after.edges == before.edges
            for key in both:
                assert after.nodes[key][1] == "It stands."
                assert b'"label":"The mill"' in after.nodes[key][0]
                assert b'"metadata":{"built":1870}' in after.nodes[key][0]


def listed(device: Device, *, in_trash: bool = False) -> list[str]:
    """Return the keys of all nodes that a device shows, or of those in the trash."""
    with GraphReader(device.database, device.replica.index) as reader:
        return [node.key for node in reader.nodes(limit=4 * NODES, in_trash=in_trash)]


def test_a_kill_between_deletion_and_restoration_loses_nothing() -> None:
    """What the person wants to keep is restored at the next start."""
    with scratch_folder() as folder:
        here, there = (Device(folder / str(number), number) for number in range(2))
        with there.running():
            with here.running(clean=False):
                here.replica.apply([PutNode("n0", "a")], here.now_ms)
                settle((here, there))
                device = there.identity.device
                here.replica.answer_deletion(device, here.now_ms, is_kept=True)
                delete(there, 0, 1)
                here.database.writer.execute(
                    "CREATE TEMP TRIGGER stop BEFORE UPDATE ON node WHEN OLD.state = 2"
                    " BEGIN SELECT RAISE(ABORT, 'stop'); END"
                )
                with pytest.raises(apsw.Error):
                    give(there, here)
                assert content(here).counts == (0, 0)

            with here.running():
                assert content(here).counts == (1, 0)


def test_a_question_ends_when_others_have_accepted() -> None:
    """What everybody else follows is followed, and nobody is asked any more."""
    with running(3) as (here, there, third):
        nodes = [PutNode(f"n{number}", "a") for number in range(NODES)]
        here.replica.apply(nodes, here.now_ms)
        settle((here, there, third))
        delete(there, 0, NODES // 2)
        give(there, here)
        assert here.replica.state.held_deletions

        device = there.identity.device
        third.replica.answer_deletion(device, third.now_ms, is_kept=False)
        give(there, third)
        third.replica.apply([PutNode("new", "new")], third.now_ms)
        give(third, here)
        settle((here, there, third))
        assert not here.replica.state.held_deletions
        assert content(here).counts == (NODES // 2 + 1, 0)


def test_what_is_deleted_bit_by_bit_is_deleted() -> None:
    """Deletions of weeks that come at once are followed without a question."""
    with running(2) as (here, there):
        nodes = [PutNode(f"n{number}", "a") for number in range(NODES)]
        here.replica.apply(nodes, here.now_ms)
        settle((here, there))
        for first in range(0, NODES, AT_LEAST // 2):
            there.now_ms += 2 * WITHIN_MS
            delete(there, first, AT_LEAST // 2)
        settle((here, there))
        assert content(here).counts == (0, 0)


def test_nodes_are_kept_although_the_disk_was_full() -> None:
    """What could not be restored at once is restored as soon as there is room."""
    with running(2) as (here, there):
        labels = [Random(number).randbytes(1000).hex() for number in range(NODES)]
        nodes = [PutNode(f"n{number}", label) for number, label in enumerate(labels)]
        here.replica.apply(nodes, here.now_ms)
        settle((here, there))
        delete(there, 0, NODES // 2)
        give(there, here)
        assert content(here).counts[0] < NODES

        device, connection = there.identity.device, here.database.writer
        connection.pragma("max_page_count", 1)  # no more than there are
        with pytest.raises(DiskFullError):
            here.replica.answer_deletion(device, here.now_ms, is_kept=True)
        connection.pragma("max_page_count", MAX_PAGES)

        settle((here, there))
        assert content(here).counts == (NODES, 0)


def test_nodes_are_kept_whose_deletion_had_to_wait() -> None:
    """It does not matter whether an envelope came before those on which it builds."""
    with running(3) as (here, there, third):
        here.replica.apply([PutNode("n0", "a")], here.now_ms)
        settle((here, there, third))
        here.replica.answer_deletion(there.identity.device, here.now_ms, is_kept=True)
        third.replica.apply([PutNode("b", "b")], third.now_ms)
        give(third, there)
        delete(there, 0, 1)

        early = [each.encoded for each in there.envelopes()]
        assert here.replica.receive_envelopes(early, here.now_ms) == []
        assert content(here).counts == (1, 0)
        give(third, here)
        assert content(here).counts == (2, 0)


def test_an_undo_takes_back_one_answer() -> None:
    """What was kept at another time stays."""
    with running(2) as (here, there):
        here.replica.apply([PutNode("n0", "a"), PutNode("n1", "a")], here.now_ms)
        settle((here, there))
        for number in range(2):
            here.now_ms += 10
            device = there.identity.device
            here.replica.answer_deletion(device, here.now_ms, is_kept=True)
            delete(there, number, 1)
            give(there, here)
            assert content(here).counts == (2, 0)

        plan = next_undo(here)
        assert plan is not None
        here.replica.apply([Undo(step=plan.step)], here.now_ms)
        assert content(here).counts == (1, 0)


def test_what_was_deleted_long_before_stays_deleted() -> None:
    """The answer is about what the person was asked, not about all that is known."""
    with running(2) as (here, there):
        nodes = [PutNode(f"n{number}", "a") for number in range(NODES)]
        here.replica.apply(nodes, here.now_ms)
        settle((here, there))
        delete(there, 0, 2)
        settle((here, there))
        here.now_ms += DAY_MS
        there.now_ms += DAY_MS
        rest = [DeleteNode(f"n{number}") for number in range(2, NODES)]
        there.replica.apply(rest, there.now_ms)
        give(there, here)

        device = there.identity.device
        here.replica.answer_deletion(device, here.now_ms, is_kept=True)
        settle((here, there))
        check_equal((here, there))
        assert content(here).counts == (NODES - 2, 0)


def placeholders(count: int) -> list[PutNode]:
    return [
        PutNode(f"p{number}", f"p{number}", "placeholder") for number in range(count)
    ]


def thoughts(*, with_texts: bool) -> list[PutNode | PutBody]:
    found: list[PutNode | PutBody] = []
    for number in range(NODES):
        found.append(PutNode(f"n{number}", f"Thought {number}"))
        if with_texts:
            found.append(PutBody(f"n{number}", f"Note w{number}\nx{number}\n"))
    return found


@pytest.mark.parametrize("with_texts", [False, True])
def test_what_no_person_deleted_raises_no_question(*, with_texts: bool) -> None:
    """Placeholders that go and keys that change are in nobody's trash."""
    with running(2) as (here, there):
        nodes = [*thoughts(with_texts=with_texts), *placeholders(NODES)]
        there.replica.apply(nodes, there.now_ms)
        settle((here, there))
        for number in range(NODES):
            steps = (
                SetAside(f"p{number}"),
                RenameNode(f"n{number}", f"m{number}"),
                RenameNode(f"m{number}", f"k{number}"),
            )
            there.replica.apply(steps, there.now_ms)
        there.replica.apply([DeleteNode("k0")], there.now_ms)

        assert not give(there, here)
        check_equal((here, there))
        assert listed(there, in_trash=True) == ["k0"]
        assert {*listed(here, in_trash=True)} <= {"k0", "n0", "m0"}


def test_an_answer_brings_back_no_placeholder() -> None:
    """Only what was deleted is counted and kept."""
    with running(2) as (here, there):
        nodes = [*thoughts(with_texts=False), *placeholders(AT_LEAST)]
        there.replica.apply(nodes, there.now_ms)
        settle((here, there))
        there.replica.apply(map(SetAside, (e.key for e in nodes[NODES:])), there.now_ms)
        delete(there, 0, NODES // 2)
        give(there, here)
        (held,) = here.replica.state.held_deletions.values()
        assert held.all_nodes == NODES

        here.replica.answer_deletion(there.identity.device, here.now_ms, is_kept=True)
        settle((here, there))
        assert content(here).counts == (NODES, 0)


def marked(key: str) -> list[list[Executable]]:
    return [[SetAside(key)]]


def disguised(key: str) -> list[list[Executable]]:
    return [[PutBody(key, ""), PutNode(key, key, "placeholder")], [SetAside(key)]]


def emptied_and_renamed(key: str) -> list[list[Executable]]:
    return [[PutBody(key, ""), PutNode(key, "a"), RenameNode(key, f"new {key}")]]


def renamed_and_deleted(key: str) -> list[list[Executable]]:
    return [[RenameNode(key, f"new {key}"), DeleteNode(f"new {key}")]]


@pytest.mark.parametrize("with_texts", [False, True])
@pytest.mark.parametrize(
    "trick", [marked, disguised, emptied_and_renamed, renamed_and_deleted]
)
def test_a_false_mark_hides_no_deletion(
    trick: Callable[[str], list[list[Executable]]], *, with_texts: bool
) -> None:
    """What the receiver held decides: it asks, and its trash lists the thoughts."""
    with running(2) as (here, there):
        here.replica.apply(thoughts(with_texts=with_texts), here.now_ms)
        settle((here, there))
        keys = [f"n{number}" for number in range(NODES)]
        for steps in zip(*map(trick, keys), strict=True):
            there.replica.apply(chain(*steps), there.now_ms)
            give(there, here)
        assert here.replica.state.held_deletions

        here.replica.answer_deletion(there.identity.device, here.now_ms, is_kept=False)
        give(there, here)
        assert {*keys} <= {*listed(here, in_trash=True)}


def test_merging_many_nodes_into_one_raises_the_question() -> None:
    """Else one more deletion would remove them all."""
    with running(2) as (here, there):
        here.replica.apply(thoughts(with_texts=True), here.now_ms)
        settle((here, there))
        merges = [MergeNode(f"n{number}", "n0") for number in range(1, NODES)]
        there.replica.apply(merges, there.now_ms)
        assert len(listed(there, in_trash=True)) == len(merges)
        give(there, here)
        assert here.replica.state.held_deletions


def test_an_undo_deals_with_links_and_their_placeholders_follow() -> None:
    """That a placeholder was set aside is no step, and an undo deletes none."""
    with running(1) as (here,):

        def undo() -> None:
            plan = next_undo(here)
            assert plan is not None
            here.replica.apply([Undo(step=plan.step)], here.now_ms)

        here.replica.apply([PutNode("n0", "a")], here.now_ms)
        link = [*placeholders(1), PutEdge("n0", "p0")]
        here.replica.apply(link, here.now_ms, b"link")
        (edge,) = content(here).edges
        here.replica.apply([DeleteEdge(edge_id(*edge)), SetAside("p0")], here.now_ms)

        undo()
        assert content(here).counts == (2, 1)
        undo()
        assert content(here).counts == (1, 0)
        assert listed(here, in_trash=True) == []


@pytest.mark.parametrize("is_own", [False, True])
def test_moves_out_of_a_shared_space_are_held_only_for_other_members(is_own) -> None:
    """Nor do the moves of an own device count beside its next deletion."""
    names = "Bob, laptop", "Bob, desk" if is_own else "Eve, desk"
    with members(Role.WRITER, Role.WRITER, names=names) as (_, here, there):
        nodes = [PutNode(f"n{number}", "a") for number in range(NODES)]
        here.replica.apply(nodes, here.now_ms)
        settle((here, there))
        moves = [TrashMoved(f"n{number}", "") for number in range(1, NODES)]
        there.replica.apply(moves, there.now_ms)
        there.replica.seal()
        delete(there, 0, 1)

        give(there, here)

        assert bool(here.replica.state.held_deletions) != is_own


@pytest.mark.parametrize("deleted", [0, 1])
def test_a_question_speaks_of_moves_only_if_nothing_was_deleted(deleted) -> None:
    """One real deletion among them makes it a mass deletion."""
    with members(Role.WRITER, Role.WRITER) as (_, here, there):
        nodes = [PutNode(f"n{number}", "a") for number in range(NODES)]
        here.replica.apply(nodes, here.now_ms)
        settle((here, there))
        delete(there, 0, deleted)
        moves = [TrashMoved(f"n{number}", "") for number in range(1, NODES)]
        there.replica.apply(moves, there.now_ms)
        there.replica.seal()

        give(there, here)

        (held,) = here.replica.state.held_deletions.values()
        assert held.are_moved == (not deleted)
