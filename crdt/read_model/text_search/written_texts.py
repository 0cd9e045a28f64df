"""Reads what a person wrote in a node: its name, its text and its properties.

The full-text index has more: the type, the network, the key and a file's description.
"""

from functools import cached_property

import apsw

from crdt.graph.origin import shown_metadata
from crdt.graph.records import Metadata, Node
from crdt.read_model.text_search.terms import term_forms
from crdt.read_model.text_search.text_index import (
    NOTE_SUFFIX,
    body_of,
    file_name,
    value_text,
)


class SearchedTexts:
    """Texts that are searched together; a match cannot span two of them."""

    def __init__(self, *texts: str) -> None:
        self.texts = texts

    @cached_property
    def terms(self) -> str:
        """The terms of all texts, with a space before and after each."""
        return "\n".join(f" {' '.join(term_forms(each))} " for each in self.texts)


class WrittenTexts:
    """The texts of one node, each read when it is first needed."""

    def __init__(self, connection: apsw.Connection, number: int, node: Node) -> None:
        self._connection, self._node = connection, node
        self.number = number

    @cached_property
    def properties(self) -> Metadata:
        """The properties, without the description of an attachment's file."""
        shown = shown_metadata(self._node.metadata)
        if self._node.type == "file":
            return {name: each for name, each in shown.items() if name != "file"}
        return shown

    @cached_property
    def body(self) -> str:
        return body_of(self._connection, self.number, self._node)

    def searched(self, *, with_names: bool, with_text: bool) -> SearchedTexts:
        """Return the properties, and the names and the text if they are asked for."""
        if with_text:
            return self._all if with_names else self._content
        return SearchedTexts(*(self._names if with_names else ()), *self._lines)

    @cached_property
    def _all(self) -> SearchedTexts:
        return SearchedTexts(*self._names, *self._content.texts)

    @cached_property
    def _content(self) -> SearchedTexts:
        texts = ["\n".join(self._lines), self.body]
        if self._node.type == "file":
            chunks = self._connection.execute(
                "SELECT text FROM file_chunk WHERE node = ? ORDER BY first_term",
                (self.number,),
            )
            texts.append("\n".join(str(text).rstrip("\n") for (text,) in chunks))
        return SearchedTexts(*filter(None, texts))

    @cached_property
    def _names(self) -> list[str]:
        name = file_name(self._node)[: -len(NOTE_SUFFIX)]
        return [each for each in {self._node.label, name} if each]

    @cached_property
    def _lines(self) -> list[str]:
        return [f"{name}: {value_text(e)}" for name, e in self.properties.items()]
