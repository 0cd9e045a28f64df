"""Completes the full-text index after a script has changed its format.

The script stores the number of the last node to index in a setting, which counts down.
"""

from typing import TYPE_CHECKING, Final

import apsw

from crdt.read_model.rows import read_node
from crdt.read_model.text_search.file_texts import current_file_texts
from crdt.read_model.text_search.spellings import spellings_in
from crdt.read_model.text_search.text_index import (
    body_of,
    index_again,
    indexed_properties,
    replace_texts,
)

if TYPE_CHECKING:
    from crdt.graph.records import Node

_RESPELLED_AT_ONCE: Final = 500
_RESPELLED_CHARACTERS: Final = 200_000
_UNINDEXED: Final = "SELECT value FROM setting WHERE name = 'unindexed texts'"
_WITHOUT_SPELLINGS: Final = (
    "SELECT value FROM setting WHERE name = 'texts without spellings'"
)


def has_older_texts(connection: apsw.Connection) -> bool:
    """Whether some nodes still need reindexing."""
    return connection.execute(_UNINDEXED).fetchone() is not None


def index_older_texts(connection: apsw.Connection, count: int) -> bool:
    """Reindex up to `count` of the nodes that need it, the newest first.

    Writes in the caller's transaction. Returns whether more are left.
    """
    row = connection.execute(_UNINDEXED).fetchone()
    if row is None:
        return False
    last = int(row[0])
    index_again(connection, range(last, max(0, last - count), -1))
    if last <= count:
        connection.execute("DELETE FROM setting WHERE name = 'unindexed texts'")
    else:
        connection.execute(
            "UPDATE setting SET value = ? WHERE name = 'unindexed texts'",
            (last - count,),
        )
    return last > count


def lacks_spellings(connection: apsw.Connection) -> bool:
    """Whether some nodes still lack their accented spellings."""
    return connection.execute(_WITHOUT_SPELLINGS).fetchone() is not None


def add_spellings(connection: apsw.Connection) -> list[str]:
    """Index the spellings of some nodes that lack them, the newest first.

    Writes in the caller's transaction; see `replace_texts` for the result.
    """
    last, size = int(connection.execute(_WITHOUT_SPELLINGS).get), 0
    end = max(0, last - _RESPELLED_AT_ONCE)
    texts: list[tuple[int, Node, str]] = []
    while last > end and size < _RESPELLED_CHARACTERS:
        if (node := read_node(connection, last)) and node.deleted_ms is None:
            body = body_of(connection, last, node)
            extracted = current_file_texts(connection, {last: node}).get(last, "")
            text = f"{node.label} {body} {extracted} {indexed_properties(node)}"
            size += len(text)
            if spellings_in(text):
                texts.append((last, node, body))
        last -= 1
    connection.execute(
        "UPDATE setting SET value = ? WHERE name = 'texts without spellings';"
        " DELETE FROM setting WHERE name = 'texts without spellings' AND ? = 0",
        (last, last),
    )
    return replace_texts(connection, texts, are_new=False)
