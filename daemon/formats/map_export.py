"""Writes a mind map as OPML, or as a nested list in Markdown."""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Final, Literal
from xml.sax.saxutils import escape

import msgspec

from daemon.formats import opml_extension as extension
from daemon.formats.escaping import escaped
from daemon.formats.opml_extension import OutlineLink

type MapFormatName = Literal["opml", "markdown"]
_CHUNK_CHARACTERS: Final = 256 * 1024
_MAX_INDENT: Final = 40
_IN_ATTRIBUTE: Final = {'"': "&quot;", "\n": "&#10;", "\r": "&#13;", "\t": "&#9;"}
_INVISIBLE: Final = re.compile(r"[\x00-\x1f\x7f-\x9f\u2028\u2029]|^\s|\s\Z")
_LINE_END: Final = re.compile(r"\r\n|[\r\n]")


class ExportedTopic(msgspec.Struct, frozen=True):
    """A topic of a map in pre-order."""

    depth: int
    label: str
    text: str
    links: Sequence[OutlineLink] = ()
    """Cross links, whose targets are indexes in the pre-order."""


class MapConversion(msgspec.Struct, frozen=True):
    """A mind map as a note, and what the note cannot hold."""

    key: str
    """The note's key. It is new unless the centre of the map was a note already."""
    topics: int
    """How many of the map's topics go to the trash, with their energy and history."""
    notes: int
    """How many notes in the map stay, and become links."""
    lost_properties: list[str]
    """The names of the topics' metadata fields, which the note cannot hold."""
    lost_links: int
    """Edges from elsewhere to single topics, and to nodes that no link can name."""
    structured_texts: int
    """Texts with lists or headings, which become subtopics."""


class MapFormat(msgspec.Struct, frozen=True):
    """A file format for one mind map."""

    media_type: str
    suffix: str
    lines: Callable[[Sequence[ExportedTopic]], Iterable[str]]

    def write(self, topics: Sequence[ExportedTopic]) -> Iterator[bytes]:
        """Yield the file in chunks."""
        lines: list[str] = []
        size = 0
        for line in self.lines(topics):
            lines.append(f"{line}\n")
            size += len(line)
            if size > _CHUNK_CHARACTERS:
                yield "".join(lines).encode()
                lines, size = [], 0
        yield "".join(lines).encode()


def _opml_lines(topics: Sequence[ExportedTopic]) -> Iterator[str]:
    yield '<?xml version="1.0" encoding="UTF-8"?>'
    yield f'<opml version="2.0" {extension.NAMESPACE}="{extension.URI}">'
    title = escape(extension.in_attribute(topics[0].label))
    yield f"<head><title>{title}</title></head>"
    yield "<body>"
    targets = {link.to for topic in topics for link in topic.links}
    for place, topic in enumerate(topics):
        following = topics[place + 1].depth if place + 1 < len(topics) else 0
        start = f"<outline{_attributes(topic, place if place in targets else None)}"
        inner = "".join(
            f"<{name}>{escape(extension.exact(text))}</{name}>"
            for name, text in (
                (extension.LABEL, topic.label),
                (extension.NOTE, topic.text),
            )
            if extension.in_attribute(text) != text
        )
        if following > topic.depth:
            yield f"{_indent(topic.depth)}{start}>{inner}"
            continue
        yield _indent(topic.depth) + (
            f"{start}>{inner}</outline>" if inner else f"{start}/>"
        )
        for depth in reversed(range(following, topic.depth)):
            yield f"{_indent(depth)}</outline>"
    yield "</body>"
    yield "</opml>"


def _attributes(topic: ExportedTopic, identity: int | None) -> str:
    values = {
        "_note": extension.in_attribute(topic.text),
        extension.ID: "" if identity is None else str(identity),
        extension.LINKS: extension.exact(topic.links) if topic.links else "",
    }
    given = {name: value for name, value in values.items() if value}
    given = {"text": extension.in_attribute(topic.label)} | given
    return "".join(f' {n}="{escape(v, _IN_ATTRIBUTE)}"' for n, v in given.items())


def _indent(depth: int) -> str:
    return "  " * min(depth + 1, _MAX_INDENT)


def escaped_label(label: str) -> str:
    """Return one line of Markdown that shows a label as it is."""
    return _INVISIBLE.sub(lambda c: f"&#{ord(c[0])};", escaped(label, is_in_link=True))


def _markdown_lines(topics: Sequence[ExportedTopic]) -> Iterator[str]:
    for topic in topics:
        indent = "  " * topic.depth
        yield f"{indent}- {escaped_label(topic.label)}"
        # In a quote, the lists and open code blocks of a text cannot change the tree.
        for line in _LINE_END.split(topic.text.rstrip()) if topic.text.strip() else ():
            yield f"{indent}  > {line}" if line else f"{indent}  >"


MAP_FORMATS: Final[dict[MapFormatName, MapFormat]] = {
    "opml": MapFormat("text/x-opml; charset=utf-8", ".opml", _opml_lines),
    "markdown": MapFormat("text/markdown; charset=utf-8", ".md", _markdown_lines),
}
