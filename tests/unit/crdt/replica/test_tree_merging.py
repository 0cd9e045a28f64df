"""Concurrent edits of a mind map merge into one tree."""

import os
import random
from collections import Counter
from itertools import permutations

import pytest

from crdt.envelopes.validation import EnvelopeFault
from crdt.errors import RefusedError
from crdt.graph.commands import (
    DeleteEdge,
    DeleteNode,
    EditTree,
    PutEdge,
    PutNode,
    RestoreNode,
    Undo,
)
from crdt.graph.tree_edits import (
    AddTopic,
    AttachTopic,
    DeleteTopic,
    MoveTopic,
    RenameTopic,
)
from crdt.ids import edge_id
from crdt.replica.follow_ups import FollowUps
from tests.support.replicas.exchanging import (
    check_equal,
    give,
    give_badly,
    missing,
    running,
    settle,
)
from tests.support.replicas.replicas import Device, next_undo
from tests.support.replicas.trees import (
    ROOT,
    edit,
    mind_map,
    outline,
    parents,
    plain_move,
    plant,
    undo,
    write,
)

MAP = "ra rb rc ad de"
SEEDS = range(int(os.environ.get("TREE_SEEDS", "10")))


def do(device, words):
    """Carry out edits such as "move d a b; undo"."""
    for action in words.split(";"):
        match action.split():
            case ["move", key, source, parent]:
                edit(device, MoveTopic(key, source, parent))
            case ["first", key, parent]:
                edit(device, MoveTopic(key, parent, parent, None))
            case ["add", key, parent]:
                edit(device, AddTopic(key, key, parent))
            case ["attach", key, parent]:
                edit(device, AttachTopic(key, parent))
            case ["delete", key, source]:
                edit(device, DeleteTopic(key, source))
            case ["rename", key]:
                edit(device, RenameTopic(key, f"{key}!"))
            case ["plain", key, parent]:
                plain_move(device, key, parent)
            case ["link", parent, key]:
                write(device, PutEdge(parent, key))
            case ["node", key]:
                write(device, PutNode(key, key))
            case ["rm", key]:
                write(device, DeleteNode(key))
            case ["restore", key]:
                assert write(device, RestoreNode(key))[0].key == key
            case other:
                assert other in ([], ["undo"])
                if other:
                    undo(device)


@pytest.mark.parametrize(
    ("before", "earlier", "later", "expected"),
    [
        ("", "move d a b", "move d a c", "ra rb rc cd de"),
        ("", "move b r c", "first b r", "ra ad de rc cb"),
        ("", "move b r c", "move c r b", "ra ad de rc cb"),
        ("", "move a r b", "move b r e", "rb ba ad de rc"),
        ("", "move d a b; move d b c", "move d a c; move d c b", "ra rb bd de rc"),
        ("move d a b", "undo", "move d b c", "ra rb rc cd de"),
        ("", "plain d b", "move d a c", "ra rb rc cd de"),
        ("", "move d a c", "plain d b", "ra rb bd de rc"),
        ("", "move d a c", "plain d r; plain d a; plain d b", "ra rb bd de rc"),
        ("", "plain b c", "first b r", "ra ad de rc cb"),
        ("", "move b r c", "plain c b", "ra ad de rc cb"),
        # Deliberate second parents and cycles stay.
        ("", "link b d", "move d a c", "ra rb bd de rc +cd"),
        ("", "attach d b", "move d a c", "ra rb bd de rc +cd"),
        ("attach d b", "move d b r", "move d a c", "ra rb rc rd de +cd"),
        ("move d a b", "link a d", "first d b", "ra ad de rb rc +bd"),
        (
            "plain d b; link a d",
            "first d a; add x a; first x a",
            "",
            "ra ax ad de rb rc +bd",
        ),
        ("plain d b; attach d c", "move d c a", "", "ra ad de rb rc +bd"),
        ("move b r e; move c r b", "link c a", "first d a", "ra ad de eb bc +ca"),
        # What is put into a deleted branch stays in sight.
        ("", "delete a r", "add x e", "ra ad de ex rb rc"),
        ("", "delete a r", "rename e", "ra ad de rb rc"),
        ("", "delete a r", "move b r d", "ra ad db rc"),
        ("move e d b", "delete a r", "move e b d", "ra ad de rb rc"),
        ("add x b", "undo", "add y x", "ra ad de rb bx xy rc"),
        ("node n; attach n e", "delete a r", "add x n", "ra ad de en nx rb rc"),
        ("", "delete a r", "delete d a", "rb rc"),
        ("delete a r", "restore d; restore a", "", "ra ad rb rc"),
        ("", "delete a r", "move e d b", "rb rc"),
        ("", "rm a", "add x e", "rb rc"),
    ],
)
def test_two_edits_made_apart(before, earlier, later, expected):
    """Both devices end with the tree that docs/reference/merging.md describes."""
    with running(2) as devices:
        plant(devices, MAP)
        do(devices[0], before)
        settle(devices)
        do(devices[0], earlier)
        do(devices[1], later)

        settle(devices)

        assert [outline(each) for each in devices] == [expected] * 2
        check_equal(devices)


