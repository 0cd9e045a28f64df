"""Parses the sheets of an XMind map: `content.json`, or `content.xml` of XMind 8."""

import html
from collections import defaultdict
from contextlib import suppress
from typing import Any, Final

import msgspec

from crdt.errors import InvalidError
from daemon.formats.foreign.outlines import MAX_DEPTH
from daemon.formats.note_apps import xmind_fields
from daemon.formats.unconverted import Unconverted
from daemon.formats.xml_parser import XmlParser
from fractality_client.messages import Message

_CHUNK_BYTES: Final = 64 * 1024


class _Part(msgspec.Struct, rename="camel", gc=False):
    """A marker, an image, a text of a note, or a comment."""

    marker_id: str = ""
    src: str = ""
    content: str = ""


class _Span(msgspec.Struct, gc=False):
    """A part of a note of XMind Zen: a paragraph, a link, an image or a text."""

    text: str = ""
    href: str = ""
    image: str = ""
    style: dict[str, Any] = {}
    spans: tuple[_Span, ...] = ()
    paragraphs: tuple[_Span, ...] = ()

    def html(self) -> str:
        """Return the span as HTML."""
        inner = html.escape(self.text) + "".join(each.html() for each in self.spans)
        inner += "".join(f"<div>{each.html()}</div>" for each in self.paragraphs)
        if self.image:
            inner += f'<img src="{html.escape(self.image)}">'
        if self.href:
            inner = f'<a href="{html.escape(self.href)}">{inner}</a>'
        given = self.style.get("properties")
        if not isinstance(given, dict):
            return inner
        css = ";".join(f"{n.removeprefix('fo:')}:{v}" for n, v in given.items())
        return f'<span style="{html.escape(css)}">{inner}</span>'


class _Formatted(msgspec.Struct, gc=False):
    content: _Span | str = ""


class _Notes(msgspec.Struct, gc=False):
    plain: _Part | None = None
    real_html: msgspec.Raw = msgspec.field(name="realHTML", default=msgspec.Raw())
    html: msgspec.Raw = msgspec.Raw()


class _Extension(msgspec.Struct, gc=False):
    provider: str = ""
    content: msgspec.Raw = msgspec.Raw()


class _Detail(msgspec.Struct, gc=False):
    name: str
    content: Any = ""


_Task = dict[str, Any] | list[_Detail]


def _merged(details: list[_Detail]) -> dict[str, Any]:
    """Return details by their names; one that is repeated becomes a list."""
    values = defaultdict[str, list[Any]](list)
    for each in details:
        values[each.name].append(each.content)
    return {name: each if len(each) > 1 else each[0] for name, each in values.items()}


class XmindTopic(msgspec.Struct, gc=False):
    """A topic, as `content.json` has it."""

    id: str
    title: str | None = None
    href: str | None = None
    image: _Part | None = None
    notes: _Notes | None = None
    labels: tuple[str, ...] | str | None = None
    markers: tuple[_Part, ...] | None = None
    comments: tuple[_Part, ...] | None = None
    boundaries: tuple[XmindLine, ...] | None = None
    children: dict[str, list[XmindTopic]] | None = None
    """By their kind: `attached`, `detached`, `summary` or `callout`."""
    timestamp: int | str | None = None
    extensions: tuple[_Extension, ...] | None = None

    def note_html(self, unconverted: Unconverted) -> str:
        """Return the formatted copy of its note, if it has one."""
        given = self.notes and (self.notes.real_html or self.notes.html)
        if not given:
            return ""
        try:
            found = msgspec.json.decode(given, type=_Formatted | None)
            content = found.content if found else ""
            return content if isinstance(content, str) else content.html()
        except msgspec.MsgspecError, RecursionError:
            unconverted.add("notes.html")
            return ""

    def task(self, unconverted: Unconverted) -> dict[str, Any]:
        """Return the details of its task, such as dates and progress."""
        for each in self.extensions or ():
            if each.provider in xmind_fields.TASKS and each.content:
                try:
                    found = msgspec.json.decode(each.content, type=_Task)
                except msgspec.MsgspecError, RecursionError:
                    unconverted.add(each.provider)
                    continue
                return found if isinstance(found, dict) else _merged(found)
        return {}

    def formula(self) -> str:
        """Return the TeX of its formula, if it has one."""
        for each in self.extensions or ():
            if each.provider == xmind_fields.FORMULA:
                with suppress(msgspec.MsgspecError, RecursionError):
                    return msgspec.json.decode(each.content, type=_Part).content.strip()
        return ""


class XmindLine(msgspec.Struct, gc=False):
    """A relationship between two topics, or a boundary around some."""

    title: str | None = None
    start: str = msgspec.field(name="end1Id", default="")
    end: str = msgspec.field(name="end2Id", default="")


class XmindSheet(msgspec.Struct, rename="camel"):
    """One map of a file."""

    root_topic: XmindTopic
    title: str | None = None
    relationships: list[XmindLine] | None = None


def sheets_of_json(content: bytes, unconverted: Unconverted) -> list[XmindSheet]:
    """Parse the sheets of a UTF-8 `content.json`, or raise `InvalidError`."""
    xmind_fields.count_fields(content, unconverted)
    try:
        return msgspec.json.decode(content, type=list[XmindSheet])
    except RecursionError:
        detail = Message("import.xmind_too_deep", "the map has too many levels")
        raise InvalidError("file", detail) from None
    except msgspec.MsgspecError:
        raise not_a_map() from None


