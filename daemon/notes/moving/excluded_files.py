"""Finds the files that the settings of an Obsidian vault exclude; they rank last."""

from collections.abc import Iterable, Sequence
from functools import lru_cache
from typing import Final

from crdt.graph.records import SHARED_STATE_KEY
from crdt.ids import NodeKey
from crdt.read_model.graph_view import GraphView, any_node
from crdt.read_model.origins import read_files
from crdt.read_model.text_search.predicates import TimeLimit
from crdt.read_model.text_search.regular_expressions import compiled, translated
from crdt.store.database import Connection
from crdt.unicode_forms import normalized

_PATH_SECONDS: Final = 0.1
_VAULT_SECONDS: Final = 1.0
_MAX_VERDICTS: Final = 200_000


def has_filters(graph: GraphView) -> bool:
    """Whether any vault excludes files, without a look at the notes."""
    state = any_node(graph, SHARED_STATE_KEY)
    return state is not None and any(e.endswith(".excluded") for e in state.metadata)


def vault_filters(graph: GraphView, source: str) -> tuple[str, ...]:
    """Return the filters for the excluded files of a vault."""
    from daemon.notes.moving.places import NewFilePlaces  # slow to load

    return NewFilePlaces(graph).vault(source).excluded


def excluded_keys(
    connection: Connection, source: str, filters: tuple[str, ...], folder: str = ""
) -> list[NodeKey]:
    """Return the files of a source that filters match; `folder` is its vault path."""
    if not filters:
        return []
    files = {
        (folder + path.removeprefix(source)).removeprefix("/"): key
        for path, key in read_files(connection, f"{source}/")
    }
    return [files[path] for path in _path_filters(filters).matching(files)]


class _PathFilters:
    """Beginnings of paths and `/regular expressions/`. Obsidian ignores their case.

    An expression that is invalid or too slow is dropped.
    """

    def __init__(self, filters: Sequence[str]) -> None:
        self._expressions = []
        prefixes = []
        for each in (normalized("NFC", each) for each in filters):
            if not (each[1:-1] and each[0] == each[-1] == "/"):
                prefixes.append(each.lower())
                continue
            try:
                expression = compiled(translated(each[1:-1]), matches_case=False)
            except ValueError:
                continue
            self._expressions.append(expression)
        self._prefixes = (*filter(None, prefixes),)
        self._verdicts: dict[str, bool] = {}

    def matching(self, paths: Iterable[str]) -> list[str]:
        if len(self._verdicts) > _MAX_VERDICTS:
            self._verdicts = {}
        verdicts, paths = self._verdicts, [*paths]
        new = [path for path in paths if path not in verdicts]
        found = {path for path in new if path.lower().startswith(self._prefixes)}
        for expression in self._expressions if new else ():
            limit = TimeLimit(_VAULT_SECONDS)
            try:
                found |= {
                    path
                    for path in new
                    # Giving up the interpreter's lock would cost more than a match.
                    if expression.search(
                        path,
                        concurrent=False,
                        timeout=min(_PATH_SECONDS, limit.check()),
                    )
                }
            except TimeoutError:
                self._expressions = [e for e in self._expressions if e != expression]
        verdicts.update((path, path in found) for path in new)
        return [path for path in paths if verdicts[path]]


_path_filters: Final = lru_cache(maxsize=16)(_PathFilters)
