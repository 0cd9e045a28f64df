"""Markdown as a tree of headings and list items, which can be rearranged and written.

The form of a line is relative to its parent, so a moved branch gets the right depth.
Lines that no change concerns keep their bytes.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Final, NamedTuple

from crdt.merging.blocks import BlockKind, TextBlock, markdown_blocks

_PREFIX: Final = re.compile(r"([ \t]*+)((?:[-*+]|\d{1,9}[.)]|#{1,6})(?:[ \t]|(?=\s)))")
_RULE: Final = re.compile(r"(?:\s*+[-*]){3,}\s*")
_INDENTED: Final = re.compile(r"^[ \t]*+(?=\S)", re.MULTILINE)
_NUMBER: Final = re.compile(r"\d+")
_MAX_LEVEL: Final = 6
MAX_DEPTH: Final = 100


class LineForm(NamedTuple):
    """How a heading or an item is written, relative to its parent."""

    levels: int = 0
    """The number of levels by which a heading is below its parent; 0 for an item."""
    indent: str = ""
    bullet: str = "- "


class _Prefix(NamedTuple):
    margin: str = ""
    marker: str = ""

    @property
    def level(self) -> int:
        return self.marker.count("#")

    @property
    def is_item(self) -> bool:
        return bool(self.marker) and not self.level

    @property
    def inner(self) -> str:
        """The indentation of the paragraphs below this heading or item."""
        return self.margin + " " * len(self.marker) if self.is_item else ""


@dataclass(slots=True, eq=False)
class OutlineNode:
    """A node of an outline: a topic (heading or list item) or any other block."""

    text: str = ""
    """The text without indentation, bullet or heading marker."""
    prefix: _Prefix = field(default_factory=_Prefix)
    """The indentation and marker in the original text."""
    form: LineForm = field(default_factory=LineForm)
    gap: str = ""
    """The empty lines before it."""
    parent: OutlineNode | None = None
    children: list[OutlineNode] = field(default_factory=list)
    id: int = 0
    """The same in all versions of a text; 0 until it is matched."""
    is_rearranged: bool = False
    """Whether its children changed, and so may need new indentation or markers."""

    @property
    def is_topic(self) -> bool:
        """Whether it is a heading or an item."""
        return bool(self.prefix.marker)

    @property
    def label(self) -> str:
        """The text without spacing and escapes."""
        return " ".join(self.text.replace("\\", "").split())

    @property
    def subtopics(self) -> list[OutlineNode]:
        """The children that are headings or list items."""
        return [each for each in self.children if each.is_topic]

    def walk(self) -> Iterator[OutlineNode]:
        """Yield this node and its descendants, in text order."""
        waiting = [self]
        while waiting:
            yield (node := waiting.pop())
            waiting += reversed(node.children)

    def ancestors(self) -> Iterator[OutlineNode]:
        """Yield the nodes above it, the nearest first."""
        node = self
        while node.parent is not None:
            yield (node := node.parent)


def read_outline(text: str) -> OutlineNode:
    """Parse a newline-terminated text into an outline; return its root."""
    path = [OutlineNode()]
    for block in markdown_blocks(text):
        prefix = _prefix_of(block)
        width = _width(block.text[: len(block.text) - len(block.text.lstrip(" \t"))])
        is_continuation = block.kind is BlockKind.TEXT and not block.before
        while not is_continuation and not _holds(path[-1].prefix, prefix, width):
            path.pop()
        parent = path[-1]
        prefix = prefix if len(path) < MAX_DEPTH else _Prefix()
        rest, form = block.text[len("".join(prefix)) :], _form(prefix, parent.prefix)
        node = OutlineNode(rest, prefix, form, block.before or "", parent)
        parent.children.append(node)
        if node.is_topic:
            path.append(node)
    return path[0]


def written_outline(root: OutlineNode, original: str) -> str:
    """Return the text of a tree, with the empty lines at the ends of `original`."""
    nested = (e for e in root.walk() if e.parent and e.parent.prefix.is_item)
    indent = next((each.form.indent for each in nested if each.form.indent), "\t")
    line_end = "\r\n" if "\r\n" in original else "\n"
    _, *parts = [*_written(root, root.prefix, indent, line_end)] or [""]
    top = original[: len(original) - len(original.lstrip())].rstrip(" \t")
    return "".join((top, *parts, original[len(original.rstrip()) :].partition("\n")[2]))


def _prefix_of(block: TextBlock) -> _Prefix:
    found = _PREFIX.match(block.text)
    if found is None or _RULE.fullmatch(block.text):
        return _Prefix()
    prefix = _Prefix(found[1], found[2])
    return _Prefix() if prefix.level and prefix.margin else prefix


def _width(margin: str) -> int:
    return len(margin.expandtabs(4))


def _holds(above: _Prefix, prefix: _Prefix, width: int) -> bool:
    if above.is_item:
        return width > _width(above.margin) + 1
    return not prefix.level or prefix.level > above.level


def _form(prefix: _Prefix, above: _Prefix) -> LineForm:
    if not prefix.is_item:
        return LineForm(max(prefix.level - above.level, 0))
    indent = prefix.margin.removeprefix(above.margin)
    if not prefix.margin.startswith(above.margin):
        indent = " " * (_width(prefix.margin) - _width(above.margin))
    return LineForm(0, indent, prefix.marker)


def _written(
    node: OutlineNode, prefix: _Prefix, indent: str, line_end: str
) -> Iterator[str]:
    """Yield the Markdown of a node's descendants, reindented for its new `prefix`."""
    is_changed = node.is_rearranged or prefix != node.prefix
    previous = None
    for child in sorted(node.children, key=lambda each: each.form.levels > 0):
        if not child.is_topic:
            # Without a gap, the block would continue the item above.
            yield child.gap or line_end * bool(is_changed and previous)
            yield _reindented(child.text, node.prefix, prefix)
            previous = None
            continue
        form, own = child.form, child.prefix
        if node.prefix.is_item and not prefix.is_item:
            form = form._replace(indent="")
        if is_changed:
            own = _fitted(form, prefix, previous, indent)
            if previous is None and not child.gap:  # no other number begins a list here
                own = own._replace(marker=_NUMBER.sub("1", own.marker))
        first, _, rest = child.text.partition("\n")
        yield child.gap
        yield f"{''.join(own)}{first}\n{_reindented(rest, child.prefix, own)}"
        yield from _written(child, own, indent, line_end)
        previous = own


