"""What another device wrote, merged into rows, digest and energy."""

from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from functools import partial
from itertools import pairwise

import pytest

from crdt.graph.commands import (
    AddNode,
    AnyCommand,
    DeleteEdge,
    DeleteNode,
    ImportNode,
    PatchNode,
    Pulse,
    PutBody,
    PutEdge,
    PutNode,
    RestoreNode,
    SetAside,
)
from crdt.graph.energy import HALF_LIFE
from crdt.graph.origin import is_unused
from crdt.ids import NodeKey, edge_id, format_id
from crdt.read_model.graph_reader import GraphReader
from crdt.read_model.past.node_past import TRASH_MS
from crdt.read_model.rows import read_node
from tests.support.replicas.exchanging import check_rebuilt
from tests.support.replicas.replicas import (
    START_MS,
    Content,
    Device,
    content,
    deliver,
    living,
    scratch_folder,
)


@contextmanager
def running(count: int) -> Iterator[list[Device]]:
    """Run some devices whose clocks differ by a second each."""
    with scratch_folder() as folder, ExitStack() as stack:
        devices = [
            Device(folder / f"{number}", number, START_MS + 1000 * number)
            for number in range(count)
        ]
        for device in devices:
            stack.enter_context(device.running())
        yield devices


def write(device: Device, *commands: AnyCommand) -> None:
    device.now_ms += 10
    device.replica.apply(commands, device.now_ms)


def send(sender: Device, receiver: Device, first: int = 1) -> None:
    """Deliver all envelopes of a device from number `first` on."""
    sender.replica.seal()
    for envelope in sender.envelopes()[first - 1 :]:
        deliver(envelope, receiver)


def agree(devices: Sequence[Device]) -> Content:
    """Return what all devices show once each has heard all others."""
    for sender in devices:
        for receiver in devices:
            if sender is not receiver:
                send(sender, receiver)
    contents = [content(device) for device in devices]
    assert contents[1:] == contents[:-1]
    lives = [living(device.replica) for device in devices]
    assert lives[1:] == lives[:-1]
    return contents[0]


def test_a_new_node_brings_its_energy() -> None:
    """A node that arrives in one envelope with a pulse has that pulse at once."""
    with running(2) as (here, there):
        write(here, PutNode("a", "a"), Pulse("a", 5))

        agree((here, there))

        number = there.replica.index.keys.number("a")
        assert there.replica.index.atp(number, here.now_ms) == pytest.approx(6)


def test_the_first_creation_counts_for_energy() -> None:
    """Created on two devices, a node has its first energy from the earlier time."""
    with running(2) as (here, there):
        write(here, PutNode("a", "here"))
        write(there, PutNode("a", "here"))

        agree((here, there))

        for device in (here, there):
            assert device.replica.index.atp(1, here.now_ms) == pytest.approx(1)


def test_creations_of_one_node_merge() -> None:
    """Created on two devices, a node has the later fields; a copy has the others."""
    with running(2) as (here, there):
        write(here, PutNode("a", "here", metadata={"phone": 1, "both": 1}))
        write(there, PutNode("a", "there", metadata={"mail": 2, "both": 2}))

        send(there, here)
        (copy,) = agree((here, there)).nodes.keys() - {"a"}

        assert b'"both":1' in content(there).nodes[copy][0]

        for device in (here, there):
            assert b'"label":"there"' in content(device).nodes["a"][0]
            assert b'{"both":2,"mail":2,"phone":1}' in content(device).nodes["a"][0]


def test_edits_of_different_fields_survive() -> None:
    """Two edits of one node made apart are both there."""
    with running(2) as (here, there):
        write(here, PutNode("a", "a"))
        agree((here, there))
        write(here, PatchNode("a", label="new"))
        write(there, PatchNode("a", network="far", metadata={"x": 1}))

        (node, _) = agree((here, there)).nodes["a"]

        for part in (b'"label":"new"', b'"network":"far"', b'"metadata":{"x":1}'):
            assert part in node


@pytest.mark.parametrize(
    ("edit", "label", "text"),
    [
        (PatchNode("a", label="edited"), b'"edited"', "Old."),
        (PutBody("a", "Weeks of work."), b'"a"', "Weeks of work."),
    ],
)
def test_an_edit_outlives_a_deletion_elsewhere(
    edit: AnyCommand, label: bytes, text: str
) -> None:
    """Deleted here, and edited there 39 days later, a node lives on with the edit."""
    with running(2) as (here, there):
        write(here, PutNode("a", "a"), PutBody("a", "Old."))
        agree((here, there))
        write(here, DeleteNode("a"))
        there.now_ms += TRASH_MS * 13 // 10
        write(there, edit)

        shown = agree((here, there))
        assert shown.counts == (1, 0)
        assert b'"label":' + label in shown.nodes["a"][0]
        assert shown.nodes["a"][1] == text
        check_rebuilt(here)

        write(there, DeleteNode("a"))
        assert agree((here, there)).counts == (0, 0)


@pytest.mark.parametrize("by", [PutNode, AddNode])
def test_only_a_restoration_brings_back_what_was_deleted(
    by: type[PutNode] | type[AddNode],
) -> None:
    """A new node with the key of a deleted one has neither its text nor its edges."""
    with running(2) as (here, there):
        write(here, PutNode("a", "a"), PutNode("b", "b"), PutEdge("a", "b"))
        write(here, PutBody("a", "The code is 4711."), DeleteNode("a"))
        agree((here, there))

        write(there, by("a", "new"))

        shown = agree((here, there))
        assert shown.counts == (2, 0)
        assert shown.nodes["a"][1] == ""
        write(here, PutNode("c", "c"), DeleteNode("c"), RestoreNode("c"))
        assert agree((here, there)).counts == (3, 0)


