"""Reads outlines (OPML) and mind maps (FreeMind, Freeplane): trees of topics in XML.

Rule: a topic is a node, with an edge `child` to each topic below it.
"""

import html
import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from email.utils import parsedate_to_datetime
from typing import Any, Final

import msgspec

from crdt.errors import InvalidError
from crdt.graph.commands import PutNode
from crdt.ids import MAX_LABEL_BYTES
from daemon.interchange.foreign.rows import NO_TEXT, FileGraph
from daemon.interchange.foreign.whole_file import ReadOptions, whole
from daemon.interchange.labels import label_of
from daemon.interchange.records import Imported, RecordFailure
from daemon.interchange.xml_parser import XmlParser
from fractality_client.messages import Message

MAX_DEPTH: Final = 1_000
_CHUNK_BYTES: Final = 256 * 1024
_TOPICS: Final = {"opml": "outline", "map": "node"}
"""The element of a topic, by that of the document."""
_REFERENCE: Final = re.compile(
    rb"<!\[CDATA\[.*?(?:\]\]>|\Z)|(?:&#(?:[xX][0-9a-fA-F]{1,6}|\d{1,7});)++"
    rb"|&(?!(?:amp|lt|gt|quot|apos);)(?:\w{1,32};)?",
    re.DOTALL,
)
_CODE: Final = re.compile(rb"#([xX]?)(\w+);")
_LINES: Final = frozenset(
    ("p", "br", "div", "li", "tr", "pre", "h1", "h2", "h3", "h4", "h5", "h6")
)
_STYLES: Final = ("map_styles", "head")
_MAP_FIELDS: Final = {"LINK": "url", "CREATED": "created", "MODIFIED": "modified"}


class _Topic(msgspec.Struct):
    """A topic whose end has not come yet."""

    place: str
    id: str
    text: str
    metadata: dict[str, Any] = {}
    notes: list[str] = []
    children: list[str] = []
    arrows: list[dict[str, str]] = []


def read(chunks: Iterable[bytes], reading: ReadOptions) -> Iterator[Imported]:
    """Yield the commands for a document, as far as it can be read.

    Raises `InvalidError` after that; its field names the faulty line.
    """
    content = _REFERENCE.sub(_allowed, whole(chunks, reading).lstrip())
    parser = _Parser()
    fault: InvalidError | None = None
    try:
        for start in range(0, len(content), _CHUNK_BYTES):
            parser.parse(content[start : start + _CHUNK_BYTES])
            yield from parser.ready()
        parser.close()
    except InvalidError as error:
        fault = error
    yield from parser.rest()
    if fault is not None:
        raise fault


def _allowed(match: re.Match[bytes]) -> bytes:
    """Return what XML allows for `&nbsp;`, a lone `&`, or the halves of a character.

    These programs write all of them.
    """
    if match[0].startswith(b"<"):
        return match[0]
    codes = [int(e, 16 if x else 10) for x, e in _CODE.findall(match[0])]
    text = "".join(chr(min(code, 0x10FFFD)) for code in codes)
    text = text.encode("utf-16", "surrogatepass").decode("utf-16", "replace")
    return b"".join(
        b"&#%d;" % ord(each)
        for each in text or html.unescape(match[0].decode())
        if (each >= " " or each in "\t\n\r") and each not in "\ufffe\uffff"
    )


