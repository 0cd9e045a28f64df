"""Measures whether words that Snowball gives one stem find each other.

The folder is a copy of https://github.com/snowballstem/snowball-data. For each language
that the search stems, all its words are indexed. A pair is a random word
and another one with its stem; it is found if a search for the first matches the second.
"""

import argparse
import random
import statistics
import sys
import time
from collections import defaultdict
from pathlib import Path
from typing import Final

import apsw

from crdt.graph.records import DEFAULT_NETWORK, DEFAULT_NODE_TYPE, Node
from crdt.ids import NodeKey
from crdt.index.vocabulary import Vocabulary
from crdt.read_model.text_search.languages import STEMMED_LANGUAGES, stop_words
from crdt.read_model.text_search.query_words import query_words
from crdt.read_model.text_search.text_index import replace_texts, update_vocabulary
from crdt.read_model.text_search.text_search import TextSearch
from crdt.read_model.text_search.word_forms import WordForms

_TABLE: Final = (
    "CREATE VIRTUAL TABLE node_text USING fts5 (label, body, properties, content = '',"
    " tokenize = \"unicode61 remove_diacritics 0 categories 'L* M* N* Co'\")"
)
_NODE: Final = Node(NodeKey("0"), "", DEFAULT_NODE_TYPE, {}, DEFAULT_NETWORK, 0, 0, 1)
_GOAL: Final = 0.97


def main() -> int:
    """Print a line for each language; return 1 if one is below 97 %."""
    parser = argparse.ArgumentParser("bench.stems", description=__doc__)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--pairs", type=int, default=1_000, help="in each language")
    parser.add_argument("--languages", nargs="+", default=sorted(STEMMED_LANGUAGES))
    parser.add_argument("--missed", action="store_true", help="list the missed pairs")
    options = parser.parse_args()
    for language in options.languages:
        if not (options.folder / language / "voc.txt").is_file():
            parser.error(f"{options.folder} has no {language}/voc.txt")
    least = 1.0
    for language in options.languages:
        missed, times = _measure(options.folder / language, options.pairs)
        share = 1 - len(missed) / options.pairs
        least = min(least, share)
        sys.stdout.write(
            f"{language:12}{share:7.1%} found, CPU {statistics.median(times):.1f} ms"
            f" (slowest {max(times):.0f}) {' '.join(missed) * options.missed}\n"
        )
    return int(least < _GOAL)


def _measure(folder: Path, pairs: int) -> tuple[list[str], list[float]]:
    """Return the missed pairs, and the milliseconds that each query took."""
    words, stems = (
        (folder / name).read_text("utf-8").splitlines()
        for name in ("voc.txt", "output.txt")
    )
    by_stem: defaultdict[str, list[int]] = defaultdict(list)
    for number, stem in enumerate(stems):
        by_stem[stem].append(number)
    connection, vocabulary = apsw.Connection(":memory:"), Vocabulary()
    connection.execute(_TABLE)
    with connection:
        # Some lists lack the frequent words by which a language is recognised.
        bodies = [*words, " ".join(stop_words([folder.name]))]
        rows = ((number, _NODE, body) for number, body in enumerate(bodies))
        replace_texts(connection, rows, are_new=True)
    update_vocabulary(connection, vocabulary)
    texts, rng = TextSearch(connection, is_scoped=False), random.Random(1)
    related = [number for each in by_stem.values() if len(each) > 1 for number in each]
    missed, times = [], []
    for one in rng.choices(related, k=pairs):
        other = rng.choice([each for each in by_stem[stems[one]] if each != one])
        started = time.process_time()
        forms = WordForms(vocabulary)
        asked = query_words(words[one], forms, texts.count, is_typing=False)
        times.append((time.process_time() - started) * 1000)
        found = texts.occurrences(asked, [other])
        if not found or len(found[other].body) < len(asked):
            missed.append(f"{words[one]}/{words[other]}")
    return missed, times


if __name__ == "__main__":
    sys.exit(main())