def _fitted(
    form: LineForm, above: _Prefix, previous: _Prefix | None, indent: str
) -> _Prefix:
    """Return the indentation and marker for a heading or item, given those of its
    parent (`above`) and `previous` sibling.
    """
    if form.levels and not above.is_item and above.level < _MAX_LEVEL:
        deepest = (previous and previous.level) or _MAX_LEVEL
        return _Prefix("", "#" * min(above.level + form.levels, deepest) + " ")
    if previous is not None:
        return _Prefix(previous.margin, form.bullet)
    margins = above.margin + form.indent, above.margin + indent, above.inner
    fitting = (each for each in margins if _width(each) >= _width(above.inner))
    return _Prefix(next(fitting), form.bullet)


def _reindented(text: str, old: _Prefix, new: _Prefix) -> str:
    """Reindent a heading or item whose prefix changes from `old` to `new`."""
    if old.inner == new.inner:
        return text

    def margin(found: re.Match[str]) -> str:
        if found[0].startswith(old.inner):
            return new.inner + found[0].removeprefix(old.inner)
        if old.marker == new.marker and found[0].startswith(f"{old.margin}\t"):
            return new.margin + found[0].removeprefix(old.margin)
        return new.inner + " " * (_width(found[0]) - _width(old.inner))

    return _INDENTED.sub(margin, text)
