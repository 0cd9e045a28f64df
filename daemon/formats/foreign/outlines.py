"""Reads outlines (OPML) and mind maps (FreeMind, Freeplane): trees of topics in XML.

Rules of this file:
1. A topic is a node, with an edge `child` to each topic below it.
2. Freeplane's clone of a branch is the same node, below a second parent. A clone of
   one topic has its own children, so it is a copy.
3. An OPML file that this program exported is read exactly, see `opml_extension`.
"""

import html
import io
import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from email.utils import parsedate_to_datetime
from typing import Any, Final

import msgspec

from crdt.errors import InvalidError
from crdt.graph.commands import PutEdge, PutNode
from crdt.graph.sibling_order import ORDER
from crdt.ids import MAX_LABEL_BYTES
from crdt.properties.days import read_time
from daemon.formats import opml_extension as extension
from daemon.formats.escaping import escaped_lines
from daemon.formats.foreign import rich_text
from daemon.formats.foreign.inline_html import plain_text
from daemon.formats.foreign.rows import NO_TEXT, FileGraph
from daemon.formats.foreign.whole_file import ReadOptions, whole
from daemon.formats.foreign.xml_references import repaired_chunks
from daemon.formats.labels import label_of
from daemon.formats.records import Imported, RecordFailure
from daemon.formats.timestamps import format_time
from daemon.formats.unconverted import Unconverted
from daemon.formats.xml_parser import XmlParser
from fractality_client.messages import Message

MAX_DEPTH: Final = 1_000
_TOPICS: Final = {"opml": "outline", "map": "node"}
"""The tag of a topic, by the tag of the document's root."""
_LINES: Final = frozenset(
    ("p", "br", "div", "li", "tr", "pre", "h1", "h2", "h3", "h4", "h5", "h6")
)
_STYLES: Final = ("map_styles", "head", "conditional_style")
_MARKDOWN: Final = "markdown"
_MAP_FIELDS: Final = {"LINK": "url", "CREATED": "created", "MODIFIED": "modified"}
_CLONED: Final = re.compile(rb"""\sCONTENT_ID=["']([\w-]+)""")
_BRACKETS: Final = ("SummaryNode", "FirstGroupNode")
"""Freeplane draws the bracket of a summary with these invisible topics."""
_FORMULA: Final = "plugins/latex/LatexNodeHook.properties"
_KNOWN_ELEMENTS: Final = (
    *("body", "edge", "font", "attribute_layout", "attribute_registry", "properties"),
    *("Parameters", "linktarget", "conditional_styles", "tags"),
)
_KNOWN_HOOKS: Final = re.compile(
    r"MapStyle|NodeConditionalStyles|AlwaysUnfoldedNode|FreeNode|AutomaticEdgeColor"
    r"|NodeCss|.*(?:AutomaticLayout|NodeNote|CreationModification|TimeManagement).*"
)
"""Hooks that only style or position topics, or whose content is in a child element."""
_KNOWN_ATTRIBUTES: Final = re.compile(
    r"(?:LOCALIZED_)?TEXT|ID|LINK|CREATED|MODIFIED|TAGS|(?:TREE|CONTENT)_ID|OBJECT"
    r"|ENCRYPTED_CONTENT|FOLDED|POSITION|HIDDEN|FORMAT(?:_AS_HYPERLINK)?|ICON_SIZE"
    r"|.*(?:COLOR|STYLE|STYLE_REF|WIDTH|LAYOUT|ALIGNMENT)|(?:BORDER|TEXT|SHAPE)_.*"
    r"|(?:COMMON_)?(?:[HV]GAP|VSHIFT).*|UNIFORM_SHAPE"
)
_ADDRESS: Final = re.compile(r"""\s(href|src)=["']([^"']*)""", re.IGNORECASE)
_LINE: Final = re.compile(r".+")
_SPACES: Final = re.compile(r"\s{2,}|[^\S ]")


class _Topic(msgspec.Struct):
    """A topic whose end tag has not been parsed yet."""

    place: str
    id: str
    text: str
    metadata: dict[str, Any] = {}
    notes: list[str] = []
    children: list[str] = []
    arrows: list[dict[str, str]] = []
    tags: list[str] = []
    written: str = ""
    """The text with its markup, from which a key is derived."""
    original: str = ""
    """The id of the topic that it is a clone of."""
    is_in_cloned_branch: bool = False
    is_bracket: bool = False
    is_exact: bool = False
    """Whether its text is its label, character for character."""
    link_id: str = ""
    links: list[extension.OutlineLink] = []


