"""An edit merges three-way, however late it comes and by whichever way."""

import pytest

from crdt.graph.commands import DeleteNode, EditBody, PutBody, PutNode, RenameNode, Undo
from crdt.ids import format_id
from crdt.merging.conflict_records import ConflictText, records_in, with_side
from crdt.read_model.conflicts import read_conflicts
from crdt.read_model.past.node_past import changes_of
from crdt.replica.replica import Replica
from crdt.store.bodies import load_body
from crdt.store.text_versions import LIVE_MS
from tests.support.replicas.exchanging import (
    check_equal,
    checkpoint_of,
    give,
    missing,
    running,
    settle,
)
from tests.support.replicas.replicas import content, next_undo
from tests.support.replicas.yjs_clients import YjsClient

NOTE = "Give {} ml at night.\n\nShake the bottle{}.\n\nNotes: END\n".format
BOTH = NOTE("2.5 ml at night.\n\nGive 3.0", "")


@pytest.fixture
def pair():
    """A desk and a laptop that have the same note."""
    with running(2) as devices:
        devices[0].replica.apply([PutNode("n", "n")], devices[0].now_ms)
        put(devices[0], NOTE("2.0", ""))
        settle(devices)
        yield devices


def put(device, text):
    device.now_ms += 61_000
    device.replica.apply([PutBody("n", text)], device.now_ms)


def forget_versions(device):
    """As when all devices had them, or after 90 days."""
    device.replica.seal()
    device.replica.write_store(lambda e: e.execute("DELETE FROM text_version"))


def install(giver, taker):
    for part in checkpoint_of(giver):
        assert (
            taker.replica.install_checkpoint_parts([part], taker.now_ms).cause is None
        )


def conflicts(device):
    return device.replica.read_store(lambda e: [*read_conflicts(e, None, ("", ""))])


def texts(device):
    return sorted(text for _, text, *_ in content(device).nodes.values())


def history(device):
    number = device.replica.index.keys.number("n")
    changes = device.replica.read_store(lambda e: changes_of(e, number))
    return {each.before.text for each in changes} - {None, ""}


def result(devices):
    settle(devices)
    check_equal(devices)
    return (*texts(devices[0]), len(conflicts(devices[0])))


@pytest.mark.parametrize("back", [install, give])
@pytest.mark.parametrize(
    ("on_desk", "on_laptop", "wanted"),
    [
        (NOTE("2.5", ""), NOTE("3.0", ""), (BOTH, 1)),
        (NOTE("2.5", ""), NOTE("2.0", " well"), (NOTE("2.5", " well"), 0)),
        (NOTE("2.5", ""), f"New.\n{NOTE('2.0', '')}", (f"New.\n{NOTE('2.5', '')}", 0)),
        (NOTE("2.0", "").partition("\n\n")[2], NOTE("3.0", ""), (NOTE("3.0", ""), 1)),
    ],
    ids=["one value", "two lines", "an addition", "a deletion"],
)
def test_the_author_of_a_late_edit_merges_it(pair, back, on_desk, on_laptop, wanted):
    """The desk has forgotten the base, as it has when a backup is restored."""
    desk, laptop = pair
    put(desk, on_desk)
    forget_versions(desk)
    put(laptop, on_laptop)

    give(laptop, desk)
    assert conflicts(desk), "until the laptop has answered"
    back(desk, laptop)

    assert result(pair) == wanted
    assert history(desk) | history(laptop) <= {NOTE("2.0", ""), on_desk, on_laptop}


@pytest.mark.parametrize("back", [install, give])
def test_a_late_edit_may_be_sealed_with_many_others(pair, back):
    """It is not in the first of their envelopes."""
    desk, laptop = pair
    put(desk, NOTE("2.5", ""))
    forget_versions(desk)
    laptop.replica.seal()
    long = [PutNode("long", "long"), PutBody("long", "x" * 1_100_000)]
    laptop.replica.apply([*long, PutBody("n", NOTE("3.0", ""))], laptop.now_ms)
    assert len(missing(laptop, desk)) > 1

    give(laptop, desk)
    back(desk, laptop)

    assert result(pair) == (BOTH, long[1].text, 1)