def test_edits_in_turn_need_no_repair():
    """A device that only receives writes nothing, even if its envelopes come singly."""
    with running(2) as (laptop, phone):
        plant([laptop, phone], MAP)
        do(laptop, "move a r b; plain c a; delete a b; undo; move c a b; link a c")
        settle([laptop, phone])
        keys = [f"t{number}" for number in range(300)]
        edit(laptop, *map(AddTopic, keys, keys, ["e", *keys], strict=False))
        settle([laptop, phone])
        do(laptop, "delete a b")
        envelopes = missing(laptop, phone)
        for envelope in envelopes:
            phone.replica.receive_envelopes([envelope], phone.now_ms)
            if phone.replica.state.held_deletions:
                phone.replica.answer_deletion(
                    laptop.identity.device, phone.now_ms, is_kept=False
                )
                phone.replica.receive_envelopes([envelope], phone.now_ms)

        assert len(envelopes) > 1
        assert not missing(phone, laptop)
        assert phone.identity.device not in laptop.replica.vector
        assert outline(phone) == outline(laptop) == "rb bc"


def test_a_repair_survives_a_crash(tmp_path, monkeypatch):
    """A device that is killed between a merge and its repair repairs at its start."""
    laptop, phone = Device(tmp_path / "a", 0), Device(tmp_path / "b", 1)
    with laptop.running():
        with phone.running(clean=False), monkeypatch.context() as patch:
            plant([laptop, phone], MAP)
            do(laptop, "move b r c")
            do(phone, "move c r b")
            patch.setattr(FollowUps, "write", lambda *_, **__: None)
            give(laptop, phone)
            assert outline(phone) == "ra ad de"
        with phone.running():
            assert len(mind_map(phone).topics) == 6


