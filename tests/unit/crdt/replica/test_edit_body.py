"""What Yjs clients do to a body becomes this device's own change, once and whole."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any, Final

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from pycrdt import Doc

from crdt.envelopes.payload import BodyChange
from crdt.envelopes.validation import EnvelopeFault
from crdt.errors import (
    ConflictError,
    InvalidError,
    MalformedError,
    NotFoundError,
    RefusedError,
)
from crdt.graph.commands import DeleteNode, EditBody, Executable, PutBody, PutNode
from crdt.ids import MAX_BODY_BYTES, NodeKey
from crdt.replica.commands.outcome import Outcome
from crdt.replica.replica import Replica
from crdt.replica.staging.write_batch import EDIT_MS
from crdt.store.bodies import body_updates_since
from crdt.yjs.profile import BODY
from crdt.yjs.update import EMPTY_UPDATE, parse
from crdt.yjs.varint import encode_number
from tests.support.replicas.exchanging import checkpoint_of
from tests.support.replicas.exchanging import running as exchanging
from tests.support.replicas.hostile_updates import distant_neighbours
from tests.support.replicas.replicas import (
    START_MS,
    Device,
    all_of,
    content,
    deliver,
    first_envelope,
    opened,
    scratch_folder,
    told,
)
from tests.support.replicas.yjs_clients import YjsClient

KEY: Final = "mill"
WORDS: Final = ("a", "die Mühle ", "💧", "x" * 300)
Step = tuple[int, int, int, str]
STEPS: Final = st.lists(
    st.tuples(
        st.integers(0, 2), st.integers(0, 2), st.integers(0, 40), st.sampled_from(WORDS)
    ),
    min_size=1,
    max_size=12,
)
"""(who, what, where, which word)."""


@contextmanager
def running(number: int = 0) -> Iterator[Device]:
    """Run a device that has the node."""
    with scratch_folder() as folder:
        device = Device(folder / "home", number)
        with device.running(clean=False) as replica:
            replica.apply([PutNode(key=KEY, label="Mill")], START_MS)
            yield device


def edit(replica: Replica, *updates: bytes) -> Outcome | RefusedError:
    (outcome,) = replica.apply([EditBody(key=KEY, updates=updates)], START_MS)
    return outcome


def body(device: Device) -> str:
    return content(device).nodes[KEY][1]


def step(client: YjsClient, what: int, where: int, word: str) -> bytes:
    """Let a client do one thing."""
    length = len(client.text)
    if what == 0 and length:
        return client.delete(where % length, 1 + where % 3)
    return client.insert(where % (length + 1), word)


@settings(max_examples=settings().max_examples // 2)
@given(steps=STEPS)
def test_clients_and_commands_make_one_text(steps: list[Step]) -> None:
    """However edits mix, the body, the clients and another device show one text."""
    clients = [YjsClient(1001), YjsClient(1002)]
    with running() as device, running(1) as other:
        updates: list[bytes] = []
        for who, what, where, word in steps:
            if who < len(clients):
                command: Executable = EditBody(
                    key=KEY, updates=(step(clients[who], what, where, word),)
                )
            else:
                command = PutBody(key=KEY, text=word * (where % 5))
            (outcome,) = device.replica.apply([command], START_MS)
            assert isinstance(outcome, Outcome)
            updates += [change.update for change in told(device.replica).bodies]
        for client in clients:
            for update in updates:
                client.hear(update)
        device.replica.seal()
        for envelope in device.envelopes():
            deliver(envelope, other)

        assert {client.text for client in clients} == {body(device)}
        assert content(other).nodes[KEY] == content(device).nodes[KEY]


@pytest.mark.parametrize("pause_ms", [0, EDIT_MS])
def test_a_node_says_whether_it_has_a_text(pause_ms: int) -> None:
    """However long after the node its text comes and goes."""
    with running() as device:
        for number, text in enumerate(("one", "one two", "", "three"), start=1):
            now_ms = START_MS + number * pause_ms
            device.replica.apply([PutBody(KEY, text)], now_ms)
            row = "SELECT ifnull(has_body, 0) FROM node WHERE key = ?"
            assert device.database.writer.execute(row, (KEY,)).fetchall() == [
                (bool(text),)
            ]


def test_only_what_is_new_becomes_a_change() -> None:
    """A client that connects again repeats all that it holds; nothing is written."""
    client = YjsClient(1001)
    with running() as device:
        edit(device.replica, client.insert(0, "one two three"))
        assert [change.node for change in told(device.replica).bodies] == [KEY]
        edit(device.replica, client.delete(0, 4))
        told(device.replica)
        events = device.replica.totals.events

        again = edit(device.replica, client.whole, client.whole)

        assert again == Outcome(KEY, is_changed=False)
        committed = told(device.replica)
        assert (committed.events, committed.bodies) == ([], [])
        assert device.replica.totals.events == events


def test_a_change_carries_no_deletion_that_was_known() -> None:
    """Of all the deletions that a client repeats only the new ones are kept."""
    client = YjsClient(1001)
    with running() as device:
        edit(device.replica, client.insert(0, "abcdefgh"))
        edit(device.replica, client.delete(1, 1))
        client.delete(5, 1)
        told(device.replica)

        edit(device.replica, client.whole)

        (change,) = told(device.replica).bodies
        assert {1001: [(6, 7)]} == parse(change.update, BODY).deletes
        assert client.text == "acdefh" == body(device).replace("g", "")


def test_the_envelope_has_the_bytes_of_the_client() -> None:
    """What was sent is what other devices get."""
    update = YjsClient(1001).insert(0, "💧")
    with running() as device:
        edit(device.replica, update)
        device.replica.seal()

        changes = opened(device.envelopes()[-1], device.identity)

        assert BodyChange(NodeKey(KEY), update) in changes


@pytest.mark.parametrize(
    "update", [b"", b"\x01", b"\x00\x00\x00", bytes.fromhex("01016101000000")]
)
def test_what_does_not_parse_is_refused_alone(update: bytes) -> None:
    """Bytes that are no update of a body change nothing; what is with them stands."""
    client = YjsClient(1001)
    with running() as device:
        good = EditBody(key=KEY, updates=(client.insert(0, "good"),))
        bad = EditBody(key=KEY, updates=(client.insert(4, "!"), update))

        outcomes = device.replica.apply([good, bad], START_MS)

        assert isinstance(outcomes[0], Outcome)
        assert isinstance(outcomes[1], InvalidError)
        assert body(device) == "good"


def test_no_editor_makes_what_other_devices_refuse() -> None:
    """A text that would keep the Yjs library busy is refused before it is sealed."""
    with running() as device:
        refused = edit(device.replica, distant_neighbours(1001, 3000))

        assert isinstance(refused, InvalidError)
        assert body(device) == ""


def test_nobody_begins_to_write_under_a_device() -> None:
    """A client that took this device's client id is refused, but may repeat it."""
    with running() as device:
        own = device.identity.client_id
        forged = YjsClient(own).insert(0, "forged")
        assert isinstance(edit(device.replica, forged), InvalidError)
        assert body(device) == ""

        told(device.replica)
        device.replica.apply([PutBody(key=KEY, text="x")], START_MS)
        (change,) = told(device.replica).bodies
        repeated = edit(device.replica, change.update)
        assert repeated == Outcome(KEY, is_changed=False)