def test_a_late_author_may_write_on_before_it_answers(pair):
    """Its second edit is of the line that the desk has mixed."""
    desk, laptop = pair
    put(desk, NOTE("2.5", ""))
    forget_versions(desk)
    put(laptop, NOTE("3.0", ""))
    give(laptop, desk)
    put(laptop, NOTE("3.0", " well").replace("night", "night only"))
    install(desk, laptop)

    text, count = result(pair)

    assert all(each in text for each in ("2.5 ml", "3.0 ml at night only", "well"))
    assert ("3.5" in text, count) == (False, 1)


@pytest.mark.parametrize("there", [install, give])
@pytest.mark.parametrize("back", [install, give])
def test_without_a_base_both_versions_stay(pair, there, back):
    """Neither device has it any more. One text becomes a conflict copy."""
    desk, laptop = pair
    for device, dose in zip(pair, ("2.5", "3.0"), strict=True):
        put(device, NOTE(dose, ""))
        forget_versions(device)

    there(laptop, desk)
    back(desk, laptop)

    assert result(pair) == (NOTE("2.5", ""), NOTE("3.0", ""), 1)


def test_an_edit_of_the_newest_text_is_not_late(pair):
    """Also if its author lacks other changes."""
    desk, laptop = pair
    put(desk, NOTE("2.5", ""))
    settle(pair)
    forget_versions(desk)
    desk.replica.apply([PutNode("other", "other"), PutBody("other", "x")], desk.now_ms)
    put(laptop, NOTE("3.0", ""))

    give(laptop, desk)

    assert (texts(desk), conflicts(desk)) == ([NOTE("3.0", ""), "x"], [])


def test_history_and_conflicts_name_what_each_device_wrote(pair):
    """Neither has the text that Yjs made on the way. Each side has its time."""
    desk, laptop = pair
    put(desk, NOTE("3.0", ""))
    for ending in (" well", ""):
        put(laptop, NOTE("2.5", ending))

    assert result(pair) == (BOTH, 1)

    had = {NOTE(*each) for each in (("2.0", ""), ("3.0", ""), ("2.5", ""))}
    assert history(desk) | history(laptop) <= {*had, NOTE("2.5", " well")}
    (record,) = records_in(conflicts(desk)[0].node.metadata).values()
    wanted = ((format_id(e.identity.device), e.now_ms) for e in (laptop, desk))
    assert record.authors == tuple(wanted)


@pytest.mark.parametrize("command", [DeleteNode("n"), RenameNode("n", "m")])
def test_the_trash_keeps_no_mixed_value(pair, command):
    """Edits that only delete letters do not bring a node back, but a conflict does."""
    desk, laptop = pair
    put(desk, NOTE("1.2.3", ""))
    settle(pair)
    put(desk, NOTE("1.2", ""))
    desk.replica.apply([command], desk.now_ms)
    put(laptop, NOTE("2.3", ""))

    *found, count = result(pair)

    assert ({*found}, count) == ({NOTE("1.2 ml at night.\n\nGive 2.3", "")}, 1)


def test_an_undo_conflicts_with_a_later_edit_of_its_value(pair):
    """Taking back only its own digit would give 3.0."""
    desk, laptop = pair
    for device, dose in ((desk, "2.5"), (laptop, "3.5")):
        put(device, NOTE(dose, ""))
        settle(pair)

    desk.replica.apply([Undo(step=next_undo(desk).step)], desk.now_ms)

    assert result(pair) == (NOTE("3.5 ml at night.\n\nGive 2.0", ""), 1)


