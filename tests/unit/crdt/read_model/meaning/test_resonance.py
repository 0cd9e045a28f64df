"""A note's digest and its passages count together, in search and for related notes."""

import pytest

from crdt.graph.commands import PutBody, PutNode
from crdt.read_model.meaning import vector_search
from crdt.read_model.meaning.embeddings import VectorKind
from crdt.read_model.meaning.ranking import VectorQuery
from tests.support.circles.stand_in_model import vector
from tests.unit.crdt.read_model.meaning.test_embeddings import shelf
from tests.unit.crdt.read_model.meaning.test_queue_pages import drain


def note(key, *words):
    """Return the commands for a note with a passage for each word."""
    body = "\n\n".join(f"{word} " * 40 for word in words)
    return PutNode(key, key), PutBody(key, body)


def test_a_resonance_is_the_same_however_a_node_became_a_candidate(monkeypatch):
    """That of a label is its cosine; a note's has its digest and its best passage."""
    monkeypatch.setattr(vector_search, "_MORE_CANDIDATES", 0)
    with shelf() as held:
        held.model(kind=VectorKind.STATIC)
        held.do(PutNode("label", "zebra"), *note("late", "aaaa", "bbbb", "zebra"))
        held.do(*note("both", "aaaa", "zebra"), *note("none", "cccc", "dddd"))
        drain(held)
        query = VectorQuery(vector("zebra horse"), 1)

        hits = held.reader.find(query, 4)

        near = {each.node.key: each.resonance for each in hits}
        assert near["label"] == held.reader.nearest(query, 1)[0][1]
        assert near["both"] > near["late"] + 0.05
        assert near["late"] > 0.6
        assert held.reader.resonances(query, [*near]) == near
        (best,) = held.reader.find(query, 1)
        assert best.resonance == near[best.node.key]


def test_notes_are_related_by_what_they_say_after_their_digests():
    """The resonance is the same in both directions."""
    with shelf() as held:
        held.model(kind=VectorKind.STATIC)
        held.do(*note("one", "aaaa", "bbbb", "zebra", "zebra", "zebra"))
        held.do(*note("two", "cccc", "dddd", "zebra", "zebra", "zebra"))
        held.do(*note("far", "eeee", "ffff", "gggg"))
        drain(held)

        ((other, near),) = held.reader.resonant("one", limit=5, threshold=0.2)
        ((_, back),) = held.reader.resonant("two", limit=5, threshold=0.2)

        assert (other.key, near) == ("two", pytest.approx(back))


def test_related_notes_come_before_bare_names():
    """A thought that is only a label is no bare name."""
    with shelf() as held:
        held.model(kind=VectorKind.STATIC)
        held.do(PutNode("own", "zebra"), PutNode("idea", "zebra on the road"))
        held.do(PutNode("tag", "zebra", type="tag"))
        drain(held)

        found = held.reader.resonant("own", limit=5, threshold=0.2)

        assert [node.key for node, _ in found] == ["idea", "tag"]