def read(chunks: Iterable[bytes], reading: ReadOptions) -> Iterator[Imported]:
    """Yield the commands for a document, as far as it can be read.

    Raises `InvalidError` after that; its field names the faulty line.
    """
    content = whole(chunks, reading).lstrip()
    parser = _Parser({each[1].decode() for each in _CLONED.finditer(content)})
    fault: InvalidError | None = None
    try:
        for chunk in repaired_chunks(content):
            parser.parse(chunk)
            yield from parser.ready()
        parser.close()
    except InvalidError as error:
        fault = error
    yield from parser.rest()
    reading.remarks += parser.unconverted.remarks()
    if fault is not None:
        raise fault


class _Parser(XmlParser):
    """Makes commands of the topics of one document."""

    def __init__(self, cloned: set[str]) -> None:
        """`cloned` has the ids of the topics that Freeplane clones refer to."""
        super().__init__("utf-8", MAX_DEPTH, namespace_separator=None)
        self._rows = FileGraph()
        self.unconverted = Unconverted()
        self._cloned = cloned
        self._originals: dict[str, _Topic] = {}
        self._same_as: dict[str, str] = {}
        """Maps the id of a topic without its own node to the topic that replaces it."""
        self._arrows: list[tuple[str, dict[str, str], str]] = []
        self._topic_tag = ""
        self._open: list[_Topic] = []
        self._ready: list[Imported] = []
        self._skipped_depth = 0
        self._rich = io.StringIO()
        self._rich_kind = ""
        self._rich_depth = 0
        self._is_html = False
        self._is_exact = False
        self._link_keys: dict[str, str] = {}
        self._links: list[tuple[str, extension.OutlineLink, str]] = []

    def ready(self) -> list[Imported]:
        """Return the commands that were not returned yet."""
        ready, self._ready = self._ready, []
        return ready

    def rest(self) -> Iterator[Imported]:
        """Yield the topics that a fault left open, and all edges."""
        while self._open:
            self._end_topic()
        yield from self.ready()
        for key, arrow, place in self._arrows:
            names = ("MIDDLE_LABEL", "SOURCE_LABEL", "TARGET_LABEL")
            label = " ".join(arrow[name] for name in names if arrow.get(name))
            start, end = (
                self._same_as.get(each, each)
                for each in (key, arrow.get("DESTINATION", ""))
            )
            yield from self._rows.edge(
                start, end, {"label": label} if label else {}, place
            )
        for key, link, place in self._links:
            values = {"label": link.label, ORDER: link.order}
            metadata = {name: each for name, each in values.items() if each is not None}
            # Its target may have been deleted in another program.
            if target := self._link_keys.get(str(link.to)):
                edge = PutEdge(key, target, link.type, metadata=metadata)
                yield from self._rows.edges.take(edge, place)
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
            self._is_exact = attributes.get(extension.NAMESPACE) == extension.URI
        elif self._skipped_depth:
            pass
        elif name in _STYLES:
            self._skipped_depth = self._depth
        elif self._rich_depth:
            self._is_html |= name == "html"
            style = attributes.get("style", "")
            self._rich.write(rich_text.start_of(name, style, self.unconverted))
            self._rich.write(attributes.get("alt", ""))
            self._rich.write("\n" if name in _LINES else " " * (name in ("td", "th")))
            for field, name_here in (("href", "links"), ("src", "pictures")):
                if field in attributes:
                    self._list(name_here, attributes[field])
        elif name == self._topic_tag:
            if name == "outline" and self._is_exact:
                self._start_topic(_exact_outline(attributes, self._place()))
            else:
                make = _outline if name == "outline" else _map_node
                self._start_topic(make(attributes, self._place(), self.unconverted))
            if "ENCRYPTED_CONTENT" in attributes:
                detail = Message(
                    "import.topic_encrypted",
                    "what is below this topic has a password, and was left out",
                )
                self._ready.append(RecordFailure(self._place(), detail))
        elif self._open:
            self._add_part(name, attributes)
        elif name not in _KNOWN_ELEMENTS and not name.startswith("attribute_"):
            self.unconverted.add(f"<{name}>")

    def _start_topic(self, topic: _Topic) -> None:
        if topic.original and self._open and self._open[-1].is_in_cloned_branch:
            topic.is_in_cloned_branch = True
        if topic.id in self._cloned:
            self._originals[topic.id] = topic
        self._open.append(topic)

    def _add_part(self, name: str, attributes: dict[str, str]) -> None:
        topic = self._open[-1]
        match name:
            case "richcontent" | "text":  # FreeMind 0.8 has a note in `text`
                self._rich_kind = attributes.get("TYPE", "NOTE")
                is_markdown = attributes.get("CONTENT-TYPE", "").endswith("/markdown")
                if is_markdown and self._rich_kind != "NODE":
                    self._rich_kind = _MARKDOWN
                self._rich_depth, self._is_html = self._depth, False
            case extension.LABEL | extension.NOTE:
                self._rich_kind = name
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
            case "hook" if attributes.get("NAME") in _BRACKETS:
                topic.is_bracket = True
            case "arrowlink":
                topic.arrows.append(attributes)
            case "hook" if attributes.get("NAME") == _FORMULA:
                topic.notes.append(f"$$\n{attributes.get('EQUATION', '').strip()}\n$$")
            case "hook":
                kind = attributes.get("NAME", "<hook>")
                self.unconverted.add(kind, not _KNOWN_HOOKS.fullmatch(kind))
            case "Parameters" if "REMINDUSERAT" in attributes:
                topic.metadata["reminder"] = _time(attributes["REMINDUSERAT"])
            case "font" if attributes.get("STRIKETHROUGH") == "true":
                self.unconverted.add("STRIKETHROUGH")
            case _:
                self.unconverted.add(f"<{name}>", name not in _KNOWN_ELEMENTS)

    def _list(self, name: str, value: str) -> None:
        metadata = self._open[-1].metadata
        if not isinstance(metadata.setdefault(name, []), list):
            metadata[name] = [metadata[name]]
        metadata[name].append(value)

    def _characters(self, text: str) -> None:
        if self._rich_depth and not self._skipped_depth:
            self._rich.write(_SPACES.sub(" ", text) if self._is_html else text)
        elif self._open and not self._skipped_depth and text.strip():
            self.unconverted.add("#text")

    def _end(self, name: str) -> None:
        if self._skipped_depth:
            if self._depth < self._skipped_depth:
                self._skipped_depth = 0
        elif self._depth < self._rich_depth:
            text = self._rich.getvalue().strip()
            if self._rich_kind not in (extension.LABEL, extension.NOTE):
                text = rich_text.finished(text)
            if self._is_html:
                text = _without_layout(text)
            _take_rich_text(self._open[-1], self._rich_kind, text)
            self._rich, self._rich_depth = io.StringIO(), 0
        elif self._rich_depth:
            self._rich.write("\n" if name in _LINES else rich_text.end_of(name))
        elif name == self._topic_tag:
            self._end_topic()

    def _end_topic(self) -> None:
        topic = self._open.pop()
        if (original := self._originals.get(topic.original)) is not None:
            topic.text, topic.notes = original.text, original.notes
            topic.metadata, topic.tags = {**original.metadata}, original.tags
            topic.is_bracket |= original.is_bracket
        original_key = self._same_as.get(topic.original, topic.original)
        is_empty = not (topic.text.strip() or topic.notes)
        if topic.is_in_cloned_branch and self._rows.has(original_key):
            key = self._same_as[topic.id] = original_key
            keys = [key]
        elif topic.is_bracket and is_empty and self._open and self._open[-1].id:
            key = self._same_as[topic.id] = self._open[-1].id
            keys = topic.children
        else:
            key = topic.id or self._rows.made_key(topic.written or topic.text)
            keys = [key]
            self._ready += self._commands(topic, key)
        if self._open:
            self._open[-1].children += keys
        self._arrows += ((key, arrow, topic.place) for arrow in topic.arrows)
        self._links += ((key, link, topic.place) for link in topic.links)
        if topic.link_id:
            self._link_keys.setdefault(topic.link_id, key)

    def _commands(self, topic: _Topic, key: str) -> Iterator[Imported]:
        label, text = label_of(topic.text), topic.text.strip()
        is_shown = "\n" not in text and len(text.encode()) <= MAX_LABEL_BYTES
        if topic.is_exact and len(topic.text.encode()) <= MAX_LABEL_BYTES:
            label, is_shown = topic.text, True
        body = "\n\n".join(topic.notes if is_shown else [text, *topic.notes])
        node = PutNode(key=key, label=label or NO_TEXT, metadata=topic.metadata)
        yield from self._rows.node(node, body, topic.place)
        yield from self._rows.tags(key, topic.tags)
        for order, child in enumerate(topic.children, 1):
            yield from self._rows.child(key, child, order)


