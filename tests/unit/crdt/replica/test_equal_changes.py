"""Texts that several devices change while they are apart."""

import random
import tracemalloc
from collections.abc import Sequence

import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdt.envelopes.payload import BodyChange
from crdt.envelopes.validation import EnvelopeFault
from crdt.errors import ConflictError
from crdt.graph.commands import (
    AddNode,
    DeleteNode,
    EditBody,
    PutBody,
    PutNode,
    RestoreNode,
    Undo,
    text_tag,
)
from crdt.ids import NodeKey
from crdt.read_model.past.node_past import DAY_MS
from crdt.store.bodies import load_body
from crdt.store.devices import OWN_DEVICE, device_number
from crdt.store.editors import editors_of
from crdt.yjs.derived_clients import (
    DRAFT_CLIENT,
    MAX_DERIVED,
    derive,
    derived_client,
    first_text,
    first_update,
    read_first_text,
)
from crdt.yjs.document import BodyDocument
from crdt.yjs.profile import BODY
from crdt.yjs.update import parse
from tests.support.replicas.exchanging import (
    check_equal,
    check_rebuilt,
    checkpoint_of,
    first,
    give,
    running,
    sealed,
    settle,
)
from tests.support.replicas.replicas import Device, all_of, content, identity, next_undo
from tests.support.replicas.yjs_clients import YjsClient

KEY = NodeKey("t")
BASE = "".join(f"Row {number}.\n" for number in range(1, 8))
_words = st.lists(
    st.sampled_from(("Milk", "milk", " ", "\n", "eggs", "🥚", "e\u0301")), max_size=8
).map("".join)


def put(device: Device, text: str) -> None:
    device.now_ms += 10
    device.replica.apply([PutBody(KEY, text)], device.now_ms)


def text_of(device: Device) -> str:
    return content(device).nodes[KEY][1]


def together(devices: Sequence[Device], text: str) -> None:
    """Let all devices have a node with this text."""
    devices[0].replica.apply([PutNode(KEY, "t")], devices[0].now_ms)
    put(devices[0], text)
    settle(devices)


def test_different_rows_of_one_text_merge() -> None:
    """Each row is as the device left it that changed it, and no row is doubled."""
    with running(2) as (laptop, phone):
        together((laptop, phone), BASE)
        put(laptop, BASE.replace("1.", "1 laptop.").replace("7.", "7 laptop."))
        put(phone, BASE.replace("4.", "4 phone."))
        settle((laptop, phone))

        merged = BASE.replace("1.", "1 laptop.").replace("7.", "7 laptop.")
        assert text_of(laptop) == text_of(phone) == merged.replace("4.", "4 phone.")


def test_a_folder_that_both_import_is_there_once() -> None:
    """The same node with the same text, made on two devices, has the text once."""
    with running(2) as devices:
        for device in devices:
            device.replica.apply([PutNode(KEY, "a")], device.now_ms)
            put(device, "Rope, paint, nails.\n")
        settle(devices)
        assert text_of(devices[0]) == text_of(devices[1]) == "Rope, paint, nails.\n"


@given(
    before=_words,
    after=_words,
    meetings=st.lists(st.tuples(st.integers(0, 2), st.integers(0, 2)), max_size=6),
    is_redone=st.booleans(),
)
def test_the_same_change_made_twice_is_one_change(
    before: str, after: str, meetings: list[tuple[int, int]], *, is_redone: bool
) -> None:
    """Whoever makes it, and in whatever order devices meet, the text is the new one."""
    with running(3) as devices:
        together(devices, before)
        for device in devices:
            put(device, after)
            if is_redone:
                put(device, before)
                put(device, after)
        for giver, taker in meetings:
            if giver != taker:
                assert give(devices[giver], devices[taker]) == []
        settle(devices)
        check_equal(devices)
        assert text_of(devices[0]) == after


@given(st.integers(0, 2**32))
def test_devices_agree_whatever_they_put(seed: int) -> None:
    """Texts put, deleted and exchanged in any order end up the same everywhere."""
    dice = random.Random(seed)
    words = ("Milk", "milk", "eggs", "🥚", "rope")
    with running(3) as devices:
        together(devices, "Milk eggs\nrope\n")
        for _ in range(12):
            device, other = dice.sample(devices, 2)
            if dice.random() < 0.4:
                assert give(device, other) == []
            elif dice.random() < 0.1:
                device.replica.apply([DeleteNode(KEY), RestoreNode(KEY)], device.now_ms)
            else:
                parts = text_of(device).split(" ")
                parts[dice.randrange(len(parts))] = dice.choice(words)
                put(device, " ".join(parts))
        settle(devices)
        check_equal(devices)
        check_rebuilt(devices[0])


