"""Reduces a note to the lines that a reader sees, as other people may get them.

Rules of this file:
1. Comments, properties, embeds, hidden HTML, tags, commands of plugins, blocks of code
   and display formulas are left out, in any syntax. In doubt, text is left out.
2. A link becomes `[[target|words]]`, whatever its syntax was, so that the caller can
   decide about each name. A link to the web keeps only its words.
3. The time is linear: a text that needs too many parses loses its end.
"""

import re
from collections.abc import Iterator, Sequence
from itertools import accumulate, pairwise
from typing import TYPE_CHECKING, Final, Literal
from urllib.parse import unquote

import msgspec

from crdt.properties import front_matter
from daemon.formats.markdown.block_parser import parse_blocks
from daemon.formats.markdown.inline_spans import InlineSpans
from daemon.formats.markdown.links import (
    LINK_TARGET,
    WIKI_LINK,
    Dialect,
    possible_links,
)
from daemon.formats.markdown.parse_cache import ParseCache
from daemon.formats.markdown.passages import begins_table, reference_name

if TYPE_CHECKING:
    from markdown_it.token import Token

VISIBLE_LINK: Final = re.compile(
    r"\[\[(?P<target>[^\[\]|\n]*+)(?:\|(?P<words>[^\[\]|\n]*+))?\]\]"
)
"""The one form that links have in visible lines."""
_MAX_PARSES: Final = 8
_SPARE_CHARACTERS: Final = 100_000
"""So many are parsed beyond `_MAX_PARSES`, which short notes may need."""
_MAX_BRACKETS: Final = 8
_SIGN: Final = re.compile(
    rf"\\[!-/:-@\[-`{{-~]|!?(?:{WIKI_LINK})|``*+|\$\$|%%|<!--|<%|<|!?\[|\]"
    r"|\{\{(?=\w+ )|(?<![^\s(])#[^\s#!-,.:-@\[-^`{-~]++"
)
_EMPTY_LINES: Final = re.compile(r"\n\n++")
_CLOSERS: Final = {"%%": "%%", "$$": "$$", "<!--": "-->", "<%": "%>", "{{": "}}"}
_HIDING_TAG: Final = re.compile(
    r"<(script|style|template|textarea|noscript|iframe|object|svg|head|title|pre"
    r"|[a-z][a-z0-9-]*+(?=[^<>]*?(?:\s(?:aria-)?hidden|\sclass\s*=|display\s*:\s*none"
    r"|visibility|opacity|font-size\s*:\s*0(?![.\d]*[1-9])|transparent)))(?=[\s>])",
    re.IGNORECASE,
)
"""A class may hide an element too, by a style sheet of the vault."""
_VOID_TAGS: Final = frozenset({"br", "hr", "img", "input", "link", "meta", "source"})
_REFERENCE: Final = re.compile(r"\[([^\[\]\n]{0,999}+)\]")
_QUERY: Final = re.compile(r"`++\s*+\$?=|.*?\[\[", re.DOTALL)
_MARKERS: Final = r"(?:[ \t]*+(?:>|[-*+](?=\s)|\d{1,9}[.)](?=\s)))*+[ \t]*+"
_LINE_START: Final = re.compile(_MARKERS)
_DEFINITION: Final = re.compile(
    rf"^{_MARKERS}\[([^\[\]\n]++)\]:[ \t]*+<?([^\s>]*+)", re.MULTILINE
)
_FIELD_LINE: Final = re.compile(rf"{_MARKERS}[^\s:`$\[(][^:`$\[(\n]{{0,60}}::(?:\s|$)")
_FIELD: Final = re.compile(r"\([\w *-]{1,60}::[^()\n]{0,999}\)|[ \t]\^[\w-]++[ \t]*$")
_UNSAFE_IN_LINK: Final = re.compile(r"[\[\]|\n]")


