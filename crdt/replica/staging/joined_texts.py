"""Separates words and lines that ran together when concurrent changes merged.

See `crdt.yjs.seams`. Each device that merges such changes writes the same separators,
with the same ids, so the text has them once.
"""

from collections.abc import Iterable
from typing import Final

import apsw
import msgspec

from crdt.graph.commands import PutBody
from crdt.ids import NodeKey
from crdt.index.graph_index import VISIBLE, GraphIndex
from crdt.store.bodies import load_text
from crdt.yjs.text_difference import applied, difference, rebased

MAX_CHARACTERS: Final = 4 * 1024 * 1024
"""Limit for the texts to separate in one merge; further ones stay as they are.
Otherwise one envelope with many small changes of a long text would fill the memory.
"""


class JoinedText(msgspec.Struct, frozen=True):
    """A merged text, before and after the missing separators are inserted."""

    node: NodeKey
    text: str
    apart: str


def separations(
    connection: apsw.Connection, index: GraphIndex, joined: Iterable[JoinedText]
) -> list[PutBody]:
    """Return commands that insert missing separators, even in texts changed since."""
    texts: dict[NodeKey, str] = {}
    for each in joined:
        number = index.keys.number(each.node)
        if index.states[number] == VISIBLE:
            present = texts.get(each.node) or load_text(connection, number)
            texts[each.node] = _separated(each, present)
    return [PutBody(key, text) for key, text in texts.items()]


def _separated(joined: JoinedText, present: str) -> str:
    """Return a present text with the separators that it still needs.

    Where words were replaced since, those that replaced them have separators of their
    own.
    """
    others = difference(joined.text, present)
    separators = [
        each
        for each in difference(joined.text, joined.apart)
        if not any(other.start < each.start < other.end for other in others)
    ]
    return applied(present, rebased(separators, others))