class History:
    """Random edits on several devices, and what the law needs to know of them."""

    def __init__(self, devices, roll):
        self.devices, self.roll = devices, roll
        self.start_ms = [each.now_ms for each in devices]
        self.topics = [*"abcde"]
        self.attached = Counter()
        self.linked = set()
        """Topics that got the parent `z`, which is outside of the map."""
        self.unlinked = set()
        """Nodes that somebody removed from a parent without deleting them."""

    def act(self, device):
        roll = self.roll
        found = mind_map(device).topics
        topic, parent = roll.choice(found), roll.choice(found).node.key
        key, after = topic.node.key, roll.choice([None, roll.choice(self.topics)])
        kinds = [
            "add",
            "undo",
            "attach",
            "delete",
            "rename",
            "reorder",
            "plain",
            "move",
        ]
        (kind,) = roll.choices(kinds, [2, 2, 1, 2, 1, 2, 2, 8])
        if kind == "add" or key == ROOT:
            self.topics.append(f"t{len(self.topics)}")
            self._edit(device, AddTopic(self.topics[-1], "new", parent, after))
        elif kind == "undo":
            self._undo(device)
        elif kind == "attach" and device is self.devices[1] and roll.random() < 0.5:
            self._link(device, key)
        elif kind == "attach":
            self.attached[key] += self._edit(device, AttachTopic(key, parent, after))
        elif kind == "delete":
            self._removing(
                device, EditTree(root=ROOT, edits=[DeleteTopic(key, topic.parent)])
            )
        elif kind == "rename":
            self._edit(device, RenameTopic(key, str(roll.random())))
        elif kind == "plain" and device is self.devices[0] and not self.attached[key]:
            if all(each.node.key != parent for each in mind_map(device, key).topics):
                plain_move(device, key, parent)
        else:
            parent = topic.parent if kind == "reorder" else parent
            self._edit(device, MoveTopic(key, topic.parent, parent, after))

    def _link(self, device, key):
        # `fractality move` leaves all parents, so it is not used for such a topic.
        self.attached[key] += 1
        self.linked.add(key)
        write(device, PutEdge("z", key))
        self.start_ms[device.number] = device.now_ms  # it is not undone

    def _edit(self, device, one):
        (outcome,) = write(device, EditTree(root=ROOT, edits=[one]))
        return not isinstance(outcome, RefusedError)

    def _undo(self, device):
        plan = next_undo(device)
        if plan is not None and plan.time_ms > self.start_ms[device.number]:
            self._removing(device, Undo(step=plan.step))

    def _removing(self, device, command):
        before = {key: len(parents(device, key)) for key in self.attached}
        write(device, command)
        self.unlinked |= {k for k, n in before.items() if len(parents(device, k)) < n}

    def check(self):
        device = self.devices[0]
        is_visible = device.replica.index.is_visible
        roots = [ROOT, *filter(is_visible, self.unlinked)]
        reached = {e.node.key for root in roots for e in mind_map(device, root).topics}
        for key in filter(is_visible, self.topics):
            assert key in reached
            assert len(parents(device, key)) <= 1 + self.attached[key], key
            assert ("z" in parents(device, key)) >= (key in self.linked), key


@pytest.mark.parametrize("seed", SEEDS)
def test_any_edits_in_any_order_of_delivery_give_one_tree(seed):
    """All devices agree, every topic is reachable, and only deliberate parents stay."""
    roll = random.Random(seed)
    with running(roll.choice((2, 3))) as devices:
        write(devices[0], PutNode("z", "z"))
        plant(devices, MAP)
        history = History(devices, roll)
        for _ in range(40):
            for device in devices:
                device.now_ms += 1  # a repair is a transaction with a time of its own
            if roll.random() < 0.25:
                give_badly(*roll.sample(devices, 2), roll)
            else:
                history.act(roll.choice(devices))

        for giver, taker in permutations(devices, 2):
            taker.now_ms += 1
            assert {e.cause for e in give(giver, taker)} <= {EnvelopeFault.DUPLICATE}
        settle(roll.sample(devices, len(devices)))

        check_equal(devices)
        assert len({outline(each) for each in devices}) == 1
        history.check()


@pytest.mark.parametrize("seed", SEEDS)
def test_what_devices_do_in_turn_is_never_repaired(seed):
    """Without concurrency, all second parents and cycles are deliberate."""
    roll = random.Random(seed)
    with running(2) as devices:
        write(devices[0], PutNode("z", "z"))
        plant(devices, MAP)
        history = History(devices, roll)
        for _ in range(30):
            device, other = roll.sample(devices, 2)
            device.now_ms = max(device.now_ms, other.now_ms)
            keys = [topic.node.key for topic in mind_map(device).topics]
            source, target = roll.choices(keys, k=2)
            if roll.random() < 0.25:
                write(device, PutEdge(source, target))
            elif roll.random() < 0.1 and (above := parents(device, target)):
                write(device, DeleteEdge(edge_id(roll.choice(above), "child", target)))
            else:
                history.act(device)

            give(device, other)

            assert len(missing(other, device)) == 0