class VisibleLine(msgspec.Struct, frozen=True):
    """One line, with its Markdown."""

    text: str
    level: int = 0
    """That of a heading, and else 0."""
    is_in_table: bool = False


class _Passage(msgspec.Struct, frozen=True):
    start: int
    type: Literal["text", "code", "formula"] = "text"
    level: int = 0


_LINES: Final = ParseCache[Sequence[VisibleLine]](
    16_000_000, lambda lines: 500 + sum(100 + len(each.text) for each in lines)
)
"""Each tick in a preview, and each list of posts, needs hundreds of notes again."""


def visible_lines(body: str) -> Sequence[VisibleLine]:
    """Return the lines of a body that are not hidden, without the empty ones."""
    return _LINES.get(body, None, lambda: _read_lines(body))


def _read_lines(body: str) -> list[VisibleLine]:
    text = re.sub(r"\r\n?", "\n", body)
    while (rest := front_matter.split(text)[1]) != text:
        text = rest
    # A definition counts wherever it stands, as a comment may mislead the parser.
    found = reversed(_DEFINITION.findall(text))
    definitions = {reference_name(name): target for name, target in found}
    lines: list[VisibleLine] = []
    room = _MAX_PARSES * len(text) + _SPARE_CHARACTERS
    while text and (room := room - len(text)) >= 0:
        reader = _Reader(text, definitions)
        lines += reader.lines()
        text = reader.rest
    return lines


def _passages(text: str) -> list[_Passage]:
    """Return the blocks of a text, each up to the next one; the last marks the end."""
    starts = [0, *accumulate(len(each) + 1 for each in text.split("\n"))]
    found = {0: _Passage(0)}

    def take(tokens: "list[Token]") -> None:
        for token in (each for each in tokens if each.map and each.type != "inline"):
            first, end = (min(starts[at], len(text)) for at in token.map or ())
            if token.type in ("fence", "code_block"):
                found[first] = _Passage(first, "code")
            elif token.type == "formula":
                found[first] = _Passage(first, "formula")
            elif token.type == "heading_open" and token.markup.startswith("#"):
                found[first] = _Passage(first, level=len(token.markup))
            elif token.type in ("paragraph_open", "heading_open", "html_block"):
                found[first] = _Passage(first)
            else:
                continue
            found[end] = _Passage(end)

    parse_blocks(text, take, has_indented_code=True)
    found[len(text)] = _Passage(len(text))
    for start, end in pairwise(sorted(found)):
        if found[start].type == "text":  # the parser joins plain paragraphs
            for gap in _EMPTY_LINES.finditer(text, start, end):
                found.setdefault(gap.end(), _Passage(gap.end()))
    return [found[at] for at in sorted(found)]


