"""The past of nodes: what was there before each change, undone and brought back."""

from itertools import count
from typing import Any

import msgspec
import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from crdt.errors import ConflictError, NotFoundError
from crdt.graph.commands import (
    AnyCommand,
    DeleteEdge,
    DeleteNode,
    EditBody,
    Executable,
    PatchNode,
    PutBody,
    PutEdge,
    PutNode,
    RenameNode,
    RestoreNode,
    RestoreVersion,
    Undo,
)
from crdt.graph.records import Metadata
from crdt.ids import NodeKey, edge_id
from crdt.index.graph_index import VISIBLE
from crdt.read_model.past.node_past import (
    DAY_MS,
    WEEK_MS,
    changes_of,
    replaced_since,
)
from crdt.read_model.past.thinning import thin
from crdt.read_model.past.undo_plan import MAX_PASSED
from crdt.replica.rebuild import rebuild
from crdt.store.bodies import body_updates_since
from crdt.store.database import Database
from tests.support.replicas.exchanging import (
    check_equal,
    check_rebuilt,
    running,
    settle,
)
from tests.support.replicas.histories import KEYS, Write, commands, perform, writes
from tests.support.replicas.replicas import (
    SPACE_KEYS,
    STORE_KEY,
    Device,
    content,
    next_undo,
    scratch_folder,
    told,
)
from tests.support.replicas.yjs_clients import YjsClient

EDGE = edge_id(NodeKey("a"), "child", NodeKey("b"))


def write(device: Device, *group: Executable, request: bytes | None = None) -> None:
    device.now_ms += 10
    outcomes = device.replica.apply(group, device.now_ms, request)
    assert not [each for each in outcomes if isinstance(each, Exception)]


def undo(device: Device) -> None:
    plan = next_undo(device)
    assert plan is not None
    device.now_ms += 10
    (outcome,) = device.replica.apply([Undo(step=plan.step)], device.now_ms)
    assert not isinstance(outcome, Exception)


def shown(
    device: Device,
) -> tuple[list[tuple[Any, ...]], list[tuple[Any, ...]], dict[str, str]]:
    """Return what a device shows, without times and versions."""
    found = content(device)
    rows = device.database.writer.execute
    nodes = rows(
        "SELECT key, label, type, network, metadata, has_body FROM node"
        " WHERE state = 1 ORDER BY key"
    ).fetchall()
    edges = rows(
        "SELECT s.key, t.key, edge.type, weight, edge.metadata FROM edge"
        " JOIN node AS s ON s.id = source AND s.state = 1"
        " JOIN node AS t ON t.id = target AND t.state = 1"
        " WHERE edge.state = 1 ORDER BY 1, 2, 3"
    ).fetchall()
    return nodes, edges, {str(key): found.nodes[str(key)][1] for key, *_ in nodes}


@given(st.lists(commands, max_size=8), st.lists(commands, min_size=1, max_size=5))
def test_an_undo_shows_what_was_there_before(
    before: list[AnyCommand], step: list[AnyCommand]
) -> None:
    """Whatever one request changed, its undo brings back what was shown."""
    with scratch_folder() as folder:
        device = Device(folder / "a")
        with device.running():
            perform(device, Write([PutNode("a", "a"), PutNode("A", "b")]))
            perform(device, Write(list(before)))
            there, last = shown(device), next_undo(device)
            device.replica.apply(step, device.now_ms + 5, b"request")
            plan = next_undo(device)
            if plan != last:
                undo(device)
            assert shown(device) == there
            check_rebuilt(device)


def type_letter(device: Device, key: NodeKey) -> None:
    """Add a letter to the text of a node as an editor does, or make the node."""
    number = device.replica.index.keys.number(key)
    if device.replica.index.states[number] != VISIBLE:
        write(device, PutNode(key, "x"))
        return
    client = YjsClient(1001 + device.now_ms % 1000)
    client.hear(body_updates_since(device.database.writer, number, b"\0")[0])
    write(device, EditBody(key=key, updates=(client.insert(0, "x"),)))


