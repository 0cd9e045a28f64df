"""The file of a note in a mind map links only to those children that have files."""

import pytest

from crdt.graph.commands import EditTree, PutBody, PutEdge, PutNode
from crdt.graph.tree_edits import AddTopic, DeleteTopic
from daemon.notes.moving.new_notes import placing
from tests.support.replicas.mirrored import exchange, with_folders
from tests.support.replicas.trees import mind_map


@pytest.fixture
def two():
    with with_folders(2) as devices:
        devices[0].write("Mill.md", "It grinds.\n")
        exchange(*devices)
        yield devices


def files_after(devices, *commands):
    devices[0].do(*commands)
    exchange(*devices)
    assert devices[0].read() == devices[1].read()
    return devices[0].read()


def test_a_topic_is_in_its_parents_file_once_it_has_a_file(two):
    """Until then the parent's file is unchanged, and editing it keeps the topic."""
    adds = [AddTopic(f"topic-{e}", e.title(), "Mill") for e in ("roof", "wheel")]
    assert files_after(two, EditTree(root="Mill", edits=adds)) == {
        "Mill.md": "It grinds.\n"
    }

    files = files_after(
        two, PutBody("topic-roof", "It leaks."), placing("topic-roof", "notes/Roof.md")
    )
    assert files["Mill.md"] == '---\nchild: "[[Roof]]"\n---\nIt grinds.\n'

    two[1].write("Mill.md", files["Mill.md"] + "Slowly.\n")
    exchange(*two)
    assert two[0].linked("Mill") == {"topic-roof", "topic-wheel"}
    removal = EditTree(root="Mill", edits=[DeleteTopic("topic-roof", "Mill")])
    assert "child" not in files_after(two, removal)["Mill.md"]
    assert two[1].linked("Mill") == {"topic-wheel"}


def test_a_property_follows_a_thought_to_its_first_file(two):
    """The link names the key only while there is no file."""
    thought = PutNode("t-1", "Roof"), PutEdge("Mill", "t-1", "needs")
    assert "[[t-1]]" in files_after(two, *thought)["Mill.md"]
    assert "[[Roof]]" in files_after(two, placing("t-1", "notes/Roof.md"))["Mill.md"]


def test_subtopics_outlive_the_file_of_their_topic(two):
    """Only its text goes to the trash, also if a child's file goes with it."""
    adds = [
        AddTopic("money", "Money", "Mill", body="Ask."),
        AddTopic("loan", "Loan", "money", body="Soon."),
        AddTopic("rate", "Rate", "loan"),
        AddTopic("place", "Place", "Mill"),
    ]
    places = [placing(each, f"notes/{each}.md") for each in ("money", "loan")]
    files_after(two, EditTree(root="Mill", edits=adds), *places)
    for name in ("money.md", "loan.md"):
        (two[1].folder / name).unlink()
    exchange(*two)
    for device in two:
        found = mind_map(device.device, "Mill").topics
        shown = [f"{each.depth} {each.node.label}" for each in found]
        assert shown == ["0 Mill", "1 Money", "2 Loan", "3 Rate", "1 Place"]
        assert [*device.read()] == ["Mill.md"]
