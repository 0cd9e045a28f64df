"""The methods of `GraphReader` that run the queries of `text_search`."""

from collections.abc import Sequence
from functools import cached_property

from crdt.graph.origin import is_unused
from crdt.graph.scope import NodeScope
from crdt.index.adjacency import PRESENT
from crdt.index.graph_index import VISIBLE
from crdt.read_model.node_lists import (
    ChosenNodes,
)
from crdt.read_model.node_reader import NodeReader
from crdt.read_model.rows import (
    read_node,
)
from crdt.read_model.text_search.checkboxes import Checkboxes
from crdt.read_model.text_search.conditions import QueryCondition
from crdt.read_model.text_search.file_texts import (
    FileText,
    read_file_text,
    unread_files,
)
from crdt.read_model.text_search.filters import Filter
from crdt.read_model.text_search.hits import Hit, Search, Similarity
from crdt.read_model.text_search.languages import are_english, sampled_bodies
from crdt.read_model.text_search.names import labelled_like
from crdt.read_model.text_search.operators import ParsedQuery, SearchCondition
from crdt.read_model.text_search.task_search import FoundTasks, TaskSearch
from crdt.read_model.text_search.text_index import (
    has_queued_bodies,
    load_some_vocabulary,
)
from crdt.read_model.text_search.text_search import TextSearch
from crdt.read_model.text_search.titles import keys_called, similar_titles
from crdt.store.sqlite_errors import store_errors


class SearchReader(NodeReader):
    """Finds nodes by words, titles and tags."""

    def called(self, key: str, name: str, limit: int) -> tuple[list[str], list[str]]:
        """Return the node with a key, or those with a title or path, and near misses.

        The near misses are titles; there are some only if no node is found.
        """
        with store_errors():
            node = read_node(self._connection, self._index.keys.number(key))
            if node is not None and not is_unused(node):
                return [node.key], []
            if keys := keys_called(self._connection, [name])[0]:
                return [*keys[:limit]], []
            return [], similar_titles(self._connection, name, limit)

    def search(
        self,
        query: str | ParsedQuery,
        *,
        limit: int,
        now_ms: int,
        node_type: str | None = None,
        network: str | None = None,
        among: Sequence[int] | None = None,
        all_words: bool = False,
        scopes: Sequence[NodeScope] = (),
        skip: int = 0,
        excerpts: bool = True,
        similarity: Similarity | None = None,
    ) -> list[Hit]:
        """Return nodes that have the words of `query`, best first, after `skip` others.

        With `all_words` a node must have every word. Energy breaks ties. For a query
        with operators, `scopes` must include the result of `matching`.
        """
        chosen = [] if among is None else [ChosenNodes(numbers=among)]
        with store_errors():
            search = Search(
                self._texts,
                self._index,
                ParsedQuery(query) if isinstance(query, str) else query,
                [NodeScope.of(node_type, network), *chosen, *scopes],
                all_words=all_words,
                similarity=similarity or Similarity(),
            )
            return search.hits(range(skip, skip + limit), now_ms, excerpts=excerpts)

    def matching(self, condition: SearchCondition) -> NodeScope:
        """Return the nodes that the operators of a query allow."""
        with store_errors():
            return self._filter(self._checkboxes).scope(condition)

    def tasks(self, query: QueryCondition, scopes: Sequence[NodeScope]) -> FoundTasks:
        """Return every task that the task operators of a query find."""
        with store_errors():
            search = TaskSearch(self._connection, self._checkboxes)
            return search.find(query, self._filter(None), scopes)

    def _filter(self, checkboxes: Checkboxes | None) -> Filter:
        return Filter(self._texts, self._index.vocabulary, self.tagged, checkboxes)

    @cached_property
    def _checkboxes(self) -> Checkboxes:
        return Checkboxes(self._connection, self._index)

    def load_some_words(self) -> bool:
        """Load some of the vocabulary for searches; return whether more is left."""
        with store_errors():
            return load_some_vocabulary(self._connection, self._index.vocabulary)

    def has_queued_bodies(self) -> bool:
        """Whether edited bodies still wait for the full-text index."""
        with store_errors():
            return has_queued_bodies(self._connection)

    def has_title(self, title: str) -> bool:
        """Whether a note or a file has exactly this title, whatever its case."""
        with store_errors():
            nodes = labelled_like(self._connection, title, with_files=True)
        return any(node.label.casefold() == title.strip().casefold() for node in nodes)

    def unread_files(self) -> list[tuple[int, str, object, object]]:
        """Return the attachments whose text is not extracted; see `unread_files`."""
        with store_errors():
            return unread_files(self._connection)

    def is_english(self) -> bool | None:
        """Whether the notes are in English; None if there is too little to tell."""
        with store_errors():
            return are_english(sampled_bodies(self._connection))

    @cached_property
    def _texts(self) -> TextSearch:
        return TextSearch(self._connection, is_scoped=not self._has_indexes)

    def tagged(self, tag: str) -> list[int]:
        """Return the nodes with a tag or one of its subtags, excluding tag nodes."""
        index, edges, is_shown = self._index, self._index.edges, self._shown(None)
        kind = index.edge_type_number("tagged")
        waiting, seen = [index.keys.number(f"tag:{tag}")], set[int]()
        found: dict[int, None] = {}
        while waiting:
            number = waiting.pop()
            if index.states[number] != VISIBLE:
                continue
            if not index.keys.key(number).startswith("tag:"):
                if is_shown is None or is_shown(number):
                    found[number] = None
            elif number not in seen and self._may_follow_tag(number):
                seen.add(number)
                waiting += [
                    edges.sources[each]
                    for each in edges.incoming(number)
                    if edges.states[each] == PRESENT and edges.types[each] == kind
                ]
        return [*found]

    def _may_follow_tag(self, _: int) -> bool:
        """Whether a search may use the tag with this number."""
        return True

    def file_text(self, key: str) -> FileText | None:
        """Return the text of a visible node's file, None if none was extracted."""
        number = self._visible(key)
        with store_errors():
            return read_file_text(self._connection, number)
