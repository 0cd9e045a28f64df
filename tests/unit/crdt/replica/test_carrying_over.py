"""A device that joins anew keeps what was written on it."""

import re
import shutil
from collections.abc import Iterator
from dataclasses import replace

import pytest

from crdt.envelope_log import early_envelopes
from crdt.envelopes.checkpoint_part import CheckpointEditors, Content
from crdt.graph.commands import (
    DeleteNode,
    EditBody,
    PatchNode,
    Pulse,
    PutBody,
    PutEdge,
    PutNode,
)
from crdt.ids import MAX_BODY_BYTES
from crdt.read_model.rows import read_node
from crdt.store.bodies import load_body
from tests.support.hostile.honest_acts import read_body, read_versions, visible_edges
from tests.support.hostile.laws import check_equal, visible
from tests.support.hostile.space import TWIN, HostileSpace, hostile_space
from tests.support.replicas.replicas import Device, content
from tests.support.replicas.yjs_clients import YjsClient


@pytest.fixture
def space() -> Iterator[HostileSpace]:
    """Run three devices that have the nodes `shared`, `old` and `edited`."""
    with hostile_space(4) as running:
        first = running.honest[0]
        running.write(
            first,
            PutNode("shared", "Shared", metadata={"kept": 1}),
            PutBody("shared", "one two three\n"),
            PutNode("old", "Old"),
            PutNode("edited", "Edited"),
        )
        running.settle()
        yield running


def metadata(device: Device, key: str) -> dict[str, object]:
    """Return the metadata of a node."""
    number = device.replica.index.keys.number(key)
    node = device.replica.read_store(lambda store: read_node(store, number))
    assert node is not None
    return dict(node.metadata)


def typed(device: Device, key: str, client: int, place: int, text: str) -> EditBody:
    """Return what a browser types into a text."""
    editor, number = YjsClient(client), device.replica.index.keys.number(key)
    editor.hear(device.replica.read_store(lambda c: load_body(c, number, 1)).snapshot())
    return EditBody(key=key, updates=(editor.insert(place, text),))


def write_alone(space: HostileSpace, device: Device) -> None:
    """Write in every way on a device of which the others hear nothing."""
    space.write(
        device,
        PutNode("new", "New"),
        PutBody("new", "a text"),
        PutEdge("shared", "new", type="to"),
        PatchNode("shared", label="Renamed", metadata={"added": 2}),
        PutBody("shared", "two and a half three\n"),
        DeleteNode("old"),
        DeleteNode("edited"),
        Pulse("new", 40),
    )
    space.write(device, typed(device, "shared", 77, 0, "typed "))


def test_all_that_nobody_else_had_is_there_again(space: HostileSpace) -> None:
    """Nodes, edges, fields, texts and deletions; what others wrote since stays."""
    first, second, removed = space.honest
    write_alone(space, removed)
    space.write(first, PatchNode("edited", label="Still needed"))
    space.write(second, PutBody("shared", "one two three\nfour\n"))
    space.expel(first, removed.identity.device)
    space.settle()

    space.join_anew(removed, first)
    space.settle()

    check_equal(space.members)
    assert set(visible(first)) == {"shared", "edited", "new"}
    assert visible_edges(first) == [("shared", "to", "new")]
    assert metadata(first, "shared") == {"kept": 1, "added": 2}
    energy = content(removed).energy
    given = {place: energy[place] for place in energy if place[0] == "new"}
    assert given
    assert given.items() <= content(first).energy.items()
    assert read_body(first, "new") == "a text"
    assert read_body(first, "shared") == "typed two and a half three\nfour\n"


