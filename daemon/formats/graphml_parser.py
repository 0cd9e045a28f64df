"""Parses GraphML into nodes and edges, with limits against malicious XML.

Rules of this file:
1. Everything that could grow without end has a limit: those of `xml_parser`, the text
   of one element, the number of keys.
2. What an element is called in a drawing of yEd or yFiles is kept; how it is drawn is
   not.
"""

import math
from typing import Any, Final

import msgspec

from daemon.formats.graphml import unescaped
from daemon.formats.xml_parser import XmlParser

MAX_DEPTH: Final = 64
MAX_TEXT_CHARACTERS: Final = 8 * 1024 * 1024
MAX_KEYS: Final = 10_000
_PART_CHARACTERS: Final = 64
"""The size charged for each part of an element, even one without text."""
_DRAWING: Final = "drawing"
"""Marks a key that only says how an element is drawn; its values are not kept."""
_TRUTH: Final = {"true": True, "1": True, "false": False, "0": False}
_LABELS: Final = frozenset(("NodeLabel", "EdgeLabel", "Label.Text"))
"""The elements in which yEd and yFiles store visible labels."""
_MEMBERS: Final = {"AttributeLabel": "attributes", "MethodLabel": "methods"}
"""The elements of a class in yEd's UML drawings, and how they are called here."""

type Values = dict[str, Any]
"""Attributes by their names, each of the type that its key declares."""


class Element(msgspec.Struct):
    """A GraphML node, edge, hyperedge, graph or port, with its values."""

    name: str
    place: str
    """The line of its start tag, such as `line 12`."""
    attributes: dict[str, str]
    """The attributes of its tag, such as `id`, `source` and `target`."""
    is_directed: bool
    values: Values
    group: str | None = None
    """The id of the node whose inner graph holds this one."""
    labels: list[str] = []
    """The labels in a drawing: yEd and yFiles write them nowhere else."""
    hidden_labels: list[str] = []
    """The labels of another state of a group, such as closed instead of open."""
    endpoints: list[dict[str, str]] = []
    """The ends of a hyperedge: the attributes of their tags."""


class _Key(msgspec.Struct):
    """A declared attribute."""

    domain: str
    name: str
    kind: str
    is_list: bool = False
    default: str | None = None


