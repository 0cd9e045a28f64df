"""Generates random graphs of any size; a seed gives the same bytes on every machine."""

import json
import random
from collections.abc import Iterator, Sequence
from itertools import accumulate
from typing import Final

from mnemonic import Mnemonic

_WORDS: Final = 20_000
_LABEL_WORDS: Final = 5, 12
_LINES_A_CHUNK: Final = 500


def key(number: int) -> str:
    """Return the key of node `number`: 16 characters in random order."""
    return f"{(number * 0x9E3779B97F4A7C15 + 0x1234567) % 2**64:016x}"


class Vocabulary:
    """A few frequent English words and many rare made-up ones (Zipf's law)."""

    def __init__(self, seed: int) -> None:
        rng = random.Random(f"words {seed}")
        syllables = [c + v for c in "bdfgklmnprstvz" for v in "aeiou"]
        self.words = list(Mnemonic("english").wordlist)
        rng.shuffle(self.words)
        self.words += [
            "".join(rng.choices(syllables, k=rng.randint(2, 4)))
            for _ in range(_WORDS - len(self.words))
        ]
        self._weights = list(accumulate(1 / (rank + 10) for rank in range(_WORDS)))

    def sentence(self, rng: random.Random, count: int | None = None) -> str:
        """Return `count` random words; by default as many as a label has."""
        count = rng.randint(*_LABEL_WORDS) if count is None else count
        return " ".join(rng.choices(self.words, cum_weights=self._weights, k=count))


def batch_lines(nodes: int, seed: int) -> Iterator[bytes]:
    """Yield chunks of `POST /v1/batch` lines: each node, then its two edges."""
    rng = random.Random(f"graph {seed}")
    vocabulary = Vocabulary(seed)
    chunk: list[str] = []
    for line in _lines(nodes, rng, vocabulary):
        chunk.append(line)
        if len(chunk) == _LINES_A_CHUNK:
            yield "".join(chunk).encode()
            chunk = []
    yield "".join(chunk).encode()


def node_lines(
    name: str, targets: Sequence[str], rng: random.Random, vocabulary: Vocabulary
) -> Iterator[str]:
    """Yield the line of a node, and of an edge to each of at most two targets."""
    metadata = {"source": "bench", "rank": rng.randrange(100)}
    label = vocabulary.sentence(rng)
    node = {"op": "put_node", "key": name, "label": label, "metadata": metadata}
    yield json.dumps(node) + "\n"
    for kind, target in zip(("child", "related"), targets, strict=False):
        ends = {"op": "put_edge", "from": name, "to": target, "type": kind}
        yield json.dumps(ends | {"metadata": {"rank": rng.randrange(100)}}) + "\n"


def _lines(nodes: int, rng: random.Random, vocabulary: Vocabulary) -> Iterator[str]:
    for number in range(nodes):
        earlier = [key(rng.randrange(number)) for _ in range(2 if number else 0)]
        yield from node_lines(key(number), earlier, rng, vocabulary)