def test_another_device_may_not_write_under_this_one() -> None:
    """An update of another device with this device's client id is a forgery."""
    with running() as device:
        own = device.identity.client_id
        change = BodyChange(NodeKey(KEY), YjsClient(own).insert(0, "forged"))

        refused = device.replica.receive_envelopes(
            [first_envelope(1, change)], START_MS
        )

        assert [each.cause for each in refused] == [EnvelopeFault.FORGED]
        assert body(device) == ""


def test_a_body_has_a_limit_and_may_shrink() -> None:
    """An edit over 4 MiB is refused; what is too long already may be made shorter."""
    client = YjsClient(1001)
    with running() as device:
        edit(device.replica, client.insert(0, "x" * MAX_BODY_BYTES))
        elsewhere = YjsClient(1002)
        elsewhere.hear(client.whole)
        refused = edit(device.replica, client.insert(0, "é"))
        assert isinstance(refused, InvalidError)
        assert refused.field == "body"
        assert len(body(device)) == MAX_BODY_BYTES

        change = BodyChange(NodeKey(KEY), elsewhere.insert(0, "é"))
        envelope = first_envelope(1, change, past=all_of(device))
        assert device.replica.receive_envelopes([envelope], START_MS) == []
        shrunk = edit(device.replica, client.delete(1, 1))
        assert isinstance(shrunk, Outcome)
        assert len(body(device).encode()) == MAX_BODY_BYTES + 1


def test_a_checkpoint_tells_of_bodies() -> None:
    """What a checkpoint brings of a body is told, so that who edits it sees it."""
    with exchanging(2) as (giver, taker):
        giver.replica.apply([PutNode(key=KEY, label="Mill")], START_MS)
        client = YjsClient(1001)
        edit(giver.replica, client.insert(0, "from elsewhere"))
        watching = YjsClient(1002)
        for part in checkpoint_of(giver):
            taker.replica.install_checkpoint_parts([part], START_MS)
            for change in told(taker.replica).bodies:
                watching.hear(change.update)

        assert watching.text == "from elsewhere" == body(taker)


def test_half_a_character_is_not_cut_off() -> None:
    """An update that deletes half a surrogate pair is refused."""
    client = YjsClient(1001)
    with running() as device:
        edit(device.replica, client.insert(0, "a💧b"))
        numbers = (0, 1, 1001, 1, 2, 1)
        half = b"".join(map(encode_number, numbers))

        assert isinstance(edit(device.replica, half), InvalidError)
        assert body(device) == "a💧b"


