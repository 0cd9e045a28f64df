"""Measures matches and the map: `python -m bench.study_group VAULT... [--book]`.

Each VAULT is one person's folder of notes, or its git directory. All post what the
preview ticks, with the default excerpts. The rule, the matches and the map are the
product's, in one process. `study_oracles` says how they are judged.

With `--book`, the vaults are notes on one book, whose paths have the chapter's number,
and the people post their headings. The last line is JSON; a figure is null if this kind
of circle does not give it.
"""

import argparse
import json
import statistics
import sys
import time
from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from itertools import cycle, islice
from pathlib import Path
from typing import Final

import msgspec

from bench import study_oracles as oracles
from bench.study_vaults import StudyPost, posts_of
from consensus.embedding.model_folder import find_model
from consensus.embedding.numpy_encoder import NumpyEncoder
from consensus.embedding.onnx_encoder import OnnxEncoder
from consensus.records.contribution import contribute
from consensus.rule.invitations import InviteTree
from consensus.rule.parameters import Preset
from consensus.rule.resonance import consensus
from consensus.views.topic_map import TopicMap, topic_map
from crdt.ids import NodeKey
from daemon.circles.matching.comparison import ComparedNotes, ComparedPosts, Comparison
from daemon.circles.matching.note_index import IndexedNote, indexed_note
from daemon.circles.matching.post_index import IndexedPost, indexed_post
from daemon.circles.publishing.note_excerpts import compared_text

_CIRCLE: Final = bytes(32)
_BATCH: Final = 32
_MANY_POSTS: Final = 10_000
_TIMED_NOTES: Final = 50
_FIGURES: Final = (
    "match_recall",
    "match_confirmed",
    "links_confirmed",
    "pure_topics",
    "parents_within_chapter",
)


class StudyCircle:
    """The posts of all people, and the topics and the map that follow from them."""

    def __init__(self, rows: Sequence[StudyPost], preset: Preset, model: Path) -> None:
        self.judged: Final = [each.judged for each in rows]
        self.dimension: Final = preset.value.dimension
        self._rows, self._exact = rows, NumpyEncoder(model)
        drafts = [each.offered.draft for each in rows]
        self._titles = self._embedded(self._exact.encode, (e.title for e in drafts))
        at = {(e.judged.person, e.offered.draft.source): n for n, e in enumerate(rows)}
        records, self.posts = [], list[IndexedPost]()
        self.links: Final = set[oracles.Pair]()
        for n, (draft, note) in enumerate(zip(drafts, self.judged, strict=True)):
            record = contribute(
                _CIRCLE,
                note.person.to_bytes(32),
                n.to_bytes(16),
                n,
                text=draft.title,
                model=bytes(8),
                vector=self._titles[draft.title],
                epoch=0,
            )
            linked = [at[note.person, each] for each in draft.links]
            self.links.update((n, each) for each in linked)
            post = msgspec.structs.replace(
                indexed_post(record, None),
                parent=draft.parent and at[note.person, draft.parent].to_bytes(16),
                links=[each.to_bytes(16) for each in linked],
                excerpt=draft.excerpt,
                compared=compared_text(draft.title, draft.excerpt),
            )
            records.append(record)
            self.posts.append(post)
        nodes = consensus(_CIRCLE, preset, InviteTree({}), records).nodes
        self.numbers: Final = {each.id: n for n, each in enumerate(self.posts)}
        self.labels: Final = {each.key: each.label for each in nodes}
        self.topics: Final = {
            e.key: [*map(self.numbers.__getitem__, e.members)] for e in nodes
        }
        self.map: Final[TopicMap] = topic_map(
            {e.key: e.members for e in nodes}, self.posts
        )

    def comparisons(self) -> list[Comparison]:
        """Return each person's comparison of own notes with others' posts; a note's key
        is the number of its post.
        """
        notes = [
            indexed_note(NodeKey(str(n)), each.offered.draft.title, each.judged.body)
            for n, each in enumerate(self._rows)
        ]
        texts = [e.compared for e in notes] + [e.compared for e in self.posts]
        approximate = OnnxEncoder(self._exact, 1).encode
        self.vectors = self._titles | self._embedded(approximate, filter(None, texts))
        people = sorted({each.person for each in self.judged})
        return [self._comparison(person, notes) for person in people]

    def vector(self, text: str) -> bytes:
        """Return the vector that `comparisons` computed for a text, or empty bytes."""
        return self.vectors.get(text, b"")

    def _comparison(self, person: int, notes: Sequence[IndexedNote]) -> Comparison:
        rows = [*zip(self.judged, notes, self.posts, strict=True)]
        own = [note for judged, note, _ in rows if judged.person == person]
        others = [post for judged, _, post in rows if judged.person != person]
        return Comparison(
            ComparedNotes(own, self.vector, self.dimension),
            ComparedPosts(others, self.vector, self.dimension),
        )

    def _embedded(
        self, encode: Callable[[Sequence[str]], bytes], texts: Iterable[str]
    ) -> dict[str, bytes]:
        ordered, size = sorted({*texts}, key=lambda e: (len(e), e)), self.dimension
        starts = range(0, len(ordered), _BATCH)
        joined = b"".join(encode(ordered[at : at + _BATCH]) for at in starts)
        return {e: joined[n * size : (n + 1) * size] for n, e in enumerate(ordered)}