@given(
    st.lists(
        st.one_of(
            writes,
            st.builds(Write, st.lists(commands, min_size=1, max_size=1)),
            st.builds(Write, st.just([]), st.sampled_from((-40 * DAY_MS, 2 * DAY_MS))),
            st.sampled_from(KEYS[:2]),
            st.tuples(st.lists(commands, min_size=1, max_size=6)),
            st.just(None),
        ),
        max_size=12,
    )
)
def test_undos_lead_back_the_way_that_the_graph_came(
    history: list[Write | NodeKey | tuple[list[AnyCommand]] | None],
) -> None:
    """Each state that was seen is seen again, in reverse, down to the empty graph.

    A key stands for a typed letter, a tuple for a request, None for an undo. Only
    letters that are typed one after the other go together.
    """
    with scratch_folder() as folder:
        device = Device(folder / "a")
        with device.running():
            seen, typed = [shown(device)], None
            for number, step in enumerate([*KEYS[:2], *history]):
                match step:
                    case None:
                        if next_undo(device) is not None:
                            undo(device)
                    case Write():
                        perform(device, step)
                    case (group,):
                        device.replica.apply(group, device.now_ms, b"%d" % number)
                    case str():
                        type_letter(device, step)
                present = shown(device)
                if present == seen[-1]:
                    continue
                if step is None or (isinstance(step, str) and step == typed):
                    seen.pop()
                typed = step
                if not seen or present != seen[-1]:
                    seen.append(present)
            while next_undo(device) is not None:
                if shown(device) == seen[-1]:
                    seen.pop()
                undo(device)
            assert seen == [shown(device)]
            check_rebuilt(device)


def test_what_was_typed_last_is_undone_first() -> None:
    """Letters belong to those before them only if nothing else was changed between."""
    with running(1) as (device,):
        write(device, PutNode("a", "a"), PutNode("b", "old"))
        type_letter(device, NodeKey("a"))
        type_letter(device, NodeKey("a"))
        write(device, PatchNode("b", label="new"))
        type_letter(device, NodeKey("a"))
        undo(device)
        assert content(device).nodes["a"][1] == "xx"
        assert b'"label":"new"' in content(device).nodes["b"][0]
        undo(device)
        assert content(device).nodes["a"][1] == "xx"
        assert b'"label":"old"' in content(device).nodes["b"][0]
        undo(device)
        assert content(device).nodes["a"][1] == ""


def test_an_import_is_undone_whole_though_something_else_came_between() -> None:
    """Its nodes go, also those that a later part of it changed."""
    with running(1) as (device,):
        write(device, PutNode("b", "old"))
        write(device, PutNode("a", "a"), request=b"1")
        write(device, PatchNode("b", label="new"))
        write(device, PatchNode("a", label="c"), PutEdge("a", "b"), request=b"1")
        undo(device)
        assert content(device).counts == (1, 0)
        assert b'"label":"new"' in content(device).nodes["b"][0]
        undo(device)
        assert b'"label":"old"' in content(device).nodes["b"][0]


def test_an_undo_counts_what_shares_its_commit() -> None:
    """An edit that came just before it is not undone unseen, nor lost."""
    with running(1) as (device,):
        write(device, PutNode("a", "a"))
        write(device, PatchNode("a", label="b"))
        plan = next_undo(device)
        assert plan is not None
        group = PatchNode("a", label="c"), Undo(step=plan.step)
        outcomes = device.replica.apply(group, device.now_ms)
        assert isinstance(outcomes[1], ConflictError)
        assert b'"label":"c"' in content(device).nodes["a"][0]
        undo(device)
        assert b'"label":"b"' in content(device).nodes["a"][0]


def test_steps_are_undone_one_by_one() -> None:
    """A deletion of many, an edit and a link go back in the opposite order."""
    with running(2) as (here, there):
        write(here, PutNode("a", "a"), PutNode("b", "b"), request=b"1")
        write(here, PutEdge("a", "b"), PutBody("a", "Milk"))
        write(here, PutBody("a", "Milk, eggs"))
        write(here, DeleteNode("a"), DeleteNode("b"), request=b"2")
        undo(here)
        assert content(here).nodes["a"][1] == "Milk, eggs"
        assert content(here).counts == (2, 1)
        undo(here)
        assert content(here).nodes["a"][1] == "Milk"
        undo(here)
        assert content(here).nodes["a"][1] == ""
        undo(here)
        assert content(here).counts == (2, 0)
        undo(here)
        assert content(here).counts == (0, 0)
        assert next_undo(here) is None
        settle((here, there))
        check_equal((here, there))


