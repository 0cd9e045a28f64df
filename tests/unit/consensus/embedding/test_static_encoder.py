"""Static vectors, distilled from the real models."""

import pytest

from consensus.embedding import static_encoder
from consensus.embedding.numpy_encoder import NumpyEncoder
from consensus.embedding.published_models import ENGLISH, MULTILINGUAL
from consensus.embedding.static_encoder import StaticEncoder
from consensus.embedding.vector_check import similarity
from tests.unit.consensus.embedding.test_worker import embedding, folder_of

PASSAGES = ("The horse and the donkey are in the stable.", "The bank lends money.")


@pytest.mark.parametrize(
    ("model", "word", "stop_word"),
    [(ENGLISH, "donkey", "the"), (MULTILINGUAL, "Pferd", "und")],
    ids=["english", "multilingual"],
)
def test_common_words_and_punctuation_count_little(model, word, stop_word):
    """A text without words has no direction."""
    exact = NumpyEncoder(folder_of(model))
    encoder = StaticEncoder(exact.tokenizer, exact.embed_pieces)
    alone = encoder.encode([word])

    assert similarity(alone, encoder.encode([f"{stop_word} {word}"])) > 9_700
    assert encoder.encode([f"({word})!"]) == alone
    assert not any(encoder.encode(["?!"]))


def test_a_piece_goes_through_the_transformer_once(monkeypatch):
    """Unless there are too many to keep."""
    exact, seen = NumpyEncoder(folder_of(ENGLISH)), []

    def embed_pieces(pieces):
        seen.extend(pieces)
        return exact.embed_pieces(pieces)

    encoder = StaticEncoder(exact.tokenizer, embed_pieces)
    seen.clear()
    first = encoder.encode(["zebra donkey zebra"])
    encoder.encode(["donkey", "zebra"])
    assert len(seen) == 2

    monkeypatch.setattr(static_encoder, "MOST_PIECES", 1)
    assert similarity(encoder.encode(["zebra donkey zebra"]), first) > 9_990
    assert len(seen) == 4


@pytest.mark.parametrize("is_exact", [False, True])
async def test_a_query_finds_a_static_passage_by_other_words(is_exact):
    """The worker makes them with either encoder, and they are not the transformer's."""
    async with embedding(folder_of(ENGLISH)) as embedder:
        query, full = await embedder.embed(["farm animals", PASSAGES[0]], is_exact=True)
        near, far = await embedder.embed(PASSAGES, is_static=True, is_exact=is_exact)

    assert similarity(query, near) > similarity(query, far) + 1_500
    assert 4_000 < similarity(near, full) < 9_000
