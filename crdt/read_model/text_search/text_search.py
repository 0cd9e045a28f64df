"""Asks the full-text index for candidates, and for where they have the words.

Rule: the work for a query is bounded. FTS5's bm25 only chooses candidates, by the
rarest words. `relevance` ranks them by all words.
"""

import json
from collections.abc import Collection, Sequence
from typing import Any, Final

import apsw

from crdt.graph.scope import NodeScope
from crdt.read_model.node_lists import IS_WRITTEN, scope_conditions
from crdt.read_model.text_search.query_words import (
    QueryWord,
    Terms,
    Variant,
    any_of,
    phrase,
)
from crdt.read_model.text_search.relevance import Occurrences
from crdt.read_model.text_search.terms import is_word

CANDIDATES: Final = 60
"""How many nodes each kind of match contributes to the ranking."""
MOST_SCORED: Final = 5_000
"""Maximum number of matches that bm25 scores; it takes the newest."""
_MOST_PARTIAL: Final = 1_500
_BM25: Final = (
    f"iif({IS_WRITTEN} OR node.id IN (SELECT node FROM file_text),"
    " bm25(node_text, 5, 1, 2), 0)"
)
"""SQL for a match's rank, lower is better. Tags, placeholders and attachments without
text get 0, so that they do not displace notes.
"""
_LENGTH: Final = "length(node.label)"
# With the plus, SQLite walks the matches once, instead of matching again for each id.
_MATCHES: Final = "node_text CROSS JOIN node ON node.id = +node_text.rowid"


class TextSearch:
    """Reads the index through the connection of one reader."""

    def __init__(self, connection: apsw.Connection, *, is_scoped: bool) -> None:
        """With `is_scoped`, the table `node` is a view that hides some nodes."""
        self.connection: Final = connection
        self._visible = _MATCHES if is_scoped else "node_text"
        self._found: dict[int, Occurrences] = {}
        self._variants: list[tuple[int, Variant]] = []
        connection.register_fts5_function("note_occurrences", self._note_occurrences)

    def count(self, expression: str) -> int:
        """Return how many nodes match. Hidden ones must not show in any score."""
        query = f"SELECT count(*) FROM {self._visible} WHERE node_text MATCH ?"
        return int(self.connection.execute(query, (expression,)).get)

    def newest(
        self, expression: str, scopes: Sequence[NodeScope] = (), limit: int = -1
    ) -> list[int]:
        """Return the nodes that match, the newest first."""
        return self._select(expression, scopes, "0", limit, limit)

    def matching(self, expression: str) -> list[int]:
        """Return all nodes that match, in any order."""
        rows = self.connection.execute(
            "SELECT json_group_array(node_text.rowid)"
            f" FROM {self._visible} WHERE node_text MATCH ?",
            (expression,),
        )
        numbers: list[int] = json.loads(rows.get)
        return numbers

    def best(
        self, expression: str, scopes: Sequence[NodeScope], limit: int = CANDIDATES
    ) -> list[int]:
        """Return the nodes that match, by bm25."""
        return self._select(expression, scopes, _BM25, MOST_SCORED, limit)

    def named(self, typed: Terms, scopes: Sequence[NodeScope]) -> list[int]:
        """Return nodes that may have a text as a name or as a phrase."""
        begun = Variant(typed, is_prefix=is_word(typed[-1])).expression
        if len(typed) > 1:
            anywhere = self.newest(begun, scopes, CANDIDATES)
            if len(anywhere) < CANDIDATES:
                return anywhere
        shortest = _LENGTH, MOST_SCORED, CANDIDATES // 2
        return [
            *self._select(f"label : ^{begun}", scopes, *shortest),
            *self.newest(f"properties : ^{phrase((*typed, 'md'))}", scopes, CANDIDATES),
            *self.best(
                f"properties : NEAR(alias* {phrase(typed)}, 30)",
                scopes,
                CANDIDATES // 2,
            ),
            *(self.best(phrase(typed), scopes) if len(typed) > 1 else ()),
        ]

    def _select(
        self,
        expression: str,
        scopes: Sequence[NodeScope],
        order: str,
        scored: int,
        limit: int,
    ) -> list[int]:
        conditions, values = scope_conditions(scopes)
        rows: list[Any] = self.connection.execute(
            f"SELECT id FROM (SELECT node_text.rowid AS id, {order} AS place"
            f" FROM {_MATCHES}"
            f" WHERE {' AND '.join(['node_text MATCH ?', *conditions])}"
            " ORDER BY node_text.rowid DESC LIMIT ?) ORDER BY place, id DESC LIMIT ?",
            (expression, *values, scored, limit),
        ).fetchall()
        return [number for (number,) in rows]

    def occurrences(
        self, words: Sequence[QueryWord], numbers: Collection[int]
    ) -> dict[int, Occurrences]:
        """Return where some nodes have the words; those without any are absent."""
        found = self._found = {}
        if words and numbers:
            self._variants = [
                (at, e) for at, word in enumerate(words) for e in word.variants
            ]
            self.connection.execute(
                "SELECT note_occurrences(node_text) FROM node_text"
                " WHERE node_text MATCH ? AND rowid BETWEEN ? AND ?"
                " AND +rowid IN (SELECT value FROM json_each(?))",
                (any_of(words), min(numbers), max(numbers), json.dumps([*numbers])),
            ).fetchall()
        return found

    def _note_occurrences(self, row: apsw.FTS5ExtensionApi, *_: object) -> None:
        found = self._found[row.rowid] = Occurrences(row.column_size(1))
        columns = found.label, found.body, found.properties
        for number, (word, variant) in enumerate(self._variants):
            if any(locations := row.phrase_locations(number)):
                for column, offsets in zip(columns, locations, strict=True):
                    if offsets:
                        column.setdefault(word, []).append((variant, offsets))


def rarest(words: Sequence[QueryWord]) -> list[QueryWord]:
    """Return the rarest words, at least one, with up to `_MOST_PARTIAL` matches."""
    chosen: list[QueryWord] = []
    total = 0
    for word in sorted((e for e in words if e.count), key=lambda e: e.count or 0):
        total += word.count or 0
        if total <= _MOST_PARTIAL or not chosen:
            chosen.append(word)
    return chosen or [*words]
