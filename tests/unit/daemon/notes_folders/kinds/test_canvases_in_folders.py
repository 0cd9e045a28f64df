"""Canvases that two devices change while apart."""

import json

import pytest

from crdt.graph.commands import PutNode
from crdt.read_model.graph_view import visible_node
from crdt.store.erasures import ErasureKind, read_erased_files
from crdt.store.sources.merge_bases import base_files
from tests.support.replicas.exchanging import give
from tests.support.replicas.mirrored import exchange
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


def test_a_contradiction_keeps_the_other_version_whole(two):
    """All else is merged."""
    two[0].write("p.canvas", canvas(card("a")))
    exchange(*two)
    texts = [canvas(card("a", text=key), card(key)) for key in "bc"]
    for one, text in zip(two, texts, strict=True):
        one.write("p.canvas", text)
    exchange(*two)
    copy, merged = two[0].read().values()
    assert (copy in texts, cards(two[1])["p.canvas"]) == (True, ["a", "b", "c"])
    assert {json.loads(e)["nodes"][0]["text"] for e in (copy, merged)} == {"b", "c"}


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
