"""The two stages of the embedding queue, and vectors that equal texts share."""

import json
from pathlib import Path

from crdt.graph.commands import PutBody, PutNode
from crdt.read_model.meaning import embeddings
from crdt.read_model.meaning.model_input import (
    QUICK_BYTES,
    beginning,
    text_hash,
    without_markup,
)
from crdt.store.erasures import ErasureKind
from tests.support.circles.stand_in_model import vector
from tests.support.replicas.replicas import START_MS
from tests.unit.crdt.read_model.meaning.test_embeddings import shelf
from tests.unit.crdt.read_model.meaning.test_passages import FILLING, found
from transport.space_sync import frames

GOLDEN = Path(__file__).parents[4] / "vectors" / "vector-sharing.json"


def drain(held):
    """Embed all that waits; return the texts that needed the model, in order."""
    texts = []
    for stage in (held.reader.first_stage, held.reader.second_stage):
        while (page := stage(1)).nodes:
            texts += held.embed_page(page, at_once=5)
    return texts


def test_no_text_is_embedded_twice():
    """Equal labels and passages share a vector, also if their URLs differ."""
    with shelf() as held:
        held.model()
        for key in "ab":
            link = f"[the manual](https://example.org/{key})"
            held.do(PutNode(key, key), PutBody(key, f"{link}\n\n{FILLING}"))
            held.do(PutNode(f"{key}2", "the same label"))
        texts = drain(held)

        assert len(texts) == len(set(texts))
        assert {key for key, _ in found(held.reader, "w5")} == {"a", "b"}
        held.do(
            PutNode("c", "a"), PutBody("c", FILLING), PutNode("d", "the same label")
        )
        assert not set(drain(held)) & set(texts)


def test_quick_vectors_come_first_and_recent_notes_next():
    """In the end each note has the vector of its full text."""
    with shelf() as held:
        held.model()
        for key, day in (("old", 1), ("new", 3), ("middle", 2)):
            commands = [PutNode(key, key), PutBody(key, FILLING)]
            held.replica.apply(commands, START_MS + day * 86_400_000)
        quick = held.embed_page(held.reader.first_stage(1))
        assert [len(each) for each in quick] == [QUICK_BYTES] * 3
        assert len(held.near("w0")) == 3
        assert held.reader.backlog() == embeddings.Backlog(0, 3)

        full = [each for each in drain(held) if "\n" in each]

        assert [each.split()[0] for each in full] == ["new", "middle", "old"]
        store, number = held.device.database.writer, held.reader.number("new")
        assert embeddings.vector_of(store, 1, number) == vector(full[0])


def test_what_is_erased_while_it_is_embedded_is_not_stored():
    """The vectors and hashes of its texts do not come back after the scrub."""
    with shelf() as held:
        held.model()
        held.do(PutNode("a", "a"), PutBody("a", FILLING))
        held.embed_page(held.reader.first_stage(1))
        page = held.reader.second_stage(1)
        held.replica.erasures.erase(["a"], ErasureKind.NODE, START_MS)
        for _ in range(20):
            held.replica.erasures.step(START_MS)

        held.embed_page(page)

        for table in ("vector", "passage", "passage_queue"):
            rows = held.device.database.writer.execute(f"SELECT * FROM {table}")
            assert rows.fetchall() == []


def test_inputs_and_frames_are_the_documented_ones():
    """Devices of different versions must derive the same hashes and bytes."""
    golden = json.loads(GOLDEN.read_text(encoding="utf-8"))
    for each in golden["inputs"]:
        assert without_markup(each["markdown"]) == each["passage"]
        assert text_hash(each["passage"]).hex() == each["hash"]
        assert beginning(each["markdown"]) == each["quick"]
    hashes = tuple(bytes.fromhex(each["hash"]) for each in golden["inputs"][:2])
    messages = (
        frames.EmbeddingState(b"modeltag", is_computing=True, computed=300),
        frames.VectorsWanted(7, b"modeltag", hashes),
        frames.VectorsGiven(7, (bytes([127, 0, 255]), b"")),
    )
    assert [frames.encode(each).hex() for each in messages] == golden["frames"]