def test_no_value_appears_that_nobody_wrote(space: HostileSpace) -> None:
    """The letters that the former device deleted are not taken from the other text."""
    first, _, removed = space.honest
    space.write(first, PutBody("shared", "Give 2.0 ml 💊.\n"))
    space.settle()
    space.write(removed, PutBody("shared", "Give 2.5 ml.\n"))
    space.write(first, PutBody("shared", "Give 3.0 ml 💊.\nShake it.\n"))
    space.expel(first, removed.identity.device)
    space.settle()

    space.join_anew(removed, first)
    space.settle()

    lines = sorted(read_body(first, "shared").splitlines())
    assert lines == ["Give 2.5 ml.", "Give 3.0 ml 💊.", "Shake it."]


@pytest.mark.parametrize(
    ("synced", "alone", "elsewhere", "expected"),
    [
        ("2", "1", "2", "1"),
        ("12", "1", "2", "1"),
        ("2", "341", "2", "1"),
        ("2", "1", "3", "13"),
        ("32", "1", "3", "13"),
        ("12", "1", "3", "13"),
    ],
)
def test_a_version_of_the_same_length_is_not_taken_for_the_base(
    space, synced, alone, elsewhere, expected
):
    """Each digit is the dose of one version. A later edit adds a line."""
    first, _, removed = space.honest
    for dose in synced:
        space.write(first, PutBody("shared", f"Give {dose} ml.\n\nEnd\n"))
        space.settle()
    texts = [f"Give {dose} ml.\n\nEnd\n" for dose in alone]
    for text in (*texts, f"{texts[-1]}More\n"):
        space.write(removed, PutBody("shared", text))
    space.write(first, PutBody("shared", f"Give {elsewhere} ml.\n\nEnd\n"))
    space.expel(first, removed.identity.device)
    space.settle()

    space.join_anew(removed, first)
    space.settle()

    lines = sorted(filter(None, read_body(first, "shared").splitlines()))
    assert lines == ["End", *(f"Give {dose} ml." for dose in expected), "More"]


def test_what_only_this_device_had_of_a_lost_one_is_there(space: HostileSpace) -> None:
    """Nobody else can bring it any more."""
    first, lost, removed = space.honest
    space.write(lost, PutNode("last", "Its last thought"), PutBody("last", "a text"))
    space.give(lost, removed)
    space.honest.remove(lost)
    space.stop(lost)
    space.expel(first, removed.identity.device)
    space.settle()
    assert "last" not in visible(first)

    space.join_anew(removed, first)
    space.settle()

    assert read_body(first, "last") == "a text"


def test_what_lost_devices_wrote_together_is_there(
    space: HostileSpace, monkeypatch: pytest.MonkeyPatch
) -> None:
    """However much builds on what another one wrote: hardly any envelope can wait."""
    first, one, removed = space.honest
    other = space.pair(first)
    space.settle()
    space.write(other, PutNode("begun", "Begun"))
    space.give(other, one)
    for number in range(3):
        space.write(one, PutNode(f"{number}", "Built on it"))
        space.give(one, removed)
    for lost in (one, other):
        space.honest.remove(lost)
        space.stop(lost)
    space.expel(first, removed.identity.device)
    space.settle()
    monkeypatch.setattr(early_envelopes, "MAX_BYTES_OF_AUTHOR", 1)

    space.join_anew(removed, first)

    newcomer = space.honest[-1]
    assert {"begun", "0", "1", "2"} <= set(visible(newcomer))


def test_what_others_had_already_is_not_written_twice(space: HostileSpace) -> None:
    """Nor does it come back if somebody has deleted it since."""
    first, second, removed = space.honest
    write_alone(space, removed)
    space.settle()
    space.write(second, DeleteNode("new"), PutBody("shared", "three\n"))
    space.expel(first, removed.identity.device)
    space.settle()
    before = first.replica.digest

    space.join_anew(removed, first)
    space.settle()

    assert first.replica.digest == before