@pytest.mark.parametrize("after", [{"x": True}, {"x": 1.0}, {"x": 1, "y": None}])
def test_an_undo_tells_values_of_metadata_apart(after: Metadata) -> None:
    """Neither 1 and true are the same, nor a value that is null and no value."""
    with running(1) as (device,):
        write(device, PutNode("a", "a", metadata={"x": 1}), PutNode("b", "b"))
        write(device, PutEdge("a", "b", metadata={"x": 1}))
        before = shown(device)
        edit = PutNode("a", "a", metadata=after), PutEdge("a", "b", metadata=after)
        write(device, *edit, request=b"1")
        check_rebuilt(device)
        undo(device)
        assert shown(device) == before
        check_rebuilt(device)


def test_after_a_rebuild_an_undo_removes_the_same_links() -> None:
    """A rebuild reads links in another order than that in which they were made."""
    with scratch_folder() as folder:
        device = Device(folder / "a")
        with device.running():
            write(device, *(PutNode(f"{number}", "a") for number in range(9)))
            write(device, *(PutEdge(f"{number}", "0") for number in range(1, 8)))
            before = shown(device)
            write(device, PutEdge("8", "0"), PutEdge("8", "1"), request=b"1")
        with Database(device.home, STORE_KEY) as database:
            rebuild(database, device.identity, SPACE_KEYS)
        with device.running():
            undo(device)
            assert shown(device) == before


def test_an_edit_after_a_long_pause_can_be_undone() -> None:
    """Steps are forgotten after a month; their changes do not pass for later ones."""
    with running(1) as (device,):
        write(device, PutNode("a", "a"), PutBody("a", "One."))
        write(device, PutBody("a", "One. Two."), PatchNode("a", label="b"))
        device.now_ms += 60 * DAY_MS
        while device.replica.maintenance.thin_past(device.now_ms):
            pass
        write(device, PutBody("a", "One. Two. Three."), request=b"1")
        write(device, PatchNode("a", label="c"), request=b"1")
        undo(device)
        assert content(device).nodes["a"][1] == "One. Two."
        assert b'"label":"b"' in content(device).nodes["a"][0]


def test_what_is_older_than_a_week_is_not_undone() -> None:
    """Its history still has the version."""
    with running(1) as (device,):
        write(device, PutNode("a", "a"), PutBody("a", "One."))
        write(device, PutBody("a", "One. Two."))
        device.now_ms += WEEK_MS
        device.replica.maintenance.thin_past(device.now_ms)
        assert next_undo(device) is not None
        device.now_ms += DAY_MS
        device.replica.maintenance.thin_past(device.now_ms)
        assert next_undo(device) is None


def test_an_undo_keeps_what_others_wrote_since() -> None:
    """What another device changed after the step stays, also in the same text."""
    with running(2) as (here, there):
        write(here, PutNode("a", "a", metadata={"x": 1}), PutBody("a", "One.\nTwo.\n"))
        settle((here, there))
        write(here, PatchNode("a", label="b", metadata={"x": 2}), request=b"1")
        write(here, PutBody("a", "One here.\nTwo.\n"), request=b"1")
        settle((here, there))
        write(there, PatchNode("a", label="c"), PutBody("a", "One here.\nTwo there.\n"))
        settle((here, there))
        undo(here)
        node, text = content(here).nodes["a"]
        assert b'"label":"c"' in node
        assert b'"metadata":{"x":1}' in node
        assert text == "One.\nTwo there.\n"