def _take_rich_text(topic: _Topic, kind: str, text: str) -> None:
    if kind == "NODE":
        topic.text = text
    elif kind == extension.LABEL:
        topic.text = extension.whole_text(topic.text, text)
    elif kind == extension.NOTE:
        topic.notes = [extension.whole_text(note, text) for note in topic.notes]
    elif text:
        topic.notes.append(text if kind == _MARKDOWN else escaped_lines(text))


def _time(milliseconds: str) -> str:
    time_ms = read_time(milliseconds)
    return format_time(time_ms) if time_ms else milliseconds


def _without_layout(text: str) -> str:
    """Return the text of HTML without empty lines and repeated spaces."""
    result = io.StringIO()
    for line in _LINE.finditer(text):
        if words := _SPACES.sub(" ", line[0]).strip():
            result.write(f"{words}\n")
    return result.getvalue().rstrip()


def _outline(
    attributes: dict[str, str], place: str, unconverted: Unconverted
) -> _Topic:
    written = attributes.pop("text", "") or attributes.pop("title", "")
    text = plain_text(written, unconverted)
    note = plain_text(attributes.pop("_note", ""), unconverted)
    with suppress(KeyError, ValueError, OverflowError):
        attributes["created"] = parsedate_to_datetime(attributes["created"]).isoformat()
    found = {
        "links": text.links + note.links,
        "pictures": text.pictures + note.pictures,
    }
    metadata = {name: each for name, each in found.items() if each} | attributes
    notes = [note.text] if note.text else []
    return _Topic(place, "", text.text, metadata, notes, written=written)