def test_a_kill_in_between_writes_nothing_twice(space: HostileSpace) -> None:
    """After each step the device starts again, and goes on where it was."""
    first, _, removed = space.honest
    for number in range(4):
        space.write(removed, PutNode(f"{number}", "N"), PutBody(f"{number}", "a text"))
    space.write(removed, PutBody("shared", "zero one two three\n"))
    space.expel(first, removed.identity.device)
    space.settle()

    steps = space.join_anew(removed, first, is_killed=True)
    space.settle()

    assert steps > 10
    assert len(visible(first)) == 7
    assert read_body(first, "3") == "a text"
    assert read_body(first, "shared") == "zero one two three\n"


def test_both_copies_of_a_home_keep_what_was_written_on_them(
    space: HostileSpace,
) -> None:
    """What others had of one copy is there once, and what nobody had, too."""
    first, second, one = space.honest
    space.stop(one)
    home = one.home.with_name("copy")
    shutil.copytree(one.home, home)
    other = replace(one, home=home, number=TWIN, own_identity=one.identity)
    for place, (device, friend) in enumerate(((one, first), (other, second))):
        space.start(device)
        space.write(
            device,
            PutNode(f"of {place}", "Written on a copy"),
            typed(device, "shared", 70 + place, 0, f"begun{place}\n"),
        )
        space.give(device, friend)
        ending = typed(device, "shared", 80 + place, 0, f"ended{place}\n")
        space.write(device, ending, PatchNode("shared", metadata={f"m{place}": 1}))
    space.honest.append(other)
    space.expel(first, one.identity.device)
    space.settle()

    for device in (one, other):
        space.join_anew(device, first)
    space.settle()

    check_equal(space.members)
    assert set(visible(first)) > {"shared", "old", "edited", "of 0", "of 1"}
    assert metadata(first, "shared") == {"kept": 1, "m0": 1, "m1": 1}
    texts = [each.split() for each in read_versions(first, "shared")]
    assert all(len(each) == len(set(each)) for each in texts)
    words = sorted({word for each in texts for word in each})
    assert words == ["begun0", "begun1", "ended0", "ended1", "one", "three", "two"]


def test_texts_that_are_too_long_together_are_both_there(space: HostileSpace) -> None:
    """The former device's version becomes a node of its own, and is there once."""
    first, second, removed = space.honest
    here, there = "h" * (MAX_BODY_BYTES - 9), "t" * 100
    space.write(first, PutBody("shared", here))
    space.write(removed, PutBody("shared", there), PutBody("old", "short"))
    space.expel(first, removed.identity.device)
    space.settle()

    space.join_anew(removed, first)
    space.join_anew(removed, second)
    space.settle()

    check_equal(space.members)
    assert read_body(first, "shared") == here
    (other,) = set(visible(first)) - {"shared", "old", "edited"}
    assert re.fullmatch(r"shared \(other version [0-9a-f]{6}\)", other)
    assert read_body(first, other) == there
    assert visible_edges(first) == [("shared", "child", other)]
    assert read_body(first, "old") == "short"


def test_letters_that_a_liar_calls_its_own_are_left_behind(space: HostileSpace) -> None:
    """A false checkpoint cannot let a deceived device speak for who gave it."""
    first, hostile = space.honest[0], space.hostile
    space.give(first, hostile)
    space.write(hostile, typed(hostile, "shared", 99, 0, "bait "))
    deceived = space.pair(first)

    def lie(content: Content) -> Content:
        if not isinstance(content, CheckpointEditors):
            return content
        return CheckpointEditors(deceived.identity.device, content.clients)

    space.checkpoint_lies.append(lie)
    space.give(first, hostile)
    space.dice.seed(1)  # with it the hostile device gives a checkpoint
    space.give(hostile, deceived)
    assert deceived.number in space.deceived
    assert read_body(deceived, "shared").startswith("bait ")
    space.write(deceived, PutNode("own", "Own"))
    for liar in (hostile, deceived):
        space.expel(first, liar.identity.device)
    space.settle()

    space.join_anew(deceived, first)

    assert "own" in visible(space.honest[-1])
    assert "bait" not in read_body(space.honest[-1], "shared")