@pytest.mark.parametrize(
    ("base", "one", "other", "merged"),
    [
        (
            "Meet at 10 then",
            "Meet at 11 then",
            "Meet at 12 then",
            "Meet at {} then\nMeet at {} then",
        ),
        ("rope\nnails\n", "eggs\nnails\n", "milk\nnails\n", "{}\n{}\nnails\n"),
        ("", "🥚 eggs", "🥛 milk", "{}\n{}"),
        ("# 🥚 Day\n", "# 🥚 Day\n- eggs", "# 🥚 Day\n- milk", "# 🥚 Day\n{}\n{}"),
    ],
)
def test_what_two_devices_write_in_one_place_stays_apart(
    base: str, one: str, other: str, merged: str
) -> None:
    """Words stay words and lines stay lines, whoever gets the other text first."""
    start, end = merged.partition("{}")[0], merged.rpartition("{}")[2]
    words = [text[len(start) : len(text) - len(end)] for text in (one, other)]
    found: set[str] = set()
    for order in ((0, 1, 2), (1, 0, 2), (2, 1, 0)):
        with running(3) as devices:
            together(devices, base)
            put(devices[0], one)
            put(devices[1], other)
            settle([devices[number] for number in order])
            check_equal(devices)
            found.add(text_of(devices[0]))
    assert found < {merged.format(*words), merged.format(*reversed(words))}


def test_an_undo_takes_back_what_the_person_did_and_no_separator() -> None:
    """The lines stay apart, and the own one is as before."""
    with running(2) as devices:
        together(devices, "at 10\n")
        put(devices[0], "at 11\n")
        put(devices[1], "at 12\n")
        settle(devices)
        assert text_of(devices[0]) == "at 11\nat 12\n"
        for device in devices:
            plan = next_undo(device)
            assert plan is not None
            device.replica.apply([Undo(step=plan.step)], device.now_ms)
        assert text_of(devices[0]) == "at 10\nat 12\n"
        assert text_of(devices[1]) == "at 11\nat 10\n"


def test_a_word_that_was_replaced_since_gets_no_separator() -> None:
    """One delivery can bring a word that met another one, and what replaced it."""
    with running(2) as devices:
        together(devices, "- b\n- c\n")
        put(devices[0], "- 12\n- c\n")
        put(devices[1], "- milk\n- c\n")
        put(devices[1], "- 11\n- c\n")
        settle(devices)
        assert text_of(devices[0]) == "- 11\n- 12\n- c\n"


def test_many_changes_of_a_long_text_do_not_fill_the_memory() -> None:
    """Of the texts in which words met, a merge keeps only some."""
    base = "milk\n" + 9_000 * ("and more " * 10 + "\n")
    with running(2) as (writer, reader):
        together((writer, reader), base)
        number = writer.replica.index.keys.number(KEY)
        known = load_body(writer.database.writer, number, 1).snapshot()
        changes = [
            BodyChange(KEY, BodyDocument(7, [known]).put(f"q{each}q{base}", KEY))
            for each in range(20)
        ]
        past = tuple(e for e in all_of(writer) if e.device != writer.identity.device)
        head = writer.replica.heads[writer.identity.device]
        envelope = sealed(writer.identity, head, *changes, past=past)

        tracemalloc.start()
        assert reader.replica.receive_envelopes([envelope], reader.now_ms) == []
        _, most = tracemalloc.get_traced_memory()
        tracemalloc.stop()
        assert most < 30 * len(base)


@pytest.mark.parametrize("number", range(4))
def test_a_corrected_word_keeps_its_place(number: int) -> None:
    """It stays between what others write before it and behind it."""
    with running(3) as devices:
        together(devices, f"{number}: buy fresh milk")
        for device, words in zip(
            devices, ("fresh Milk", "some fresh milk", "fresh milk now"), strict=True
        ):
            put(device, f"{number}: buy {words}")
        settle(devices)
        check_equal(devices)
        assert text_of(devices[0]) == f"{number}: buy some fresh Milk now"


