"""Shows the task or the match of a regular expression by which a note was found.

The words alone would lead to any place that has them, such as a finished task.
"""

import html
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from functools import cache
from typing import Final

from crdt.read_model.text_search.conditions import (
    And,
    Or,
    RegularExpression,
    SearchCondition,
    Text,
    Within,
    exact_where_excluded,
)
from crdt.read_model.text_search.excerpts import MatchedPassage, highlight
from crdt.read_model.text_search.note_passages import tasks_of
from crdt.read_model.text_search.plain_text import lines_around, plain_text
from crdt.read_model.text_search.predicates import Predicates, TimeLimit
from crdt.read_model.text_search.query_words import Matcher, QueryWord
from crdt.read_model.text_search.regular_expressions import compiled
from crdt.read_model.text_search.written_texts import SearchedTexts
from fractality_client.shapes import MatchLocation

_SECONDS: Final = 1.0
"""CPU time for one page of hits. Later ones get the usual excerpt."""
_CHARACTERS: Final = 160
_REACH: Final = 40


class OperatorExcerpts:
    """Excerpts the matching task or regular expression, for one page of hits."""

    def __init__(
        self,
        condition: SearchCondition,
        words_of: Callable[[Text], Sequence[QueryWord]],
        matcher: Matcher,
    ) -> None:
        self._shown = [*_shown(exact_where_excluded(condition))]
        self._matcher = matcher
        self._limit = cache(lambda: TimeLimit(_SECONDS))  # starts at first use
        self._test = cache(lambda e: Predicates(self._limit(), words_of).of_texts(e))
        self._pattern = cache(compiled)

    def excerpt(self, read_body: Callable[[], str]) -> MatchedPassage | None:
        """Return the first match in a body, None if there is none."""
        with suppress(TimeoutError):
            for each in self._shown:
                if isinstance(each, Within):
                    found = self._task(each, read_body())
                else:
                    found = self._match(each, read_body())
                if found:
                    return found
        return None

    def _task(self, condition: Within, body: str) -> MatchedPassage | None:
        for line, task in tasks_of(condition.operator, body):
            self._limit().check()
            if self._test(condition.part)(SearchedTexts(task)):
                text = plain_text(task[: 4 * _CHARACTERS])
                shown = highlight(text, self._matcher) or html.escape(
                    text[:_CHARACTERS]
                )
                first = task[:_CHARACTERS].partition("\n")[0]
                return MatchedPassage(shown, "text", MatchLocation(first, line))
        return None

    def _match(self, condition: RegularExpression, body: str) -> MatchedPassage | None:
        pattern = self._pattern(condition.source, matches_case=condition.matches_case)
        found = pattern.search(body, concurrent=True, timeout=self._limit().check())
        if found is None:
            return None
        text = found[0][: _CHARACTERS - 2 * _REACH].partition("\n")[0]
        first, last = found.start(), found.start() + len(text)
        start, end = lines_around(body, first, last, _REACH)
        before, after = html.escape(body[start:first]), html.escape(body[last:end])
        location = MatchLocation(text, body.count("\n", 0, first) + 1)
        shown = f"{before}<mark>{html.escape(text)}</mark>{after}"
        return MatchedPassage(shown, "text", location)


def _shown(condition: SearchCondition) -> Iterator[Within | RegularExpression]:
    """Yield the task operators and regular expressions that apply to a note's text."""
    match condition:
        case RegularExpression():
            yield condition
        case Within(name) if name.startswith("task"):
            yield condition
        case Within(name, part) if name not in {"path", "file"}:
            yield from _shown(part)
        case And(parts) | Or(parts):
            for part in parts:
                yield from _shown(part)
        case _:
            pass
