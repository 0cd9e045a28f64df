"""Canvases that two devices change while apart."""

import json

import pytest

from crdt.graph.commands import PutNode
from crdt.read_model.graph_view import visible_node
from crdt.store.erasures import ErasureKind, read_erased_files
from crdt.store.sources.merge_bases import base_files
from tests.support.replicas.exchanging import give
from tests.support.replicas.mirrored import exchange, with_folders
from tests.support.replicas.other_files import canvas, card


def cards(one):
    return {
        path: sorted(each["id"] for each in json.loads(text)["nodes"])
        for path, text in one.read().items()
    }


@pytest.mark.parametrize("saves", [0, 1, 50])
def test_cards_of_both_are_in_one_canvas(two, saves):
    """The base outlasts many saves; with none, a change has not been read yet."""
    for keys in ("a", "ab"):
        two[0].write("p.canvas", canvas(*map(card, keys)))
        exchange(*two)
    for one, key in zip(two, "cd", strict=True):
        one.pass_days(1)
        kept = map(card, "a" if key == "c" else "ab")
        one.write("p.canvas", text := canvas(*kept, card(key, y=-1)))
        for number in range(saves):
            one.write("p.canvas", text.replace("-1", str(number)))
            one.settle()
    two[0].settle()
    give(two[0].device, two[1].device)
    exchange(*two)
    assert two[0].read() == two[1].read()
    assert cards(two[0]) == {"p.canvas": ["a", "c", "d"]}


def places(one):
    return {e["id"]: e["x"] for e in json.loads(one.read()["p.canvas"])["nodes"]}


def save(one, **places):
    one.write("p.canvas", canvas(*(card(key, x=x) for key, x in places.items())))
    one.settle()


@pytest.mark.parametrize("who", [0, 1])
def test_a_return_to_earlier_cards_is_an_edit(two, who):
    """Whichever description the graph keeps, the deleted card stays deleted."""
    for cards in ({"a": 0}, {"a": 0, "b": 0}):
        save(two[who], **cards)
        exchange(*two)
    save(two[who], a=0)
    save(two[1 - who], a=0, b=0, c=0)
    exchange(*two)
    assert [(places(e), e.conflicts()) for e in two] == [({"a": 0, "c": 0}, [])] * 2


@pytest.mark.parametrize("side", ["first", "second"])
@pytest.mark.parametrize("edit", ["none", "seen", "unseen", "by a late device"])
def test_settling_decides_only_what_was_disputed(side, edit):
    """Cards that were merged stay, and so do edits that were made since."""
    with with_folders(3) as (laptop, desk, late):
        save(laptop, shed=0)
        exchange(laptop, desk, late)
        save(laptop, shed=1, pump=0)
        save(desk, shed=2, gate=0)
        exchange(laptop, desk)
        wanted = places(laptop)
        assert wanted.keys() == {"shed", "pump", "gate"}
        if edit != "none":
            del wanted["pump"]
            wanted |= {"gate": 5, "well": 0}
            save(desk, **wanted)
        if edit in ("seen", "by a late device"):
            exchange(laptop, desk)
        give(laptop.device, late.device)
        late.settle()
        # The late device never had the merged version, and is the first to merge.
        chooser = late if edit == "by a late device" else laptop
        chooser.keep(side)
        chooser.settle()
        exchange(laptop, desk, late)

        if side == "second":
            wanted["shed"] = 3 - wanted["shed"]
        for each in laptop, desk, late:
            assert (places(each), each.conflicts()) == (wanted, [])
            assert each.read() == {"p.canvas": laptop.read()["p.canvas"]}


def test_erasing_reaches_the_bases(two):
    """Their bytes go with the other erased files."""
    laptop = two[0]
    for key in ("secret", "public"):
        laptop.write("p.canvas", canvas(card(key)))
        laptop.settle()
    assert laptop.replica.read_store(base_files) == laptop.files.files.keys()
    laptop.replica.erasures.erase(
        ["p.canvas"], ErasureKind.VERSIONS, laptop.device.now_ms
    )
    laptop.replica.erasures.step(laptop.device.now_ms)
    assert not laptop.replica.read_store(base_files)
    assert next(iter(laptop.files.files)) in laptop.replica.read_store(
        read_erased_files
    )


def test_a_restored_version_is_not_merged_away(two):
    """Its author may not have known the later one, so that stays as a copy."""
    laptop = two[0]
    laptop.write("p.canvas", canvas(card("a")))
    laptop.settle()
    first = visible_node(laptop.replica, "p.canvas").metadata["file"]
    laptop.write("p.canvas", canvas(card("b")))
    exchange(*two)
    laptop.do(PutNode("p.canvas", "p.canvas", "file", {"file": first}))
    exchange(*two)
    assert [[*cards(each).values()] for each in two] == [[["b"], ["a"]]] * 2


@pytest.mark.parametrize("days", [0, 6])
def test_a_stale_save_keeps_the_arrived_card_in_a_conflict(two, days):
    """Keeping the second version gives both cards."""
    save(two[0], a=0)
    exchange(*two)
    save(two[1], a=0, b=0)
    exchange(*two)
    two[0].device.now_ms += days * 86_400_000

    save(two[0], a=0, c=0)
    exchange(*two)

    assert places(two[1]) == {"a": 0, "c": 0}
    two[1].keep("second")
    exchange(*two)
    assert [(places(e), e.conflicts()) for e in two] == [
        (dict.fromkeys("abc", 0), [])
    ] * 2