def test_many_places_share_one_id() -> None:
    """An edit in hundreds of places adds a single client to the text."""
    lines = [f"line {number}\n" for number in range(10 * MAX_DERIVED)]
    with running(2) as devices:
        together(devices, "".join(lines))
        for device in devices:
            put(device, "".join(f"a {line}" for line in lines))
        settle(devices)
        assert text_of(devices[0]) == "".join(f"a {line}" for line in lines)
        number = devices[0].replica.index.keys.number(KEY)
        assert len(load_body(devices[0].database.writer, number, 1).clocks()) <= 3


def test_who_knows_one_of_the_authors_may_build_on_the_change() -> None:
    """A third device has the change from one author; the other author accepts it."""
    with running(3) as (one, two, three):
        together((one, two, three), "Milk")
        put(one, "Milk, eggs")
        put(two, "Milk, eggs")
        assert give(two, three) == []
        put(three, "Milk, brown eggs")
        assert give(one, two) == []
        assert give(three, one) == []  # waits for the second author
        settle((one, two, three))
        assert text_of(one) == "Milk, brown eggs"


def test_a_checkpoint_has_changes_that_several_made() -> None:
    """Whoever gets the text as a whole merges what the authors wrote later."""
    with running(3) as (one, two, three):
        together((one, two), "Milk")
        for device in (one, two):
            put(device, "Milk, eggs")
        settle((one, two))
        for part in checkpoint_of(one):
            assert three.replica.install_checkpoint_parts([part], 1).cause is None
        put(two, "Milk, brown eggs")
        settle((one, two, three))
        assert text_of(three) == "Milk, brown eggs"


@given(_words.filter(bool))
def test_a_first_text_is_written_as_any_other(text: str) -> None:
    """Without a document, the update is the one that a document gives."""
    draft = BodyDocument(DRAFT_CLIENT, []).replace(text)
    assert first_text(text, KEY) == derive(draft, KEY)


@given(_words.filter(bool), _words)
def test_only_a_first_text_is_read_as_one(text: str, more: str) -> None:
    """It is read without a document, and anything else needs one."""
    first = first_update(text, 7)
    assert read_first_text(first[1]) == (7, text)

    document = BodyDocument(7, [first[1]])
    later = document.replace(text + more)
    for update in (later, document.snapshot()):
        read = read_first_text(update)
        assert read is None or first_update(read[1], read[0])[1] == update


@pytest.mark.parametrize("fault", ["other text", "other node", "later clock"])
def test_nobody_gives_a_change_the_id_of_another_one(fault: str) -> None:
    """A derived id that does not follow from exactly its bytes is forged."""
    update = BodyDocument(1, []).put("Milk", KEY)
    client = next(iter(parse(update, BODY).clients))
    assert update == BodyDocument(2, []).put("Milk", KEY)
    key = KEY
    if fault == "other text":
        update = update.replace(b"Milk", b"Mile")
    elif fault == "other node":
        key = NodeKey("u")
    else:
        head = update.index(b"\x04\x01\x01t")
        update = update[: head - 1] + b"\x01" + update[head:]
    assert derived_client(key, update) != client
    with running(1) as (device,):
        refused = device.replica.receive_envelopes(
            [first(identity(1), BodyChange(key, update))], device.now_ms
        )
        assert [each.cause for each in refused] == [EnvelopeFault.FORGED]


def test_a_text_is_compared_with_the_one_that_its_writer_read() -> None:
    """What others wrote since then stays; who read nothing known is told so."""
    with running(1) as (device,):
        together((device,), BASE)
        tag = text_tag(BASE)
        put(device, BASE.replace("4.", "4 phone."))
        put(device, BASE.replace("4.", "4 phone.").replace("6.", "6 phone."))

        mine = PutBody(
            KEY, BASE.replace("1.", "1 laptop.").replace("Row 4", "My Row 4"), tag
        )
        device.replica.apply([mine], device.now_ms)

        assert text_of(device) == BASE.replace("1.", "1 laptop.").replace(
            "Row 4.", "My Row 4 phone."
        ).replace("6.", "6 phone.")
        (outcome,) = device.replica.apply([PutBody(KEY, "x", "0" * 32)], device.now_ms)
        assert isinstance(outcome, ConflictError)