class Parser(XmlParser):
    """The parser of one document; it is fed chunk by chunk.

    `encoding` replaces the one that the document declares.
    """

    def __init__(self, encoding: str | None = None) -> None:
        super().__init__(encoding, MAX_DEPTH, namespace_separator="}")
        self._keys: dict[tuple[str, str], _Key] = {}
        """Declared keys by (domain, id), and also by ("", id)."""
        self._key_count = 0
        self._with_default: list[_Key] = []
        self._declared: _Key | None = None
        self._data_key: _Key | None = None
        self._open: list[Element] = []
        self._text: list[str] | None = None
        self._text_room = MAX_TEXT_CHARACTERS
        self._states_depth = -1
        """The depth of the element in which yEd draws each state of a group."""
        self._state = self._shown_state = 0
        self._ready: list[Element] = []

    def feed(self, chunk: bytes) -> list[Element]:
        """Parse the next chunk; return the elements that are complete with it.

        Raises `InvalidError`; its field names the faulty line. Then `ready` has the
        elements that were complete before the fault.
        """
        self.parse(chunk)
        return self.ready()

    def ready(self) -> list[Element]:
        """Return the elements that are complete and were not returned yet."""
        ready, self._ready = self._ready, []
        return ready

    def _start(self, name: str, attributes: dict[str, str]) -> None:
        if self._depth == 1 and name != "graphml":
            raise self._fault("the document is not GraphML")
        if self._depth == self._states_depth + 1:
            self._state += 1
        match name:
            case "data":
                self._data_key = self._key(attributes.get("key", ""))
                self._text = []
            case "key":
                self._declare(attributes)
            case "graph" | "node" | "edge" | "hyperedge" | "port":
                self._open_element(name, attributes)
            case "endpoint" if self._open:
                self._use_room(_PART_CHARACTERS + sum(map(len, attributes.values())))
                self._open[-1].endpoints.append(attributes)
            case "Realizers":
                self._begin_states(attributes)
            case "Arrows" if self._open and set(attributes.values()) == {"none"}:
                self._open[-1].is_directed = False
            case "Label" if "Text" in attributes:
                self._keep_label(attributes["Text"])
            case "default" | "desc":
                self._text = []
            case _ if name in _LABELS or name in _MEMBERS:
                self._text = []
            case _:
                pass

    def _end(self, name: str) -> None:
        match name:
            case "data":
                self._keep_value()
            case "key":
                self._declared = None
            case "graph":
                self._open.pop()
            case "node" | "edge" | "hyperedge":
                self._ready.append(self._open.pop())
            case "port":
                self._keep_port()
            case "default":
                self._keep_default()
            case "desc":
                self._keep_text("desc")
            case "Realizers":
                self._states_depth = -1
            case _ if name in _LABELS:
                self._keep_label("".join(self._text or ()))
                self._text = None
            case _ if name in _MEMBERS:
                self._keep_text(_MEMBERS[name])
            case _:
                pass

    def _characters(self, text: str) -> None:
        if self._text is not None:
            self._use_room(len(text))
            self._text.append(text)

    def _use_room(self, characters: int) -> None:
        self._text_room -= characters
        if self._text_room < 0:
            raise self._fault(
                f"one element holds more than {MAX_TEXT_CHARACTERS} characters"
            )

    def _declare(self, attributes: dict[str, str]) -> None:
        if self._key_count == MAX_KEYS:
            raise self._fault(f"it declares more than {MAX_KEYS} attributes")
        self._key_count += 1
        identity = attributes.get("id", "")
        name = unescaped(attributes.get("attr.name", identity))
        is_drawing = any(
            each == "yfiles.type" or each.endswith("}attr.uri") for each in attributes
        )
        kind = _DRAWING if is_drawing else attributes.get("attr.type", "")
        domain = attributes.get("for", "all")
        self._declared = _Key(domain, name, kind, "attr.list" in attributes)
        self._keys[domain, identity] = self._keys["", identity] = self._declared

    def _key(self, identity: str) -> _Key:
        """Return a declared key: Neo4j uses an id once for nodes and once for edges."""
        domain = self._open[-1].name if self._open else "graph"
        found = self._keys.get((domain, identity)) or self._keys.get(("", identity))
        return found or _Key("all", identity, "")

    def _keep_default(self) -> None:
        if self._declared is not None and self._text is not None:
            self._declared.default = "".join(self._text)
            self._with_default.append(self._declared)
        self._text = None

    def _open_element(self, name: str, attributes: dict[str, str]) -> None:
        outer = self._open[-1] if self._open else None
        is_directed = outer is None or outer.is_directed
        directed = attributes.get("directed")
        if name == "graph":
            is_directed = attributes.get("edgedefault") != "undirected"
        elif directed is not None:
            is_directed = directed != "false"
        values = {
            key.name: _typed(key, key.default)
            for key in self._with_default
            if key.default is not None and key.domain in (name, "all")
        }
        element = Element(name, self._place(), attributes, is_directed, values)
        if name == "node" and len(self._open) > 1 and self._open[-2].name == "node":
            element.group = self._open[-2].attributes.get("id")
        self._open.append(element)
        if name != "port":
            self._text_room = MAX_TEXT_CHARACTERS

    def _keep_port(self) -> None:
        """End a GraphML port, and add any values of it to its parent's `ports`."""
        port = self._open.pop()
        if port.values and self._open:
            ports = self._open[-1].values.setdefault("ports", {})
            if isinstance(ports, dict):
                ports[port.attributes.get("name", "")] = port.values

    def _keep_value(self) -> None:
        key, self._data_key = self._data_key, None
        if self._open and key and self._text is not None and key.kind != _DRAWING:
            self._use_room(_PART_CHARACTERS)
            self._open[-1].values[key.name] = _typed(key, "".join(self._text))
        self._text = None

    def _keep_text(self, name: str) -> None:
        """Store a non-`data` element's text, if any, as its parent's value `name`."""
        text = "".join(self._text or ()).strip()
        if text and self._open and self._declared is None:
            self._open[-1].values.setdefault(name, text)
        self._text = None

    def _begin_states(self, attributes: dict[str, str]) -> None:
        self._states_depth = self._depth
        self._state = -1
        shown = attributes.get("active", "")
        self._shown_state = int(shown) if shown.isdecimal() else 0

    def _keep_label(self, text: str) -> None:
        if not self._open or not text.strip():
            return
        self._use_room(_PART_CHARACTERS)
        element = self._open[-1]
        is_hidden = self._states_depth > 0 and self._state != self._shown_state
        labels = element.hidden_labels if is_hidden else element.labels
        labels.append(text.strip())


def _typed(key: _Key, text: str) -> Any:
    """Return `text` as a value of the declared type, or as text if it does not fit."""
    if key.kind == "string" and not key.is_list:  # most values
        return unescaped(text)
    if key.is_list:
        try:
            return msgspec.json.decode(text, type=list[Any])
        except msgspec.MsgspecError, UnicodeError, RecursionError:
            return text
    try:
        match key.kind:
            case "boolean":
                return _TRUTH[text.strip().lower()]
            case "int" | "long":
                number = int(text)
                return number if -(2**63) <= number < 2**63 else text
            case "float" | "double":
                value = float(text)
                return value if math.isfinite(value) else text
            case _:
                return unescaped(text)
    except KeyError, ValueError:
        return text