def test_there_must_be_a_node() -> None:
    """A body without a visible node is not edited."""
    with running() as device:
        device.replica.apply([DeleteNode(key=KEY)], START_MS)
        update = YjsClient(1001).insert(0, "a")

        assert isinstance(edit(device.replica, update), NotFoundError)


def test_what_was_undone_is_forgotten() -> None:
    """After a group that failed as a whole, the next edit builds on what is stored."""
    client = YjsClient(1001)
    with running() as device:
        edit(device.replica, client.insert(0, "not kept"))
        deletion = client.delete(0, 4)

        def failing() -> Iterator[Executable]:
            yield EditBody(key=KEY, updates=(deletion,))
            raise RuntimeError

        with pytest.raises(RuntimeError):
            device.replica.apply(failing(), START_MS)
        assert body(device) == "not kept"
        edit(device.replica, deletion)

        assert body(device) == "kept"


def test_many_bodies_are_edited_in_turn() -> None:
    """However many bodies are edited, each edit builds on the body's own text."""
    keys = [f"node {number}" for number in range(12)]
    clients = [YjsClient(1001 + number) for number in range(len(keys))]
    with running() as device:
        device.replica.apply([PutNode(key=key, label=key) for key in keys], START_MS)
        for word in ("a💧", "b", "c"):
            for key, client in zip(keys, clients, strict=True):
                place = len(client.text)
                command = EditBody(key=key, updates=(client.insert(place, word),))
                device.replica.apply([command], START_MS)
        for key, client in zip(keys, clients, strict=True):
            update = client.delete(0, 1)
            device.replica.apply([EditBody(key=key, updates=(update,))], START_MS)

        shown = content(device).nodes
        assert {shown[key][1] for key in keys} == {"💧bc"}


@pytest.mark.parametrize(
    "early",
    [
        bytes.fromhex("01010900840701017800"),
        bytes.fromhex("000107010201"),
    ],
    ids=["insertion", "deletion"],
)
def test_nothing_waits_for_text(early: bytes) -> None:
    """What names text that is not there is refused, and harms nobody who writes it."""
    author = YjsClient(7)
    with running() as device:
        assert isinstance(edit(device.replica, early), ConflictError)

        assert isinstance(edit(device.replica, author.insert(0, "a💧b")), Outcome)
        assert body(device) == "a💧b"


@settings(max_examples=settings().max_examples // 2)
@given(steps=STEPS)
def test_a_document_gets_what_it_lacks(steps: list[Step]) -> None:
    """From each state that a client ever had it comes to the text that is stored."""
    client = YjsClient(1001)
    states = [(EMPTY_UPDATE, client.state)]
    with running() as device:
        for _, what, where, word in steps:
            edit(device.replica, step(client, what, where, word))
            states.append((client.whole, client.state))
        number = device.replica.index.keys.number(KEY)

        for whole, state in states:
            late: Doc[Any] = Doc()
            late.apply_update(whole)
            found, held = body_updates_since(device.database.writer, number, state)
            late.apply_update(found)
            assert held == client.state == late.get_state()
            assert late.get_update() == client.whole


def test_a_state_inside_a_character_gets_all() -> None:
    """A state vector that no client has is answered so that nothing breaks."""
    client = YjsClient(1001)
    update = client.insert(0, "a💧b")
    with running() as device:
        edit(device.replica, update)
        number = device.replica.index.keys.number(KEY)
        inside = b"".join(map(encode_number, (1, 1001, 2)))

        found, _ = body_updates_since(device.database.writer, number, inside)

        assert parse(found, BODY).clients == {1001: (0, 4)}
        with pytest.raises(MalformedError):
            body_updates_since(device.database.writer, number, inside + b"\x00")


def test_an_old_node_shows_its_first_text(tmp_path: Path) -> None:
    """A text put into a node that was made long ago is seen to be there."""
    device = Device(tmp_path / "a")
    with device.running() as replica:
        replica.apply([PutNode("a", "a")], device.now_ms)
        replica.apply([PutBody("a", "text")], device.now_ms + 2 * EDIT_MS)

        row = "SELECT has_body FROM node WHERE key = 'a'"
        assert device.database.writer.execute(row).fetchone() == (1,)


def test_a_note_whose_text_was_just_edited_is_the_latest():
    """A whole text always sets the time. Typing does if another node has overtaken."""
    client = YjsClient(1001)
    with running() as device:

        def time_after(command, after_ms):
            device.replica.apply([command], START_MS + after_ms)
            query = "SELECT updated_ms FROM node WHERE key = ?"
            return device.database.writer.execute(query, (command.key,)).get - START_MS

        def typing():
            return EditBody(key=KEY, updates=(client.insert(0, "a"),))

        assert time_after(PutBody(KEY, "saved"), 5) == 5
        assert time_after(typing(), 2_000) == 5
        time_after(PutNode("other", "Other"), 3_000)
        assert time_after(typing(), 4_000) == 4_000
        assert time_after(typing(), 6_000) == 4_000