@pytest.mark.parametrize(
    "edit", [PatchNode("a", label="b"), PutBody("a", "Two."), PutEdge("a", "b")]
)
def test_a_step_is_passed_over_if_nobody_would_see_its_undo(edit: AnyCommand) -> None:
    """What another device deleted stays in the trash, and the step before is undone."""
    with running(2) as (here, there):
        write(here, PutNode("b", "b"))
        write(here, PutNode("a", "a"), PutBody("a", "One.\n"))
        write(here, edit)
        settle((here, there))
        write(there, DeleteNode("a"))
        settle((here, there))
        left = content(here).nodes["a"]
        plan = next_undo(here)
        assert plan is not None
        assert plan.effects == {here.replica.index.keys.number("b"): "remove"}
        undo(here)
        assert next_undo(here) is None
        settle((here, there))
        assert content(here).counts == (0, 0)
        assert content(here).nodes["a"] == left
        check_rebuilt(here)
        check_equal((here, there))


def test_an_undo_keeps_an_edge_that_another_device_changed_since() -> None:
    """It is not as the step left it, although the step made it."""
    with running(2) as (here, there):
        write(there, PutNode("a", "a"), PutNode("b", "b"))
        settle((here, there))
        write(here, PutEdge("a", "b"))
        settle((here, there))
        assert next_undo(here) is not None
        write(there, PutEdge("a", "b", weight=0.5))
        settle((here, there))
        assert next_undo(here) is None


def test_to_pass_over_many_steps_takes_little_time() -> None:
    """Thrice as many steps take about thrice as long, and there are not too many."""
    with running(2) as (here, there):
        write(here, PutNode("first", "first"))
        efforts = [effort_of_next_undo(here, there, steps) for steps in (50, 100)]
        assert next_undo(here) is not None
        assert efforts[1] < 5 * efforts[0]
        effort_of_next_undo(here, there, MAX_PASSED - 149)
        assert next_undo(here) is None


def effort_of_next_undo(here: Device, there: Device, steps: int) -> int:
    """Let a device change what some more steps made; return how much SQLite does."""
    keys = [f"{here.now_ms} {number}" for number in range(steps)]
    for key in keys:
        write(here, PutNode(key, key))
    settle((here, there))
    write(there, *(PatchNode(key, label="needed") for key in keys))
    settle((here, there))
    efforts, store = count(), here.database.writer
    store.set_progress_handler(lambda: next(efforts) < 0, 100)
    next_undo(here)
    store.set_progress_handler(None)
    return next(efforts)


@given(
    st.lists(
        st.tuples(
            st.booleans(), st.lists(commands, min_size=1, max_size=3), st.booleans()
        ),
        max_size=8,
    )
)
@example([(False, [RenameNode("a", "b"), RestoreNode("a")], False)])
def test_an_undo_does_what_was_told(
    history: list[tuple[bool, list[AnyCommand], bool]],
) -> None:
    """Whatever two devices did, just those nodes change that were named before.

    Each step is by one of them; then they may exchange what they have.
    """
    with running(2) as devices:
        here, there = devices
        nodes = PutNode("a", "a"), PutNode("A", "b"), PutEdge("a", "A")
        write(here, *nodes, PutBody("a", "one two"))
        settle(devices)
        for number, (is_there, group, is_exchanged) in enumerate(history):
            device = there if is_there else here
            device.now_ms += 2000
            device.replica.apply(group, device.now_ms, b"%d" % number)
            if is_exchanged:
                settle(devices)
        settle(devices)
        while (plan := next_undo(here)) is not None:
            before = seen(here)
            undo(here)
            after = seen(here)
            keys = here.replica.index.keys
            told = {keys.key(number): effect for number, effect in plan.effects.items()}
            found = dict.fromkeys(before.keys() - after.keys(), "remove")
            found |= dict.fromkeys(after.keys() - before.keys(), "restore")
            for key in before.keys() & after.keys():
                if before[key][0] != after[key][0]:
                    found[key] = "change"
                elif before[key][1] != after[key][1] and key in told:
                    found[key] = "change"  # else an end of the edge has gone
            assert told == found
            assert before != after
        settle(devices)
        check_equal(devices)