class _Parser(XmlParser):
    """Makes commands of the topics of one document."""

    def __init__(self) -> None:
        super().__init__("utf-8", MAX_DEPTH, namespace_separator=None)
        self._rows = FileGraph()
        self._topic_tag = ""
        self._open: list[_Topic] = []
        self._ready: list[Imported] = []
        self._skipped_depth = 0
        self._rich: list[str] = []
        self._rich_kind = ""
        self._rich_depth = 0
        self._is_html = False

    def ready(self) -> list[Imported]:
        """Return the commands that were not returned yet."""
        ready, self._ready = self._ready, []
        return ready

    def rest(self) -> Iterator[Imported]:
        """Yield the topics that a fault left open, and all edges."""
        while self._open:
            self._end_topic()
        yield from self.ready()
        yield from self._rows.edges.drain()

    def _start(self, name: str, attributes: dict[str, str]) -> None:
        if self._depth == 1:
            if name not in _TOPICS:
                raise self._fault(
                    Message(
                        "import.not_an_outline",
                        "the document is neither OPML nor a map of FreeMind",
                    )
                )
            self._topic_tag = _TOPICS[name]
        elif self._skipped_depth:
            pass
        elif name in _STYLES:
            self._skipped_depth = self._depth
        elif self._rich_depth:
            self._is_html |= name == "html"
            self._rich.append("\n" if name in _LINES else " " * (name in ("td", "th")))
            for field, name_here in (("href", "links"), ("src", "pictures")):
                if field in attributes:
                    self._list(name_here, attributes[field])
        elif name == self._topic_tag:
            make = _outline if name == "outline" else _map_node
            self._open.append(make(attributes, self._place()))
            if "ENCRYPTED_CONTENT" in attributes:
                detail = Message(
                    "import.topic_encrypted",
                    "what is below this topic has a password, and was left out",
                )
                self._ready.append(RecordFailure(self._place(), detail))
        elif self._open:
            self._add_part(name, attributes)

    def _add_part(self, name: str, attributes: dict[str, str]) -> None:
        topic = self._open[-1]
        match name:
            case "richcontent" | "text":  # FreeMind 0.8 has a note in `text`
                self._rich_kind = attributes.get("TYPE", "NOTE")
                self._rich_depth, self._is_html = self._depth, False
            case "attribute":
                field, value = attributes.get("NAME", ""), attributes.get("VALUE", "")
                if field in topic.metadata:
                    self._list(field, value)
                else:
                    topic.metadata[field] = value
            case "icon":
                self._list("icons", attributes.get("BUILTIN", ""))
            case "hook" if "URI" in attributes:
                self._list("pictures", attributes["URI"])
            case "arrowlink":
                topic.arrows.append(attributes)
            case _:
                pass

    def _list(self, name: str, value: str) -> None:
        metadata = self._open[-1].metadata
        if not isinstance(metadata.setdefault(name, []), list):
            metadata[name] = [metadata[name]]
        metadata[name].append(value)

    def _characters(self, text: str) -> None:
        if self._rich_depth and not self._skipped_depth:
            self._rich.append(text.replace("\n", " ") if self._is_html else text)

    def _end(self, name: str) -> None:
        if self._skipped_depth:
            if self._depth < self._skipped_depth:
                self._skipped_depth = 0
        elif self._depth < self._rich_depth:
            text = "".join(self._rich).strip()
            if self._is_html:
                lines = (" ".join(line.split()) for line in text.split("\n"))
                text = "\n".join(filter(None, lines))
            if self._rich_kind == "NODE":
                self._open[-1].text = text
            elif text:
                self._open[-1].notes.append(text)
            self._rich, self._rich_depth = [], 0
        elif self._rich_depth:
            self._rich.append("\n" * (name in _LINES))
        elif name == self._topic_tag:
            self._end_topic()

    def _end_topic(self) -> None:
        topic, rows = self._open.pop(), self._rows
        key = topic.id or rows.made_key(topic.text)
        label, text = label_of(topic.text), topic.text.strip()
        is_shown = "\n" not in text and len(text.encode()) <= MAX_LABEL_BYTES
        body = "\n\n".join(topic.notes if is_shown else [text, *topic.notes])
        node = PutNode(key=key, label=label or NO_TEXT, metadata=topic.metadata)
        self._ready += rows.node(node, body, topic.place)
        if self._open:
            self._open[-1].children.append(key)
        for order, child in enumerate(topic.children, 1):
            self._ready += rows.child(key, child, order)
        for arrow in topic.arrows:
            names = ("MIDDLE_LABEL", "SOURCE_LABEL", "TARGET_LABEL")
            said = " ".join(arrow[name] for name in names if arrow.get(name))
            values = {"label": said} if said else {}
            self._ready += rows.edge(
                key, arrow.get("DESTINATION", ""), values, topic.place
            )


def _outline(attributes: dict[str, str], place: str) -> _Topic:
    text = attributes.pop("text", "") or attributes.pop("title", "")
    note = attributes.pop("_note", "")
    with suppress(KeyError, ValueError, OverflowError):
        attributes["created"] = parsedate_to_datetime(attributes["created"]).isoformat()
    return _Topic(place, "", text, {**attributes}, [note] if note else [])


def _map_node(attributes: dict[str, str], place: str) -> _Topic:
    text = attributes.get("TEXT") or attributes.get("LOCALIZED_TEXT", "")
    if text[:6].lower() == "<html>":  # before FreeMind 0.9
        lines = re.sub(r"(?i)<(?:br|p|li|tr)\b[^<>]*>", "\n", text)
        text = html.unescape(re.sub(r"<[^<>]*>", "", lines))
    metadata = {o: attributes[n] for n, o in _MAP_FIELDS.items() if n in attributes}
    topic = _Topic(place, attributes.get("ID", ""), text, metadata)
    if metadata.get("url", "").startswith("#"):
        topic.arrows.append({"DESTINATION": metadata.pop("url")[1:]})
    return topic
