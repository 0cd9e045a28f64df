"""Long bodies: how they are cut, embedded and found, by a stand-in for the model."""

from hypothesis import given
from hypothesis import strategies as st

from crdt.graph.commands import DeleteNode, PatchNode, PutBody, PutNode, RestoreNode
from crdt.graph.scope import NodeScope
from crdt.read_model.meaning.passages import MAX_PASSAGES, PASSAGE_BYTES, cut
from crdt.read_model.meaning.ranking import VectorQuery
from crdt.read_model.meaning.vector_search import VectorSearch
from tests.support.circles.stand_in_model import vector
from tests.unit.crdt.read_model.meaning.test_embeddings import (
    OTHER_TAG,
    Shelf,
    filled,
    shelf,
)

FILLING = "\n\n".join(f"w{at} " * 60 + f"e{at}." for at in range(12))
"""Twelve paragraphs without a common word."""


def embed(held: Shelf, model: int = 1, at_once: int = 100) -> list[str]:
    """Embed all that waits; return the passages that needed the model."""
    held.embed(held.queue(model), model)
    texts: list[str] = []
    while (page := held.reader.second_stage(model)).nodes:
        texts += held.embed_page(page, model, at_once)
    return texts


def found(reader: VectorSearch, text: str) -> list[tuple[str, str | None]]:
    """Return the keys of the nodes near a text, each with its nearest passage."""
    model = reader.answering_model()
    assert model is not None
    hits = reader.find(VectorQuery(vector(text), model.number), 3)
    texts = reader.read_passages(
        model.number, [each.passage for each in hits if each.passage]
    )
    return [
        (each.node.key, texts[each.passage].text if each.passage in texts else None)
        for each in hits
        if each.resonance > 0.4
    ]


words = st.text(st.sampled_from("ab. \n。é船🙂"), max_size=40)


@given(st.lists(words), st.integers(1, 80))
def test_passages_are_short_parts_of_the_body(parts: list[str], times: int) -> None:
    """They have all of it in order, but for blanks and what is beyond the limit."""
    body = "".join(parts) * times
    found = cut(body)

    at = 0
    for passage in found:
        assert passage.text == body[passage.start : passage.end]
        assert 0 < len(passage.text.encode()) <= PASSAGE_BYTES
        assert not body[at : passage.start].strip()
        at = passage.end
    if found and len(found) < MAX_PASSAGES:
        assert not body[at:].strip()
    if not found:
        assert len(body.strip().encode()) <= PASSAGE_BYTES


def test_the_greatest_body_has_a_limited_number_of_passages() -> None:
    """Four megabytes without any blank, or of blanks, are no more work than that."""
    assert len(cut("船" * 1_300_000)) == MAX_PASSAGES
    assert cut(" " * 4_000_000) == []


def test_what_a_long_body_says_late_is_found_with_its_passage() -> None:
    """The hit names the passage, and a node is found once."""
    with shelf() as held:
        filled(held)
        crossing = "a zebra crosses the road " * 10
        held.do(PutBody("bus", f"{FILLING}\n\n{crossing}"))
        embed(held, at_once=5)

        assert found(held.reader, "zebra crosses") == [("bus", crossing.strip())]
        assert found(held.reader, "bake bread at home") == [("bread", None)]
        assert held.reader.queue_length() == 0
        with VectorSearch(held.device.database, held.replica.index) as new:
            assert found(new, "zebra crosses") == found(held.reader, "zebra crosses")


def test_a_change_costs_only_the_passages_that_are_new() -> None:
    """What stands in other paragraphs is not embedded again, wherever it moved."""
    with shelf() as held:
        filled(held)
        held.do(PutBody("bus", FILLING))
        assert len(embed(held)) == 12

        held.do(PutBody("bus", f"{'a new beginning ' * 10}\n\n{FILLING}"))

        assert len(embed(held)) == 1
        assert found(held.reader, "w11 e11")[0][0] == "bus"


def test_a_passage_that_no_longer_stands_there_is_not_shown() -> None:
    """Between a change and its embedding the node is found, but no passage named."""
    with shelf() as held:
        filled(held)
        held.do(PutBody("bus", f"a zebra crosses the road\n{FILLING}"))
        embed(held)
        held.do(PutBody("bus", f"nothing to see {FILLING}"))
        assert {text for _, text in found(held.reader, "w0")} <= {None}

        held.do(PutBody("bus", "short"))
        assert embed(held) == []
        assert found(held.reader, "w5") == []


def test_passages_of_the_trash_are_deleted() -> None:
    """They are found no more at once, gone from the store soon, and back if need be."""
    with shelf() as held:
        filled(held)
        held.do(PutBody("bus", FILLING))
        embed(held)

        held.do(DeleteNode("bus"))
        assert found(held.reader, "w5") == []
        embed(held)
        rows = held.device.database.writer.execute("SELECT count(*) FROM passage")
        assert rows.fetchall() == [(0,)]

        held.do(RestoreNode("bus"))
        embed(held)
        assert found(held.reader, "w5")[0][0] == "bus"


def test_passages_are_those_of_the_model_that_answers() -> None:
    """After a change of the model all are embedded anew, and no old one is left."""
    with shelf() as held:
        filled(held)
        held.do(PutBody("bus", FILLING), PatchNode("bus", label="tram"))
        count = len(embed(held))
        new = held.model(OTHER_TAG)
        held.embed(held.queue(new), new)
        assert found(held.reader, "w5")[0][0] == "bus"
        held.settle(new)

        assert len(embed(held, new)) == count
        assert found(held.reader, "w5")[0][0] == "bus"
        rows = held.device.database.writer.execute("SELECT count(*) FROM passage")
        assert rows.fetchall() == [(count,)]


def test_only_the_network_that_is_asked_for_is_searched() -> None:
    """Passages of nodes of another type or network are left out."""
    with shelf() as held:
        filled(held)
        held.do(PutNode("tea", "tea", type="drink"), PutBody("tea", FILLING))
        embed(held)

        def keys(node_type: str) -> list[str]:
            asked = held.reader.find(
                VectorQuery(vector("w5"), 1, [NodeScope.of(node_type)]), 3
            )
            return [each.node.key for each in asked if each.resonance > 0.4]

        assert keys("drink") == ["tea"]
        assert keys("food") == []
