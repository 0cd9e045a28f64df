"""The two stages of the embedding queue, and vectors that equal texts share."""

import json
from pathlib import Path

import pytest

from crdt.graph.commands import PutBody, PutNode
from crdt.read_model.meaning import embeddings
from crdt.read_model.meaning.embeddings import StoredModel, VectorKind
from crdt.read_model.meaning.model_input import (
    DIGEST_BYTES,
    digest,
    text_hash,
    without_markup,
)
from crdt.read_model.meaning.passages import cut
from crdt.store.erasures import ErasureKind
from tests.support.circles.stand_in_model import vector
from tests.support.replicas.replicas import START_MS
from tests.unit.crdt.read_model.meaning.test_embeddings import TAG, shelf
from tests.unit.crdt.read_model.meaning.test_passages import FILLING, found
from transport.space_sync import frames

GOLDEN = Path(__file__).parents[4] / "vectors" / "vector-sharing.json"


def drain(held, model=1):
    """Embed all that waits; return the texts that needed the model, in order."""
    texts = []
    for stage in (held.reader.first_stage, held.reader.second_stage):
        while (page := stage(model)).nodes:
            texts += held.embed_page(page, model, at_once=5)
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


def test_digests_come_first_and_the_passages_of_recent_notes_next():
    """A note is found by its digest while its passages wait."""
    with shelf() as held:
        held.model()
        for key, day in (("old", 1), ("new", 3), ("middle", 2)):
            commands = [PutNode(key, key), PutBody(key, f"{key} {FILLING}")]
            held.replica.apply(commands, START_MS + day * 86_400_000)
        digests = held.embed_page(held.reader.first_stage(1))
        assert [each.split()[0] for each in digests] == ["old.", "new.", "middle."]
        assert len(held.near("w0")) == 3
        assert held.reader.backlog() == embeddings.Backlog(0, 3)

        firsts = [each.split()[0] for each in drain(held) if "w0" in each]

        assert firsts == ["new", "middle", "old"]


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        (
            "# Mill\n\nThe wheel doesn't turn, [[a|alas]]!",
            "Mill. wheel doesn't turn alas",
        ),
        (
            "```py\nx = 1\n```\nrye $x^2$ $$y$$ %% z %% <!-- z --> ![[z.png]]",
            "Mill. rye",
        ),
        ("It costs $5 or $6", "Mill. costs 5 6"),
        ("Der Stein ist eine Last und nicht rund", "Mill. Stein Last rund"),
        ("Old stars die", "Mill. Old stars die"),
        ("हिन्दी में", "Mill. हिन्दी में"),
        ("船" * 500, "Mill. " + "船" * (DIGEST_BYTES // 3)),
        ("grinds " * 500, "Mill." + " grinds" * (DIGEST_BYTES // 7)),
        ("```\nnever closed", "Mill"),
        ("", "Mill"),
    ],
    ids=range(10),
)
def test_a_digest_has_the_label_and_the_first_words_of_prose(body, expected):
    """Stop words are those of the text's language, and a bare label stays as it is."""
    assert digest("Mill", body) == expected


def test_a_picture_within_a_text_is_not_embedded():
    """Otherwise all notes with such pictures are related, and their words are lost."""
    body = f"Wheel\n\n![](data:image/png;base64,{'iVBO/w0K' * 50_000})\n\nRye flour"

    passages = cut(body)

    assert digest("Mill", body) == "Mill. Wheel Rye flour"
    assert "iVBO" not in str(passages)
    assert body[passages[-1].start : passages[-1].end].endswith("Rye flour")


def test_a_passage_and_a_label_never_share_a_vector():
    """Neither in the store nor with other devices: a passage's may be static."""
    with shelf() as held:
        held.model(kind=VectorKind.STATIC)
        held.do(PutNode("a", "a"), PutBody("a", FILLING))
        note, *_, passage = drain(held)
        hashes = [text_hash(note), text_hash(passage)]
        tag = held.reader.answering_model().sharing_tag

        assert held.reader.vectors_by_hash(tag, hashes) == [vector(note), b""]
        assert held.reader.vectors_by_hash(TAG, hashes) == [b"", b""]
        held.do(PutNode("b", passage))
        assert drain(held) == [passage]


def test_an_upgrade_embeds_bodies_again_but_no_labels():
    """The vectors of the former kind answer meanwhile, and are deleted in the end."""
    with shelf() as held:
        held.model(kind=VectorKind.FULL)
        held.do(PutNode("a", "a"), PutBody("a", FILLING), PutNode("b", "a label"))
        before = drain(held)
        new = held.model(kind=VectorKind.STATIC)

        again = drain(held, new)

        assert "a label" not in again
        assert again[-12:] == before[-12:]
        assert held.reader.answering_model().kind is VectorKind.FULL
        held.settle(new)
        assert found(held.reader, "w5")[0][0] == "a"
        store = held.device.database.writer
        assert store.execute("SELECT count(*) FROM passage").get == 12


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
        assert digest("Mill", each["markdown"]) == each["digest"]
    assert golden["sharing_tags"] == {
        kind.name: StoredModel(1, b"modeltag", "", kind).sharing_tag.hex()
        for kind in VectorKind
    }
    hashes = tuple(bytes.fromhex(each["hash"]) for each in golden["inputs"][:2])
    messages = (
        frames.EmbeddingState(b"modeltag", is_computing=True, computed=300),
        frames.VectorsWanted(7, b"modeltag", hashes),
        frames.VectorsGiven(7, (bytes([127, 0, 255]), b"")),
    )
    assert [frames.encode(each).hex() for each in messages] == golden["frames"]