def test_edges_to_deleted_nodes_hide_and_return() -> None:
    """An edge made to a node that was deleted elsewhere shows again on restore."""
    with running(2) as (here, there):
        write(here, PutNode("a", "a"), PutNode("b", "b"))
        agree((here, there))
        write(here, DeleteNode("b"))
        write(there, PutEdge("a", "b"), PutEdge("a", "b", type="other"))

        assert agree((here, there)).counts == (1, 0)

        write(there, RestoreNode("b"))
        assert agree((here, there)).counts == (2, 2)


def test_the_same_edge_made_twice_is_one_edge() -> None:
    """Edges with one source, type and target are one, deleted as one."""
    with running(2) as (here, there):
        for device in (here, there):
            write(device, PutNode("a", "a"), PutNode("b", "b"))
            write(device, PutEdge("a", "b", weight=device.number + 0.5))
        assert agree((here, there)).counts == (2, 1)

        write(there, DeleteEdge(edge_id(NodeKey("a"), "child", NodeKey("b"))))
        assert agree((here, there)).counts == (2, 0)


def test_what_builds_on_others_waits_for_them() -> None:
    """Envelopes that come before those on which they build show with them."""
    with running(3) as (here, there, late):
        write(here, PutNode("a", "a"))
        send(here, there)
        write(there, PutNode("b", "b"), PutEdge("a", "b"), PutEdge("b", "a"))
        send(there, late)
        assert content(late).counts == (0, 0)

        send(here, late)
        assert content(late).counts == (2, 2)
        agree((here, there, late))


def test_bodies_wait_for_their_nodes() -> None:
    """A body that comes before its node, in several parts, shows when the node does."""
    with running(3) as (here, there, late):
        write(here, PutNode("a", "a"))
        send(here, there)
        write(there, PutBody("a", "one"))
        send(there, late)
        write(there, PutBody("a", "one two"))
        send(there, late, first=2)
        send(here, late)

        assert content(late).nodes["a"][1] == "one two"
        assert agree((here, there, late)).words["a", "body", "two"] == 1


def test_a_node_made_where_its_body_was_waiting_has_it() -> None:
    """Created after its body had come from elsewhere, a node shows that body."""
    with running(3) as (here, there, late):
        write(here, PutNode("a", "a"))
        send(here, there)
        write(there, PutBody("a", "one"), Pulse("a", 3))
        send(there, late)
        write(late, PutNode("a", "late"))

        assert agree((here, there, late)).words["a", "body", "one"] == 1


def test_an_import_adds_no_energy_twice() -> None:
    """A device that imports its own export has the energy it had."""
    with running(2) as (here, there):
        write(here, PutNode("a", "a"), Pulse("a", 5))
        ((_, landmark),) = content(here).energy.items()
        for device in (here, there, here):
            write(
                device,
                ImportNode(
                    key="a",
                    label="a",
                    created_ms=here.now_ms,
                    updated_ms=here.now_ms,
                    accumulators={format_id(here.identity.device): landmark},
                ),
            )

        shown = agree((here, there))

        assert shown.energy == {("a", here.identity.device, HALF_LIFE): landmark}


def test_who_deletes_what_was_set_aside_before_finds_it_in_the_trash() -> None:
    """An edit elsewhere made it visible again. Then a person deletes it."""
    with running(2) as (here, there):
        write(here, PutNode("a", "a"))
        send(here, there)
        here.replica.apply([SetAside("a")], here.now_ms)
        write(there, PatchNode("a", label="mine"))
        send(there, here)
        assert content(here).counts == (1, 0)

        write(here, DeleteNode("a"))

        number = here.replica.index.keys.number("a")
        node = here.replica.read_store(partial(read_node, number=number))
        assert node is not None
        assert node.deleted_ms is not None
        assert not is_unused(node)


@pytest.mark.parametrize("text", ["", "It stands."])
def test_a_person_deletes_what_is_set_aside_at_the_same_time(text: str) -> None:
    """Everybody finds it in the trash, and it comes back with its text."""
    with running(3) as devices:
        here, there, third = devices
        write(here, PutNode("a", "a"), PutNode("b", "b"), PutEdge("b", "a"))
        agree(devices)
        here.replica.apply([SetAside("a")], here.now_ms)
        write(there, PutBody("a", text), DeleteNode("a"))
        agree(devices)

        for device in devices:
            assert content(device).counts == (1, 0)
            with GraphReader(device.database, device.replica.index) as reader:
                assert [node.key for node in reader.nodes(limit=9, in_trash=True)]
        write(third, RestoreNode("a"))
        agree(devices)
        assert content(here).counts == (2, 1)
        assert content(here).nodes["a"][1] == text


def test_a_long_row_of_nodes_comes_back_with_the_first() -> None:
    """However many were set aside one after the other, all are restored."""
    count = 1_500
    with running(1) as (here,):
        keys = [f"{number}" for number in range(count)]
        write(here, *(PutNode(key, key) for key in keys))
        write(here, *(PutEdge(*ends) for ends in pairwise(keys)))
        here.replica.apply(map(SetAside, keys), here.now_ms)
        assert content(here).counts == (0, 0)

        write(here, RestoreNode("0"))

        assert content(here).counts == (count, count - 1)
