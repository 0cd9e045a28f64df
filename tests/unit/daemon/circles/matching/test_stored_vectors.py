"""The store has the vectors of the notes that are compared, and no others."""

import pytest

from crdt.errors import StoreError
from crdt.graph.commands import PutBody, PutNode
from crdt.read_model.meaning import embeddings
from crdt.store.circles.circles import (
    CircleMembershipState,
    StoredCircle,
    write_circle,
    write_circle_state,
)
from crdt.store.circles.match_vectors import (
    delete_vectors_of_left_circles,
    read_note_vectors,
)
from daemon.circles.matching.note_index import indexed_note
from daemon.circles.matching.stored_vectors import vectors_of_notes
from daemon.circles.matching.text_vectors import TextVectors
from tests.support.replicas.replicas import Device

MODEL, CIRCLES = b"model...", (b"a" * 32, b"b" * 32)


class Store:
    """The store of a person who is in two circles."""

    def __init__(self, replica):
        self.replica, self.is_full = replica, False
        for each in CIRCLES:
            circle = StoredCircle(each, b"", b"")
            replica.write_store(
                lambda store, circle=circle: write_circle(store, circle)
            )

    async def read(self, read):
        return self.replica.read_store(read)

    async def write(self, write):
        if self.is_full:
            raise StoreError("The disk is full.")
        self.replica.write_store(write)

    def put(self, key, title, body):
        """Write a note; return its compared texts."""
        self.replica.apply([PutNode(key, title), PutBody(key, body)], 1)
        return indexed_note(key, title, body).texts

    def leave(self, circle):
        def write(store):
            write_circle_state(store, circle, CircleMembershipState.LEFT)
            delete_vectors_of_left_circles(store)

        self.replica.write_store(write)

    def vectors(self):
        found = self.replica.read_store(lambda each: read_note_vectors(each, MODEL))
        return {(name.key, each.vector.decode()) for name, each in found.items()}


@pytest.fixture
def store(tmp_path):
    with Device(tmp_path).running() as replica:
        yield Store(replica)


async def started(store, texts, model=MODEL):
    """Return the stored vectors and those in memory, as after a start."""
    stored, memory = vectors_of_notes(store, model), TextVectors(None, None)
    await stored.follow(texts, memory)
    return stored, memory


def embedded(texts):
    return {text: text.encode() for text in texts.values()}


async def test_a_start_finds_unchanged_texts_of_its_own_model(store):
    """The vector of a changed text is deleted, and a copy of a text gets its own."""
    texts = store.put("a", "Tea", "It is green.")
    await (await started(store, texts))[0].save(embedded(texts))
    texts = store.put("a", "Tea", "It is black.") | store.put("b", "Tea", "")

    _, of_other_model = await started(store, texts, b"other...")
    _, memory = await started(store, texts)

    assert (memory.get("Tea"), of_other_model.get("Tea")) == (b"Tea", b"")
    assert store.vectors() == {("a", "Tea"), ("b", "Tea")}


@pytest.mark.parametrize("model_of_search", [MODEL, b"other..."])
async def test_search_lends_its_vectors_of_the_same_model(store, model_of_search):
    """They are not stored a second time."""
    texts = store.put("a", "Tea", "It is green.")
    _, digest = texts.values()

    def embed(connection):
        model = embeddings.add_model(connection, model_of_search, "folder").number
        (node,) = embeddings.next_in_queue(connection, model, 1)
        made = embeddings.NewVector(node.node, node.text_hash, b"of search")
        embeddings.store_vectors(connection, model, [made])

    store.replica.write_store(embed)
    stored, memory = await started(store, texts)
    await stored.save(embedded(texts))

    is_same = model_of_search == MODEL
    assert memory.get(digest) == (b"of search" if is_same else b"")
    assert (("a", digest) not in store.vectors()) == is_same


async def test_a_text_that_went_while_it_was_embedded_gets_no_vector(store):
    """It may have been erased."""
    texts = store.put("a", "Bank", "The code is secret.")
    stored, _ = await started(store, texts)
    store.put("a", "Bank", "It is closed.")

    await stored.save(embedded(texts))

    assert store.vectors() == {("a", "Bank")}


async def test_vectors_stay_until_the_last_circle_is_left(store):
    """One that is finished afterwards is not stored."""
    early, late = store.put("a", "Tea", ""), store.put("b", "Milk", "")
    stored, _ = await started(store, early | late)
    await stored.save(embedded(early))

    store.leave(CIRCLES[0])
    assert store.vectors() == {("a", "Tea")}
    store.leave(CIRCLES[1])
    await stored.save(embedded(late))
    assert store.vectors() == set()


async def test_a_full_disk_is_only_logged(store, caplog):
    """Matches then come from memory."""
    texts = store.put("a", "Tea", "")
    stored, _ = await started(store, texts)
    store.is_full = True

    await stored.save(embedded(texts))

    assert "were not saved: StoreError" in caplog.text