def test_a_merge_that_is_too_long_to_write_lists_its_mixed_line(pair, monkeypatch):
    """The conflict's second side has both values."""
    monkeypatch.setattr("crdt.replica.merging_versions.MAX_BODY_BYTES", len(BOTH) - 1)
    for device, dose in zip(pair, ("2.5", "3.0"), strict=True):
        put(device, NOTE(dose, ""))

    text, _ = result(pair)

    (record,) = records_in(conflicts(pair[0])[0].node.metadata).values()
    assert with_side(text, [ConflictText(text).find(record)], 1) == BOTH


def editor_of(device):
    editor, number = (
        YjsClient(1000 + device.number),
        device.replica.index.keys.number("n"),
    )
    editor.hear(device.replica.read_store(lambda e: load_body(e, number, 1)).snapshot())
    return editor


def type_over(device, old, new, count=1):
    editor = editor_of(device)
    at = editor.text.index(old)
    updates = editor.insert(at, new), editor.delete(at + len(new), count)
    device.replica.apply([EditBody(key="n", updates=updates)], device.now_ms)


@pytest.mark.parametrize("is_known_as_backlog", [True, False])
def test_typing_meets_an_old_edit(pair, is_known_as_backlog):
    """The laptop types on while it reconnects. No value is new, and no word torn.

    If the old edit is passed on by a third device, only the desk knows its age.
    """
    desk, laptop = pair
    type_over(desk, "2", "3")
    desk.now_ms += LIVE_MS
    type_over(laptop, "0", "5")
    typed, old = missing(laptop, desk), missing(desk, laptop)

    backlog = desk.replica.vector if is_known_as_backlog else {}
    laptop.replica.receive_some(old, laptop.now_ms, backlog)
    assert ("3.5" in texts(laptop)[0]) != is_known_as_backlog
    desk.replica.receive_envelopes(typed, desk.now_ms)
    for word in ("the ", "quick ", "fox "):
        type_over(laptop, "END", word, 0)
        give(laptop, desk)

    assert result(pair) == (BOTH.replace("END", "the quick fox END"), 1)


def late_edit_without_its_merge(desk, laptop, _monkeypatch):
    forget_versions(desk)
    put(laptop, NOTE("3.0", ""))
    give(laptop, desk)


def edit_during_a_checkpoint(desk, laptop, _monkeypatch):
    put(laptop, NOTE("3.0", ""))
    desk.replica.install_checkpoint_parts(checkpoint_of(laptop)[:-1], desk.now_ms)


def merge_that_is_too_long(desk, laptop, monkeypatch):
    monkeypatch.setattr("crdt.replica.merging_versions.MAX_BODY_BYTES", len(BOTH) - 1)
    put(laptop, NOTE("3.0", ""))
    settle([desk, laptop])


def edit_on_a_reader(desk, laptop, monkeypatch):
    desk.replica.seal()
    monkeypatch.setattr(Replica, "may_write", False)
    put(laptop, NOTE("3.0", ""))
    give(laptop, desk)


@pytest.mark.parametrize(
    "meet",
    [
        late_edit_without_its_merge,
        edit_during_a_checkpoint,
        merge_that_is_too_long,
        edit_on_a_reader,
    ],
)
def test_a_value_that_nobody_wrote_is_listed(pair, meet, monkeypatch):
    """The desk has written 2.5, and the laptop writes 3.0."""
    put(pair[0], NOTE("2.5", ""))

    meet(*pair, monkeypatch)

    mixed = {*texts(pair[0])[0].splitlines()} - {*BOTH.splitlines()}
    assert mixed == {each.shown.strip() for each in conflicts(pair[0])} != set()


@pytest.mark.parametrize("meet", [edit_during_a_checkpoint, edit_on_a_reader])
def test_the_merge_replaces_what_was_listed_meanwhile(pair, meet, monkeypatch):
    """One conflict remains, with both values as they were written."""
    desk, laptop = pair
    put(desk, NOTE("2.5", ""))
    meet(*pair, monkeypatch)
    monkeypatch.undo()

    install(laptop, desk)

    assert result(pair) == (BOTH, 1)