def seen(device: Device) -> dict[str, tuple[object, object]]:
    """Return fields and text of each visible node, and the edges that begin at it."""
    nodes, edges, texts = shown(device)

    def sorted_json(metadata: str | None) -> bytes:
        decoded = msgspec.json.decode(metadata or "{}")
        return msgspec.json.encode(decoded, order="deterministic")

    return {
        key: (
            (*fields, sorted_json(metadata), texts[key]),
            [edge for edge in edges if edge[0] == key],
        )
        for key, *fields, metadata, _ in nodes
    }


def test_an_undo_of_another_step_than_the_last_is_refused() -> None:
    """What a person was shown is undone, or nothing."""
    with running(1) as (device,):
        write(device, PutNode("a", "a"))
        plan = next_undo(device)
        assert plan is not None
        write(device, PutNode("b", "b"))
        (outcome,) = device.replica.apply([Undo(step=plan.step)], device.now_ms)
        assert isinstance(outcome, ConflictError)


def test_a_version_comes_back_whole() -> None:
    """Label, metadata, text and links are as they were before a change."""
    with running(2) as (here, there):
        write(here, PutNode("a", "a", metadata={"x": 1}), PutNode("b", "b"))
        write(here, PutEdge("a", "b"), PutBody("a", "Old."))
        settle((here, there))
        write(there, PatchNode("a", label="new", metadata={"x": None, "y": 2}))
        write(there, PutBody("a", "New."), DeleteEdge(EDGE))
        settle((here, there))
        write(here, DeleteNode("a"))

        number = here.replica.index.keys.number("a")
        changes = changes_of(here.database.writer, number)
        first = [each.id for each in changes if each.device != 0][-1]
        device = here.replica.read_store(lambda c: replaced_since(c, number, first))
        assert device.text == "Old."
        write_version = RestoreVersion(key="a", change=first)
        here.replica.apply([write_version], here.now_ms)
        settle((here, there))

        node, text = content(there).nodes["a"]
        assert b'"label":"a"' in node
        assert b'"metadata":{"x":1}' in node
        assert text == "Old."
        assert content(there).counts == (2, 1)
        (outcome,) = here.replica.apply(
            [RestoreVersion(key="a", change=10**6)], here.now_ms
        )
        assert isinstance(outcome, NotFoundError)


@pytest.mark.parametrize(("age_ms", "left"), [(27 * DAY_MS, 20), (31 * DAY_MS, 1)])
def test_old_changes_are_joined(age_ms: int, left: int) -> None:
    """All changes of 30 days stay; of older ones, one for each month and node."""
    with running(1) as (device,):
        write(device, PutNode("a", "0"))
        device.now_ms += -device.now_ms % (30 * DAY_MS)
        for day in range(2):
            for each in range(10):
                write(device, PatchNode("a", label=f"{day} {each}"))
            device.now_ms += DAY_MS
        number = device.replica.index.keys.number("a")
        rows = device.database.writer
        while thin(rows, device.now_ms + age_ms):
            pass
        changes = changes_of(rows, number)
        assert len(changes) == left
        before = changes[-1].before.fields
        assert before is not None
        assert before.label == "0"


def test_an_edit_that_lost_is_told_of() -> None:
    """Of two labels given apart, the one that lost is in the past of its device."""
    with running(2) as devices:
        write(devices[0], PutNode("a", "a"))
        settle(devices)
        for device in devices:
            write(device, PatchNode("a", label=f"by {device.number}"))
            told(device.replica)
        settle(devices)
        check_equal(devices)
        losers = [each for each in devices if lost_labels(each)]
        assert len(losers) == 1
        assert lost_labels(losers[0]) == [f"by {losers[0].number}"]
        assert "edit.lost" in {each.type for each in told(losers[0].replica).events}

        write(devices[0], PatchNode("a", label="seen"))
        settle(devices)
        write(devices[1], PatchNode("a", label="replaced on purpose"))
        settle(devices)
        assert sum(len(lost_labels(each)) for each in devices) == 1


def lost_labels(device: Device) -> list[str]:
    """Return the labels that this device gave and that lost."""
    number = device.replica.index.keys.number("a")
    changes = changes_of(device.database.writer, number)
    found = [each.before.fields for each in changes if each.is_lost]
    return [fields.label for fields in found if fields is not None]