class _Reader:
    """Reads a text passage by passage. Hidden text may reach over many of them."""

    def __init__(self, text: str, definitions: dict[str, str]) -> None:
        self._text, self._definitions = text, definitions
        self._hidden_until = 0
        self.rest = ""
        """The text to parse again, as hidden text has misled the parser."""

    def lines(self) -> Iterator[VisibleLine]:
        for passage, following in pairwise(_passages(self._text)):
            start, end = passage.start, following.start
            if passage.type == "formula" and start >= self._hidden_until:
                self._hide("$$", self._text.index("$$", start) + 2)
            first = max(start, self._hidden_until)
            if not self._text[first:end].strip():
                continue
            if passage.type == "text":
                level = passage.level if first == start else 0
                yield from _lines_of(self._inline(first, end), level)
            elif first > start:
                self.rest = self._text[first:]
                return

    def _hide(self, closer: str, start: int) -> None:
        """Hide all up to a closing sign, wherever it stands, or else all the rest."""
        at = self._text.find(closer, start)
        self._hidden_until = len(self._text) if at < 0 else at + len(closer)

    def _hide_element(self, name: str, start: int) -> None:
        depth, self._hidden_until = 1, len(self._text)
        tags = re.compile(rf"<(/?){re.escape(name)}(?:\s[^<>]*+)?>", re.IGNORECASE)
        for tag in tags.finditer(self._text, start):
            depth += -1 if tag[1] else 1
            if not depth:
                self._hidden_until = tag.end()
                return

    def _inline(self, start: int, end: int) -> str:
        """Return the visible Markdown of a passage."""
        text = self._text[start:end]
        spans, parts, at = InlineSpans(text), list[str](), 0
        brackets: list[int] = []
        while found := _SIGN.search(text, at):
            sign, after = found[0], found.end()
            parts.append(text[at : found.start()])
            if sign in _CLOSERS:
                self._hide(_CLOSERS[sign], start + after)
            elif sign[0] in "`<" and (span := spans.end_of(sign, found.start())):
                parts.append(self._span(text[found.start() : span], start + span))
                after = span
            elif sign.startswith("[["):
                parts.append(_link(*sign[2:-2].replace("\\|", "|").partition("|")[::2]))
            elif sign == "]" and brackets:
                opened = brackets.pop()
                shown, after = self._bracketed("".join(parts[opened:]), text, after)
                parts[opened:] = [shown]
            elif not sign.startswith(("![[", "#")) or sign[1:].isdigit():
                brackets += [len(parts)] * (sign in ("[", "!["))
                parts.append(sign)
            at = max(after, self._hidden_until - start)
            del brackets[:-_MAX_BRACKETS]  # each level of brackets is joined again
        return "".join([*parts, text[at:]])

    def _span(self, span: str, end: int) -> str:
        """Return the visible part of inline code or of an HTML tag."""
        if span[0] == "`":
            return "" if _QUERY.match(span) else span
        hiding = _HIDING_TAG.match(span)
        if hiding and not span.endswith("/>") and hiding[1].lower() not in _VOID_TAGS:
            self._hide_element(hiding[1], end)
        return " " if span.lower().startswith("<br") else ""

    def _bracketed(self, opened: str, text: str, end: int) -> tuple[str, int]:
        """Return the visible form and the end of a link, an image or `[words]`."""
        words = opened.partition("[")[2]
        target = self._definitions.get(reference_name(words))
        if inline := LINK_TARGET.match(text, end):
            target, end = inline[1] or inline[2] or "", inline.end()
        elif text.startswith(":", end):
            return f"{opened}]", end
        elif (reference := _REFERENCE.match(text, end)) and reference[1][:1] != "^":
            name = reference_name(reference[1] or words)
            if name in self._definitions:
                target, end = self._definitions[name], reference.end()
        if words.startswith("^") or "::" in words:  # a footnote's mark, or a field
            return "", end
        if target is None:
            return f"{opened}]", end
        if opened.startswith("!"):
            return "", end
        is_note = target.startswith("[[") or possible_links(target, Dialect.OBSIDIAN)
        if not is_note or re.match(r"https?://|mailto:", target, re.IGNORECASE):
            return words, end
        return _link(unquote(target.strip("[]")), words), end


def _link(target: str, words: str) -> str:
    target, words = (_UNSAFE_IN_LINK.sub(" ", e).strip() for e in (target, words))
    return f"[[{target}|{words}]]" if words else f"[[{target}]]"


def _lines_of(text: str, level: int) -> Iterator[VisibleLine]:
    """Yield the lines of a paragraph or heading, without fields and definitions."""
    is_in_table = False
    for line, below in pairwise([*text.split("\n"), ""]):
        if _DEFINITION.match(line):
            return  # a footnote may go on in the following lines
        under = _LINE_START.sub("", below, count=1).strip()
        is_in_table = begins_table(line, under) or (is_in_table and "|" in line)
        shown = "" if _FIELD_LINE.match(line) else _FIELD.sub("", line).rstrip()
        if _LINE_START.fullmatch(f"{shown} ") is None:
            yield VisibleLine(shown, level, is_in_table)
