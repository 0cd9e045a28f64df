"""The signs of vectors are loaded in steps, while vectors and models change."""

import pytest

from crdt.graph.commands import PatchNode, PutNode
from crdt.read_model.meaning import embeddings, ranking, vector_search
from tests.unit.crdt.read_model.meaning.test_embeddings import OTHER_TAG, filled, shelf


@pytest.fixture
def held(monkeypatch):
    """A device with some vectors, of which one step has read the first."""
    monkeypatch.setattr(vector_search, "_READ_AT_ONCE", 1)
    monkeypatch.setattr(ranking, "FEW_VECTORS", 0)  # so that the signs decide
    monkeypatch.setattr(ranking, "CANDIDATES", 1)
    with shelf() as opened:
        assert not opened.reader.load_some()  # no model answers yet
        filled(opened)
        opened.do(*(PutNode(f"z{n}", f"zebra {n}") for n in range(9)))
        opened.embed(opened.queue())
        assert opened.reader.load_some()
        yield opened


def test_a_vector_that_changes_between_steps_is_found(held):
    """It had been read before the change."""
    held.do(PatchNode("bread", label="zebra crossing"))
    held.embed(held.queue())
    while held.reader.load_some():
        pass

    assert held.near("zebra crossing", 1) == ["bread"]


def test_a_new_model_between_steps_starts_the_loading_again(held):
    """The query reads what is left."""
    model = held.model(OTHER_TAG)
    held.embed(held.queue(model), model)
    held.settle(model)

    assert held.near("bake bread at home", 1) == ["bread"]
    assert not held.reader.load_some()


def test_vectors_are_read_together_with_all_their_bytes(held):
    """SQLite joins them as texts, although they have zeros and are no UTF-8."""
    store, vectors = held.device.database.writer, [b"\0\xff\0", b"\0\0\0", b"\x80a\0"]
    ids = [each for (each,) in store.execute("SELECT id FROM vector ORDER BY id")]
    store.executemany(
        "UPDATE vector SET vector = ? WHERE id = ?", zip(vectors, ids[1:4], strict=True)
    )

    assert embeddings.all_vectors(store, 1, 1, 3) == ([2, 3, 4], b"".join(vectors))
    assert embeddings.all_vectors(store, 1, 99, 3) == ([], b"")
