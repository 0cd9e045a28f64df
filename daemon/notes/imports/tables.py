"""Finds the table of nodes that belongs to a table of edges, and the other way round.

Gephi and spreadsheets save a graph as two files. So here, and only here, an id refers
to a node of another source. Ids that are names identify that table. Serial numbers do
not: all graphs of Gephi begin with 0.
"""

import re
from collections.abc import Mapping, Sequence
from functools import partial
from typing import Final

import msgspec

from crdt.graph.origin import origin_of
from crdt.ids import NodeKey
from crdt.index.graph_index import VISIBLE
from crdt.read_model.graph_view import visible_node
from crdt.read_model.origins import item_keys, source_names
from crdt.replica.replica import Replica
from daemon.formats.graphml_reader import NUMBERED
from daemon.formats.records import END_FORM, ROW_FORM
from daemon.notes.imports.importing import UnclearSourceError
from daemon.notes.imports.naming import Verdict, free_name, is_named_after
from daemon.notes.imports.parts import ReadItem
from daemon.notes.imports.source_keys import SourceKeys

SAMPLE: Final = 100
"""A sample of this many items may be only part of its table."""
_ROLE: Final = re.compile(
    r"(?:node|edge|link)s?(?:.?(?:list|table))?|vertices|knoten|kanten", re.IGNORECASE
)
_ENDING: Final = re.compile(r"\.\w+(?:\.(?:gz|bz2|xz))?(?:-\d+)?$")


class ReadTable(msgspec.Struct, frozen=True):
    """The beginning of a file that may be a table."""

    name: str
    wanted: str
    """The source that the person has named, if any."""
    is_read_again: bool
    items: Sequence[ReadItem]
    edges: Sequence[tuple[str, str]]
    """The (source id, target id) of the table's first edges."""


def is_other_table(replica: Replica, source: str, items: Sequence[ReadItem]) -> bool:
    """Whether a source is the node table for the edges in `items`, or vice versa."""
    place = items[0].place if items else None
    wanted = {ROW_FORM: END_FORM, END_FORM: ROW_FORM}.get(place.form if place else "")
    keys = replica.read_store(partial(item_keys, source=source)) if wanted else {}
    node = next(filter(None, (visible_node(replica, e) for e in keys.values())), None)
    origin = None if node is None else origin_of(node)
    return origin is not None and origin.form == wanted


def other_table(
    replica: Replica, own: SourceKeys, table: ReadTable
) -> tuple[str, dict[str, NodeKey]]:
    """Return the companion node or edge table's name and its nodes by id, if there is
    one.

    Raises `UnclearSourceError` if the person must decide.
    """
    place = table.items[0].place
    if place is None or place.form not in {ROW_FORM, END_FORM}:
        return "", {}
    names = replica.read_store(source_names)
    others = {
        name: replica.read_store(partial(item_keys, source=name))
        for name in sorted(names - {own.source})
        if is_other_table(replica, name, table.items)
    }
    if table.wanted in others:
        return table.wanted, others[table.wanted]
    verdicts = {
        name: _verdict(replica, table, name, keys, has_edges=place.form == END_FORM)
        for name, keys in others.items()
    }
    fitting = [name for name in others if verdicts[name] is Verdict.SAME]
    unsure = [name for name in others if verdicts[name] is Verdict.UNSURE]
    is_apart = sum(e.name in own.by_item for e in table.items) * 2 > len(table.items)
    if table.is_read_again and not is_apart:  # it has been joined with one before
        fitting = fitting or unsure
    if len(fitting) > 1:
        fitting = [e for e in fitting if _stem(e) == _stem(table.name)] or fitting
    if len(fitting) == 1 and not (is_apart and place.form == END_FORM):
        return fitting[0], others[fitting[0]]
    if is_apart or not (fitting or unsure) or is_named_after(table.wanted, table.name):
        return "", {}
    raise UnclearSourceError(fitting or unsure, free_name(table.name, names))


def _verdict(
    replica: Replica,
    table: ReadTable,
    name: str,
    keys: Mapping[str, NodeKey],
    *,
    has_edges: bool,
) -> Verdict:
    """Return whether a table and the source `name` are one graph."""
    shared = [each.name for each in table.items if each.name in keys]
    ends = len(table.items) if has_edges else len(keys)
    if len(table.items) >= SAMPLE:
        ends = min(ends, len(table.items))
    if len(shared) * 2 <= ends:
        return Verdict.OTHER
    if sum(not NUMBERED.fullmatch(each[:100]) for each in shared) * 2 > ends:
        return Verdict.SAME
    index = replica.index
    numbers = {each: index.keys.number(keys[each]) for each in shared}
    linked = {
        each: index.edges.linked(number, index.states, VISIBLE)
        for each, number in numbers.items()
        if has_edges
    }
    equal = sum(numbers.get(b) in linked.get(a, ()) for a, b in table.edges)
    if equal * 2 > len(table.edges):
        return Verdict.SAME
    is_pair = _stem(name) == _stem(table.name)
    if sum(map(bool, linked.values())) * 2 <= len(shared):  # it waits for its edges
        return Verdict.SAME if is_pair else Verdict.UNSURE
    is_of_another_pair = not is_pair and _ROLE.search(name) and _ROLE.search(table.name)
    return Verdict.OTHER if is_of_another_pair else Verdict.UNSURE


def _stem(name: str) -> list[str]:
    """Return the words of a file name, without those for the kind of rows, such as
    "nodes".
    """
    return re.findall(r"[^\W_]+", _ROLE.sub(" ", _ENDING.sub("", name)).casefold())