def main() -> int:
    """Measure, and print the figures; return the exit status."""
    parser = argparse.ArgumentParser("python -m bench.study_group", description=__doc__)
    parser.add_argument("vaults", metavar="VAULT", nargs="+", type=Path)
    parser.add_argument("--book", action="store_true", help="post headings")
    presets = [each.name.lower() for each in Preset]
    parser.add_argument("--preset", choices=presets, default="strict")
    parser.add_argument("-v", action="store_true", help="print the matches and the map")
    asked = parser.parse_args()
    preset = Preset[asked.preset.upper()]
    name = preset.value.model
    if (model := find_model(name)) is None:
        parser.error(f"the model is missing: fractality model --download {name}")
    if absent := [str(each) for each in asked.vaults if not each.is_dir()]:
        parser.error(f"no such folder: {', '.join(absent)}")
    own = [posts_of(n, e, is_book=asked.book) for n, e in enumerate(asked.vaults)]
    _say(f"posts: {[len(each) for each in own]}")
    circle = StudyCircle([post for each in own for post in each], preset, model)
    reasons = Counter(each.reason for each in circle.map.places.values())
    _say(f"topics: {len(circle.topics)}; reasons of their places: {dict(reasons)}")
    if asked.v:
        _print_map(circle, None, 0)
        for group in circle.map.groups:
            _say(f"similar: {'; '.join(circle.labels[key] for key in group)}")
    verdicts, more = (
        (_of_book(circle), {}) if asked.book else _of_vaults(circle, is_verbose=asked.v)
    )
    figures: dict[str, float | None] = dict.fromkeys(_FIGURES)
    for figure, each in verdicts.items():
        _say(f"{figure}: {sum(each)} of {len(each)}")
        figures[figure] = round(sum(each) / len(each), 3) if each else None
    _say(json.dumps({"what": "study_group", **figures, **more}))
    return 0


def _of_vaults(
    circle: StudyCircle, *, is_verbose: bool
) -> tuple[Mapping[str, Sequence[bool]], Mapping[str, float]]:
    notes, comparisons = circle.judged, circle.comparisons()
    matches = [match for each in comparisons for match in each.all_matches()]
    shown = {(int(each.note.key), circle.numbers[each.post.id]) for each in matches}
    for each in matches if is_verbose else ():
        rows = int(each.note.key), circle.numbers[each.post.id]
        people = " ".join(str(notes[row].person) for row in rows)
        _say(f"{each.score:.2f} {people} {each.note.compared} || {each.post.compared}")
    edges = [(circle.topics[one], circle.topics[two]) for one, two in circle.map.links]
    verdicts = {
        "match_recall": [each in shown for each in sorted(oracles.same_names(notes))],
        "match_confirmed": oracles.confirmed(notes, sorted(shown)),
        "links_confirmed": oracles.confirmed_links(notes, edges, circle.links),
    }
    return verdicts, {"matches": len(shown), **_times(circle, comparisons[0])}


def _of_book(circle: StudyCircle) -> Mapping[str, Sequence[bool]]:
    chapters = {
        key: oracles.main_chapter(circle.judged, each)
        for key, each in circle.topics.items()
    }
    return {
        "pure_topics": [is_pure for _, is_pure in chapters.values()],
        "parents_within_chapter": [
            chapters[key][0] == chapters[each.parent][0]
            for key, each in circle.map.places.items()
            if each.reason == "parent"
        ],
    }


def _times(circle: StudyCircle, first: Comparison) -> Mapping[str, float]:
    """Time one note's matches among repeated posts, also after a new post."""
    posts = [*islice(cycle(first.others.posts), _MANY_POSTS)]
    ready, anew = list[float](), list[float]()
    for note in first.own.notes[:_TIMED_NOTES] if posts else ():
        began = time.perf_counter()
        others = ComparedPosts(posts, circle.vector, circle.dimension)
        built = time.perf_counter()
        Comparison(first.own, others).matches_of(note.key)
        ready.append(time.perf_counter() - built)
        anew.append(time.perf_counter() - began)
    times = {"match_ms": ready, "match_after_post_ms": anew}
    return {
        name: round(1000 * statistics.median(e), 1) for name, e in times.items() if e
    }


def _print_map(circle: StudyCircle, parent: bytes | None, depth: int) -> None:
    for key, label in circle.labels.items():
        place = circle.map.places.get(key)
        if (place and place.parent) == parent:
            people = sorted({circle.judged[each].person for each in circle.topics[key]})
            _say(f"{'  ' * depth}{label}  {place.reason if place else ''} {people}")
            _print_map(circle, key, depth + 1)


def _say(line: str) -> None:
    sys.stdout.write(f"{line}\n")


if __name__ == "__main__":
    sys.exit(main())