def sheets_of_xml(
    content: bytes, comments: bytes, unconverted: Unconverted
) -> list[XmindSheet]:
    """Return the sheets with their comments, or raise `InvalidError`."""
    said = defaultdict[str, list[_Part]](list)
    sheets: list[XmindSheet] = []
    for document in filter(None, (comments.lstrip(), content.lstrip())):
        parser = _Parser(sheets, said, unconverted)
        for at in range(0, len(document), _CHUNK_BYTES):
            parser.parse(document[at : at + _CHUNK_BYTES])
        parser.close()
    return sheets


def not_a_map() -> InvalidError:
    """Return the error for a file that cannot be read at all."""
    detail = Message(
        "import.not_xmind",
        "it is not a map of XMind, is damaged, or has a password. Save it in XMind"
        " without a password",
    )
    return InvalidError("file", detail)


class _Parser(XmlParser):
    """Parses `content.xml`, and before it `comments.xml`, which is keyed by topic."""

    def __init__(
        self,
        sheets: list[XmindSheet],
        comments: defaultdict[str, list[_Part]],
        unconverted: Unconverted,
    ) -> None:
        super().__init__("utf-8", 3 * MAX_DEPTH, namespace_separator=None)
        self._sheets, self._comments = sheets, comments
        self._path: list[tuple[str, dict[str, str]]] = [("", {})]
        self._open: list[XmindTopic] = []
        self._labels: list[str] = []
        self._parts: list[_Part] = []
        self._lines: list[XmindLine] = []
        self._boundaries: list[XmindLine] = []
        self._text: list[str] = []
        self._titles: dict[str, str] = {}
        self._root: XmindTopic | None = None
        self._unconverted = unconverted
        self._inner_depth = 0
        """The depth of the formatted note or extension that is being read."""
        self._html: list[str] = []
        self._details: list[_Detail] = []

    def _start(self, name: str, attributes: dict[str, str]) -> None:
        name = name.rpartition(":")[2]
        fields = {key.rpartition(":")[2]: value for key, value in attributes.items()}
        parent, above = self._path[-1]
        self._path.append((name, fields))
        self._text = []
        if self._inner_depth:
            pairs = (f' {n}="{html.escape(v)}"' for n, v in fields.items())
            self._html.append(f"<{'div' if name == 'p' else name}{''.join(pairs)}>")
            # Its styles are in another file.
            self._unconverted.add("style-id", "style-id" in fields)
        elif name in ("html", "extension"):
            self._inner_depth = self._depth
        elif name not in xmind_fields.ELEMENTS:
            self._unconverted.add(f"<{name}>", parent in xmind_fields.ELEMENTS)
        elif name == "topic":
            key = fields.get("id", "")
            topic = XmindTopic(key, href=fields.get("href"))
            topic.timestamp = fields.get("timestamp")
            topic.comments = (*self._comments.get(key, ()),)
            if self._open:
                children = self._open[-1].children = self._open[-1].children or {}
                children.setdefault(above.get("type", ""), []).append(topic)
            else:
                self._root = topic
            self._open.append(topic)
        elif name == "img" and parent == "topic":
            self._open[-1].image = _Part(src=fields.get("src", ""))
        elif name == "marker-ref":
            self._parts.append(_Part(marker_id=fields.get("marker-id", "")))

    def _characters(self, text: str) -> None:
        self._text.append(text)
        if self._inner_depth:
            self._html.append(html.escape(text))

    def _end_inner(self, name: str, fields: dict[str, str], text: str) -> None:
        """Handle an end tag of, or inside, a formatted note or an extension."""
        if self._depth >= self._inner_depth:
            self._html.append(f"</{'div' if name == 'p' else name}>")
            if given := text.strip() or fields:
                self._details.append(_Detail(name, given))
            return
        provider = fields.get("provider", "")
        if name == "extension":
            xmind_fields.count_extension(provider, self._unconverted)
        if name == "html" and self._open:
            note = msgspec.json.encode(_Formatted("".join(self._html)))
            self._notes().real_html = msgspec.Raw(note)
        elif provider in xmind_fields.TASKS and self._open:
            content = msgspec.Raw(msgspec.json.encode(self._details))
            self._open[-1].extensions = (_Extension(provider, content),)
        self._inner_depth, self._html, self._details = 0, [], []

    def _notes(self) -> _Notes:
        notes = self._open[-1].notes = self._open[-1].notes or _Notes()
        return notes

    def _end(self, name: str) -> None:
        name, fields = self._path.pop()
        parent, above = self._path[-1]
        text, self._text = "".join(self._text), []
        match name, parent:
            case _, _ if self._inner_depth:
                self._end_inner(name, fields, text)
            case "topic", _:
                self._open.pop()
            case "title", "topic":
                self._open[-1].title = text
            case "title", _:
                self._titles[parent] = text
            case "plain", "notes" if self._open:
                self._notes().plain = _Part(content=text)
            case "label", _:
                self._labels.append(text)
            case "labels", "topic":
                self._open[-1].labels, self._labels = (*self._labels,), []
            case "marker-refs", "topic":
                self._open[-1].markers, self._parts = (*self._parts,), []
            case "boundary", _:
                self._boundaries.append(XmindLine(self._titles.pop(name, None)))
            case "boundaries", "topic":
                self._open[-1].boundaries, self._boundaries = (*self._boundaries,), []
            case "relationship", _:
                ends = fields.get("end1", ""), fields.get("end2", "")
                self._lines.append(XmindLine(self._titles.pop(name, None), *ends))
            case "content", "comment":
                self._comments[above.get("object-id", "")].append(_Part(content=text))
            case "sheet", _ if self._root is not None:
                title = self._titles.pop(name, None)
                self._sheets.append(XmindSheet(self._root, title, self._lines))
                self._root, self._lines = None, []
            case _:
                pass
