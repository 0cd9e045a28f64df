"""Finds nodes by the words of their label, body and properties, best first.

Rules of this file:

1. There are no operators. Every word is searched exactly as a person typed it, and the
   last one also as the beginning of a word. What was typed without a space between is
   found only together: `9:30`, `C++`, or a word inside a Chinese sentence.
2. Only the newest matches of each `Fit` are ranked, up to a limit; the others follow
   them. BM25 would count all matches, which takes 0.1 s for a word that is in 100,000
   of a million nodes.
3. Two rankings are joined by reciprocal rank fusion; scores of different kinds are
   never added. Cormack, Clarke, Büttcher, "Reciprocal rank fusion outperforms Condorcet
   and individual rank learning methods", SIGIR 2009.
"""

import html
import re
from collections import defaultdict, deque
from collections.abc import Callable, Iterator, Sequence
from enum import IntEnum
from itertools import pairwise
from typing import Any, Final

import apsw
import msgspec

from crdt.graph.records import MINOR_TYPES
from crdt.graph.scope import NodeScope
from crdt.read_model.node_lists import scope_conditions
from crdt.read_model.rows import read_node
from crdt.read_model.words.terms import Term, find_terms, is_sign, is_word, term_forms
from crdt.read_model.words.text_index import NOTE_SUFFIX, file_name
from crdt.unicode_forms import normalized

MAX_WORDS: Final = 16
_MAX_TERMS: Final = 64
"""Terms of one word: more letters of a Chinese sentence are not compared."""
_EXCERPT_CHARACTERS: Final = 160
_PREFIX_MATCH: Final = 0.7
"""A word that only begins with the searched one counts as this part of a full match."""
_OTHERWISE_TYPED: Final = 0.9
"""So does one with other accents or signs than the searched one."""
_LONG_LABEL: Final = 20
"""Number of words of a long label."""
CANDIDATES: Final = 1_000
_BODY_RELEVANCE: Final = 0.1
"""Relevance of a match outside of the label; a match in the label counts more."""
RANK_OFFSET: Final = 60
"""The constant k of the paper. A greater value makes the first ranks count less.
"""


class Fit(IntEnum):
    """How a node has the words of a query; the greater, the better."""

    SOME = 0
    MINOR = 1
    """All of them, but it is one of `MINOR_TYPES`."""
    ANYWHERE = 2
    IN_LABEL = 3
    AS_TYPED = 4
    """Several words, one after the other."""
    BEGINS = 5
    """Its label begins with them."""
    KEY = 6
    """They are its key, or the name of its file."""


class SoughtWord(msgspec.Struct, frozen=True):
    """A part of a query without spaces."""

    typed: str
    """As it was typed, but in small and composed letters."""
    terms: tuple[str, ...]
    """What the index has of it, at least one term."""


def words(query: str) -> list[SoughtWord]:
    """Return the words of a query, at most `MAX_WORDS`."""
    found = [
        SoughtWord(_plain(typed), tuple(term_forms(typed)[:_MAX_TERMS]))
        for typed in query.split()
    ]
    return [word for word in found if word.terms][:MAX_WORDS]


def parts(wanted: Sequence[SoughtWord]) -> list[SoughtWord]:
    """Return the words cut into smaller ones, for a query that finds nothing.

    They have no signs. Letters of scripts without spaces come in pairs.
    """
    found: dict[tuple[str, ...], None] = {}
    for word in wanted:
        letters = [term for term in word.terms if not is_sign(term)]
        for one, other in pairwise((*letters, "")):
            if is_word(one):
                found[one,] = None
            elif other and not is_word(other):
                found[one, other] = None
    return [SoughtWord("".join(terms), terms) for terms in found][:MAX_WORDS]


def match_expression(wanted: Sequence[SoughtWord], *, every: bool) -> str:
    """Return an FTS5 expression for all, or any, of these words (at least one)."""
    quoted = [f'"{" ".join(word.terms)}"' for word in wanted]
    if is_word(wanted[-1].terms[-1]):
        quoted[-1] += "*"
    return (" AND " if every else " OR ").join(quoted)


def relevance(label: str, wanted: Sequence[SoughtWord]) -> float:
    """Return how well a label matches the words, 0 to 1.

    It is the share of the words that the label has. A word that is typed otherwise
    counts less, and so does a prefix match. A shorter label counts more than a longer
    one with the same words.
    """
    forms = term_forms(label)
    present, plain = f" {' '.join(forms)} ", _plain(label)
    found = 0.0
    for at, word in enumerate(wanted, 1):
        terms = " ".join(word.terms)
        if f" {terms} " in present:
            found += 1.0 if word.typed in plain else _OTHERWISE_TYPED
        elif at == len(wanted) and is_word(word.terms[-1]) and f" {terms}" in present:
            found += _PREFIX_MATCH
    brevity = 1 / (1 + len(forms) / _LONG_LABEL)
    return found / len(wanted) * (0.5 + brevity / 2)