def _exact_outline(attributes: dict[str, str], place: str) -> _Topic:
    text, note = attributes.pop("text", ""), attributes.pop("_note", "")
    link_id = attributes.pop(extension.ID, "")
    links = extension.links_in(attributes.pop(extension.LINKS, "[]"))
    notes = [note] if note else []
    return _Topic(
        place, "", text, attributes, notes, is_exact=True, link_id=link_id, links=links
    )


def _old_rich_text(
    text: str, metadata: dict[str, Any], unconverted: Unconverted
) -> str:
    def without_tag(tag: re.Match[str]) -> str:
        name = tag[2].lower()
        if tag[1] or not name:
            return rich_text.end_of(name)
        for field, address in _ADDRESS.findall(tag[0]):
            kind = "links" if field.lower() == "href" else "pictures"
            metadata.setdefault(kind, []).append(html.unescape(address))
        edge = rich_text.start_of(name, tag[0], unconverted)
        return "\n" if name in ("br", "p", "li", "tr") else edge

    plain = re.sub(r"<(/?)(\w*+)[^<>]*>", without_tag, text)
    return html.unescape(rich_text.finished(plain))


def _map_node(
    attributes: dict[str, str], place: str, unconverted: Unconverted
) -> _Topic:
    for name in attributes:
        unconverted.add(name, not _KNOWN_ATTRIBUTES.fullmatch(name))
    if (form := attributes.get("FORMAT", "")).endswith("PatternFormat"):
        unconverted.add(form)  # TeX or Markdown, which a label does not render
    text = attributes.get("TEXT") or attributes.get("LOCALIZED_TEXT", "")
    metadata = {o: attributes[n] for n, o in _MAP_FIELDS.items() if n in attributes}
    if text[:6].lower() == "<html>":  # before FreeMind 0.9
        text = _old_rich_text(text, metadata, unconverted)
    topic = _Topic(place, attributes.get("ID", ""), text, metadata)
    topic.original = attributes.get("TREE_ID") or attributes.get("CONTENT_ID", "")
    topic.is_in_cloned_branch = "TREE_ID" in attributes
    # Tags are on separate lines, and `::` follows a category.
    topic.tags = attributes.get("TAGS", "").replace("::", "/").splitlines()
    if metadata.get("url", "").startswith("#"):
        topic.arrows.append({"DESTINATION": metadata.pop("url")[1:]})
    return topic