def test_a_file_gives_only_what_changed_in_it() -> None:
    """Imported again, a file keeps what was written in the graph meanwhile."""
    with running(1) as (device,):
        together((device,), "")

        def give_file(text: str) -> str:
            command = PutBody(KEY, text, source="/notes/t.md")
            device.replica.apply([command], device.now_ms)
            return text_of(device)

        assert give_file("One.\nTwo.\n") == "One.\nTwo.\n"
        put(device, "One.\nTwo here.\n")
        assert give_file("One.\nTwo.\n") == "One.\nTwo here.\n"
        assert give_file("One there.\nTwo.\n") == "One there.\nTwo here.\n"
        assert give_file("") == "Two here.\n"
        put(device, "")
        assert give_file("") == ""


@pytest.mark.parametrize("is_undone", [False, True])
def test_a_file_gives_its_text_again_to_a_node_that_was_deleted(
    *, is_undone: bool
) -> None:
    """Who undoes an import, or deletes a node, and imports again has the text again."""
    with running(1) as (device,):
        group = AddNode(KEY, "t"), PutBody(KEY, "One.", source="/notes/t.md")
        device.replica.apply(group, device.now_ms, b"1")
        plan = next_undo(device)
        assert plan is not None
        removal = Undo(step=plan.step) if is_undone else DeleteNode(KEY)
        device.replica.apply([removal], device.now_ms)
        assert content(device).counts == (0, 0)

        device.replica.apply(group, device.now_ms, b"2")
        assert text_of(device) == "One."


def test_a_file_keeps_what_was_written_long_before() -> None:
    """The text that a file gave last is known although the past has become shorter."""
    with running(1) as (device,):
        together((device,), "")
        for text in ("One.\n", "One.\nTwo.\n"):
            command = PutBody(KEY, text, source="/notes/t.md")
            device.replica.apply([command], device.now_ms)
        put(device, "One here.\nTwo.\n")
        device.now_ms += 39 * DAY_MS
        while device.replica.maintenance.thin_past(device.now_ms):
            pass

        command = PutBody(KEY, "One.\nTwo there.\n", source="/notes/t.md")
        device.replica.apply([command], device.now_ms)
        assert text_of(device) == "One here.\nTwo there.\n"


def test_a_browser_that_repeats_a_change_has_not_made_it() -> None:
    """All devices agree on who wrote what, as they judge later updates by it."""
    with running(2) as (here, there):
        together((here, there), BASE)
        number, browser = there.replica.index.keys.number(KEY), YjsClient(7)
        browser.hear(load_body(there.database.writer, number, 1).snapshot())
        browser.insert(0, "Typed.")
        edit = EditBody(key=KEY, updates=(browser.whole,))
        there.replica.apply([edit], there.now_ms)
        settle((here, there))

        clients = load_body(here.database.writer, number, 1).clocks()
        other = device_number(here.database.writer, there.identity.device)
        assert editors_of(here.database.writer, clients, other) == [7]
        assert editors_of(there.database.writer, clients, OWN_DEVICE) == [7]


def test_letters_typed_right_after_an_import_are_a_change_of_their_own() -> None:
    """The next import keeps them, and an undo takes back them alone."""
    with running(1) as (device,):
        together((device,), "")
        for text in ("One.\n", "One.\nTwo.\n"):
            command = PutBody(KEY, text, source="/notes/t.md")
            device.replica.apply([command], device.now_ms)
        number, browser = device.replica.index.keys.number(KEY), YjsClient(7)
        browser.hear(load_body(device.database.writer, number, 1).snapshot())
        for place, word in enumerate(("Th", "ree.")):
            update = browser.insert(10 + 2 * place, word)
            device.replica.apply([EditBody(key=KEY, updates=(update,))], device.now_ms)

        command = PutBody(KEY, "One.\nTwo there.\n", source="/notes/t.md")
        device.replica.apply([command], device.now_ms)
        assert text_of(device) == "One.\nTwo there.\nThree."
        for left in ("One.\nTwo.\nThree.", "One.\nTwo.\n"):
            plan = next_undo(device)
            assert plan is not None
            device.replica.apply([Undo(step=plan.step)], device.now_ms)
            assert text_of(device) == left
