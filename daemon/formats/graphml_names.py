"""Finds the name, the type and the weight among the attributes of foreign GraphML.

GraphML has no attribute for these, so each program has its own. Names of attributes are
compared without regard to upper and lower case, spaces and hyphens. Each function
removes what it returns from the values of the element; the rest becomes metadata.
"""

import math
from functools import lru_cache
from typing import Final

from crdt.ids import MAX_TYPE_BYTES, has_control_characters
from daemon.formats.graphml_parser import Element, Values

_LABELS: Final = ("label", "nodelabel")
_NAMES: Final = (
    *("name", "vname", "sharedname", "displayname"),  # igraph, Neo4j, Cytoscape
    *("title", "caption", "desc"),
)
LABELS: Final = (*_LABELS, *_NAMES)
_NODE_TYPES: Final = ("labelv", "type", "nodetype", "entitytype")
_EDGE_TYPES: Final = ("labele", "type", "edgetype")
_EDGE_LABELS: Final = (
    *("label", "edgelabel"),  # Neo4j, Gephi
    *("interaction", "relationship", "relation", "predicate"),  # Cytoscape and others
)
WEIGHTS: Final = ("weight", "edgeweight")
_PLAIN: Final = str.maketrans("", "", " _-\xa0")


def taken_label(element: Element) -> str | None:
    """Remove a GraphML node's label from its values, and return it; None if missing."""
    values = element.values
    drawn = element.labels or element.hidden_labels[:1]
    name = found_name(values, _LABELS) or (
        None if drawn else found_name(values, _NAMES)
    )
    if name is None and not drawn:
        # Our own exports have blank labels, too, if the graph has them.
        blank = values.pop("label", None)
        return blank if "created_at" in values else None
    label = drawn[0] if name is None else str(values.pop(name))
    if others := [each for each in drawn if each != label]:
        values.setdefault("labels", others)
    return label


def taken_node_type(element: Element) -> str | None:
    """Remove and return a GraphML node's type; of several Neo4j labels, the first."""
    values = element.values
    labels = values.get("labels", element.attributes.get("labels"))
    if not isinstance(labels, str) or not labels.startswith(":"):
        return taken_text(values, _NODE_TYPES)
    first, _, others = labels[1:].partition(":")
    values.pop("labels", None)
    if others:
        values["labels"] = labels[1:].split(":")
    return first or None


def taken_edge_type(element: Element) -> str | None:
    """Remove and return a GraphML edge's type, or its label if that can be a type."""
    values = element.values
    tag_label = element.attributes.get("label")
    if tag_label is None and (kind := taken_text(values, _EDGE_TYPES)):
        return kind
    if tag_label or element.labels:
        values.setdefault("label", tag_label or element.labels[0])
    if others := element.labels[1:]:
        values.setdefault("labels", others)
    name = found_name(values, _EDGE_LABELS)
    if name is None or not _can_be_type(str(values[name])):
        return None
    return str(values.pop(name))


def taken_weight(values: Values) -> float:
    """Remove and return an edge's weight; return 1 if it has no numeric one."""
    name = found_name(values, WEIGHTS)
    try:
        weight = float(values[name]) if name else math.nan
    except ValueError, OverflowError:
        return 1.0
    if name is None or not math.isfinite(weight):
        return 1.0
    del values[name]
    return weight


def taken_text(values: Values, names: tuple[str, ...]) -> str | None:
    """Remove the first non-blank value among `names`, and return it as text."""
    name = found_name(values, names)
    return None if name is None else str(values.pop(name))


def found_name(values: Values, names: tuple[str, ...]) -> str | None:
    """Return the first of `names` with a text or number, as `values` spells it."""
    written = _written(tuple(values))
    for name in names:
        if name in written and _says_something(values[written[name]]):
            return written[name]
    return None


def _says_something(value: object) -> bool:
    if isinstance(value, str):
        return bool(value) and not value.isspace()
    return isinstance(value, int | float) and not isinstance(value, bool)


@lru_cache(maxsize=256)  # the elements of a file have the same few attributes
def _written(names: tuple[str, ...]) -> dict[str, str]:
    """Map each name's `plain_name` to its original spelling."""
    return {plain_name(name): name for name in reversed(names)}


def plain_name(name: str) -> str:
    """Normalise an attribute name for comparison."""
    return name.casefold().translate(_PLAIN)


def _can_be_type(text: str) -> bool:
    return len(text.encode()) <= MAX_TYPE_BYTES and not has_control_characters(text)
