"""Records of moves lead from a note to its successors, and appear in no list."""

from crdt.graph.commands import PutNode, RestoreNode, TrashMoved
from crdt.graph.moves import PERSONAL, Move, MoveGraph, NoteRef, recording
from crdt.graph.origin import has_left
from crdt.read_model.moved_notes import read_moves
from crdt.read_model.past.trash import trashed_nodes
from tests.support.replicas.exchanging import running


def note(space, key, *incarnations):
    return NoteRef(space, key, incarnations or ("first",))


def test_moves_are_followed_to_their_end():
    """A key that is used again is another note, so a move back forms no cycle."""
    shared, private = note("family", "tea"), note(PERSONAL, "tea")
    back = note("family", "tea", "second")
    graph = MoveGraph([Move(1, shared, private), Move(2, private, back)])

    assert graph.successors(shared) == graph.successors(back) == [back]
    assert graph.diverged == []


def test_concurrent_moves_diverge_unless_they_meet():
    """Two devices that make a note under one key give it two incarnations."""
    start, other = note(PERSONAL, "tea"), note("family", "care/tea")
    same = [Move(n, start, note("family", "tea", f"device {n}")) for n in (1, 2)]
    apart = MoveGraph([*same, last := Move(3, start, other)])

    assert MoveGraph(same).diverged == []
    assert apart.diverged == [last]
    assert [each.key for each in apart.successors(start)] == ["care/tea", "tea"]


def test_a_cycle_of_records_has_no_successor():
    """Another device may have written anything."""
    one, other = note(PERSONAL, "a"), note("family", "b")

    assert MoveGraph([Move(1, one, other), Move(2, other, one)]).successors(one) == []


def test_records_are_stored_unlisted():
    """Any number of them fits, also with the longest keys, and repeats do no harm."""
    moves = [
        Move(n, note(PERSONAL, f"{n:ü>120}"), note("family", f"{n:x>255}"))
        for n in range(120)
    ]
    with running(1) as (here,):
        replica = here.replica
        for _ in range(2):
            replica.apply(recording(moves), 1_000)

        assert sorted(replica.read_store(read_moves)) == moves
        assert replica.read_store(trashed_nodes) == []
        assert replica.totals.nodes == 0


def test_a_restored_note_is_one_of_its_own():
    """Its edits must not follow the record of its move any more."""
    with running(1) as (here,):
        replica = here.replica
        replica.apply([PutNode("tea", "Tea"), TrashMoved("tea", "family")], 1_000)
        moved = NoteRef.of(PERSONAL, replica.read_node("tea"))

        replica.apply([RestoreNode("tea")], 2_000)

        assert not has_left(restored := replica.read_node("tea"))
        assert not moved.is_same(NoteRef.of(PERSONAL, restored))