def highlight(text: str, wanted: Sequence[SoughtWord], begin: int = 0) -> str | None:
    """Return an HTML excerpt of `text` with the words in `mark` elements.

    All other text is escaped, and letters are composed. None if `text` has none of the
    words from `begin` on.
    """
    text = normalized("NFC", text)
    hits: list[tuple[int, int]] = []
    for first, last in _places(text, wanted):
        if first < begin:
            continue
        if hits and first > hits[0][0] + _EXCERPT_CHARACTERS:
            break
        if hits and first < hits[-1][1]:
            first = hits.pop()[0]  # noqa: PLW2901  # two hits that overlap are one
        hits.append((first, last))
    if not hits:
        return None
    start = max(0, min(hits[0][0] - _EXCERPT_CHARACTERS // 4, len(text)))
    if start + _EXCERPT_CHARACTERS >= len(text):
        start = max(0, len(text) - _EXCERPT_CHARACTERS)
    end = min(len(text), start + _EXCERPT_CHARACTERS)
    if start:  # with a whole word, if the script has spaces
        start = text.find(" ", start - 1, hits[0][0]) + 1 or start
    shown = ["…" if start else ""]
    at = start
    for first, last in hits:
        if first < start or last > end:
            continue
        shown += (
            html.escape(text[at:first]),
            "<mark>",
            html.escape(text[first:last]),
            "</mark>",
        )
        at = last
    shown += (html.escape(text[at:end]), "…" if end < len(text) else "")
    return "".join(shown)


def first_place(text: str, wanted: Sequence[SoughtWord]) -> int | None:
    """Return where the words first stand together as typed, else where one stands.

    The text has composed letters. To compare terms is slow, so this comes last.
    """
    typed = [re.escape(word.typed) for word in wanted]
    for pattern in (r"\W{1,9}".join(typed), max(typed, key=len)):
        for found in re.finditer(pattern, text, re.IGNORECASE):
            if not text[found.start() - 1 : found.start()].isalnum():
                return found.start()
    return next((start for start, _ in _places(text, wanted)), None)


def _places(text: str, wanted: Sequence[SoughtWord]) -> Iterator[tuple[int, int]]:
    """Yield where the words stand in a text of composed letters."""
    by_end: defaultdict[str, list[tuple[str, ...]]] = defaultdict(list)
    for word in wanted:
        by_end[word.terms[-1]].append(word.terms)
    *before, beginning = wanted[-1].terms
    may_go_on = is_word(beginning)
    recent = deque[Term](maxlen=max(len(word.terms) for word in wanted))
    for term in find_terms(text):
        recent.append(term)
        ends = by_end.get(term.form, ())
        if not ends and may_go_on and term.form.startswith(beginning):
            ends = [(*before, term.form)]
        for terms in ends:
            last = list(recent)[-len(terms) :]
            if [each.form for each in last] == list(terms):
                yield last[0].start, term.end


def _plain(text: str) -> str:
    """Return a text in small and composed letters."""
    small = text.lower()
    return small if small.isascii() else normalized("NFC", small)


def find_matches(
    connection: apsw.Connection,
    wanted: Sequence[SoughtWord],
    enough: int,
    scopes: Sequence[NodeScope],
    *,
    all_words: bool = False,
) -> dict[int, tuple[Fit, float]]:
    """Return how matching nodes fit, and their relevance (0 to 1), by row number.

    It looks for the best fit first, and stops when there are `enough`. Unless
    `all_words`, one word is enough in the end. Nodes that were not ranked have no
    relevance; they come last, in order.
    """
    found = _by_file_name(connection, wanted, scopes)
    has_file = bool(found)
    unranked: list[tuple[Fit, str]] = []
    typed = " ".join(word.typed for word in wanted)
    for fit, expression, rows in _matches(connection, wanted, scopes, all_words):
        for number, key, label, kind in rows:
            if number in found:
                continue
            if _plain(key) == typed and kind != MINOR_TYPES[0]:
                found[number] = Fit.KEY, _OTHERWISE_TYPED**2 if has_file else 1.0
            else:
                share = max(relevance(label, wanted), _BODY_RELEVANCE)
                found[number] = _fit_of(kind, fit), share
        unranked += [(fit, expression)] if len(rows) == CANDIDATES else []
        if sum(each >= fit for each, _ in found.values()) >= enough:
            return found
    for fit, expression in unranked:
        if len(found) < enough:
            for number, *_, kind in _newest(connection, expression, scopes, enough):
                found.setdefault(number, (_fit_of(kind, fit), 0.0))
    return found


def _by_file_name(
    connection: apsw.Connection,
    wanted: Sequence[SoughtWord],
    scopes: Sequence[NodeScope],
) -> dict[int, tuple[Fit, float]]:
    """Return the notes whose file has the words for its name, and no others."""
    typed = " ".join(word.typed for word in wanted).removesuffix(NOTE_SUFFIX)
    terms = term_forms(typed + NOTE_SUFFIX)
    expression = f'properties : ^"{" ".join(terms)}"'
    found: dict[int, tuple[Fit, float]] = {}
    for number, *_ in _newest(connection, expression, scopes, CANDIDATES):
        node = read_node(connection, number)
        name = "" if node is None else _plain(file_name(node))
        if term_forms(name) == terms:
            is_as_typed = name.removesuffix(NOTE_SUFFIX).split() == typed.split()
            found[number] = Fit.KEY, 1.0 if is_as_typed else _OTHERWISE_TYPED
    return found


def _fit_of(node_type: str, fit: Fit) -> Fit:
    return min(fit, Fit.MINOR) if node_type in MINOR_TYPES else fit


def _matches(
    connection: apsw.Connection,
    wanted: Sequence[SoughtWord],
    scopes: Sequence[NodeScope],
    all_words: bool,  # noqa: FBT001  # passed on
) -> Iterator[tuple[Fit, str, list[Any]]]:
    """Yield each way to fit, the best first, with its expression and newest rows."""

    def asked(fit: Fit, expression: str) -> tuple[Fit, str, list[Any]]:
        return fit, expression, _newest(connection, expression, scopes, CANDIDATES)

    together = SoughtWord("", tuple(term for word in wanted for term in word.terms))
    phrase = match_expression([together], every=True)
    every = match_expression(wanted, every=True)
    if len(wanted) == 1:
        yield asked(Fit.BEGINS, f"label : ^{phrase}")
        yield asked(Fit.IN_LABEL, f"label : ({every})")
        yield asked(Fit.ANYWHERE, every)
        return
    # A last word of one letter makes each query slow. Few rows can be sorted here.
    *_, rows = anywhere = asked(Fit.ANYWHERE, every)
    if len(rows) == CANDIDATES:
        yield asked(Fit.BEGINS, f"label : ^{phrase}")
        yield asked(Fit.AS_TYPED, phrase)
        yield asked(Fit.IN_LABEL, f"label : ({every})")
    elif rows:
        labels = [(f" {' '.join(term_forms(row[2]))} ", row) for row in rows]
        begin = _as_in_label(together, is_last=True)
        each = [_as_in_label(word, is_last=word is wanted[-1]) for word in wanted]
        yield Fit.BEGINS, "", [row for has, row in labels if has.startswith(begin)]
        yield asked(Fit.AS_TYPED, phrase)
        yield Fit.IN_LABEL, "", [r for has, r in labels if all(e in has for e in each)]
    yield anywhere
    if not all_words:
        yield asked(Fit.SOME, match_expression(wanted, every=False))


def _as_in_label(word: SoughtWord, *, is_last: bool) -> str:
    """Return what the terms of a label, between blanks, have if it has a word."""
    may_go_on = is_last and is_word(word.terms[-1])
    return f" {' '.join(word.terms)}{'' if may_go_on else ' '}"


def _newest(
    connection: apsw.Connection,
    expression: str,
    scopes: Sequence[NodeScope],
    limit: int,
) -> list[Any]:
    conditions, values = scope_conditions(scopes)
    return connection.execute(
        "SELECT node.id, node.key, node.label, node.type FROM node_text"
        " CROSS JOIN node ON node.id = node_text.rowid"
        f" WHERE {' AND '.join(['node_text MATCH ?', *conditions])}"
        " ORDER BY node_text.rowid DESC LIMIT ?",
        (expression, *values, limit),
    ).fetchall()


def fuse_rankings(
    rankings: Sequence[Sequence[str]], energy: Callable[[str], float]
) -> list[tuple[str, float]]:
    """Return (key, score) of all ranked keys, best first.

    A key that is first in every ranking has the score 1. Of equal scores, the node with
    more energy comes first, then the smaller key.
    """
    scores: defaultdict[str, float] = defaultdict(float)
    for ranking in rankings:
        for rank, key in enumerate(ranking, 1):
            scores[key] += 1 / (RANK_OFFSET + rank)
    best = len(rankings) / (RANK_OFFSET + 1)
    found = [(key, score / best) for key, score in scores.items()]
    return sorted(found, key=lambda item: (-item[1], -energy(item[0]), item[0]))
