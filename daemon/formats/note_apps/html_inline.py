"""Escapes the texts of a page, and keeps the styles that carry meaning.

A style may come from a tag, a `style` attribute, or a rule for one class.
"""

import re
from collections.abc import Iterator, Mapping
from typing import Final

from turbohtml import Document, Element, Node, Text

from daemon.formats.escaping import NO_BREAK_SPACE, escaped, with_fixed_indent

FORMULA: Final = "tex-formula"
"""The tag of an element whose text is Markdown already."""
_VERBATIM: Final = frozenset(("pre", "code", "kbd", "samp", FORMULA))
_BLOCK: Final = re.compile(
    r"div|p|br|hr|li|[oud]l|d[dt]|t[dhr]|table|caption|h[1-6]|pre|blockquote|center|form"
    r"|section|article|aside|header|footer|main|nav|address|fig\w+|details|summary"
)
_KEEPS_LINES: Final = "keeps lines"
_OF_CSS: Final = {
    "s": re.compile(r"text-decoration(?:-line)?:[^;]{0,80}line-through"),
    "u": re.compile(r"text-decoration(?:-line)?:[^;]{0,80}underline"),
    "b": re.compile(r"font-weight:\s*(?:bold|[6-9]00)"),
    "i": re.compile(r"font-style:\s*italic"),
    "sup": re.compile(r"vertical-align:\s*super"),
    "sub": re.compile(r"vertical-align:\s*sub"),
    "mark": re.compile(r"-(?:en|evernote)-highlight:"),
    _KEEPS_LINES: re.compile(r"white-space:\s*(?:pre|break-spaces)"),
}
_RESET_BY_CSS: Final = {
    "b": re.compile(r"font-weight:\s*(?:normal|[1-5]00)"),
    "i": re.compile(r"font-style:\s*normal"),
    _KEEPS_LINES: re.compile(r"white-space:\s*no"),
}
_WRITTEN_BY_LIBRARY: Final = {
    **dict.fromkeys(("b", "strong", "th", "h1", "h2", "h3", "h4", "h5", "h6"), "b"),
    **dict.fromkeys(("i", "em"), "i"),
    **dict.fromkeys(("s", "del", "strike"), "s"),
    "a": "a",
}
_ONE_CLASS: Final = re.compile(r"\s*+\w*+\.([\w-]+)\s*")
_DONE_TASK: Final = "to-do-children-checked"
"""The class of done tasks. Notion strikes them through, as our rendering does."""
_TEXT_COLOUR: Final = re.compile(r"highlight-(?:[a-z]+|default_background)")
_SPACES: Final = re.compile(r"[ \t\r\n\f]+")


def styles_of_classes(page: Document) -> dict[str, set[str]]:
    """Return the styles that the style sheets in a page give to single classes."""
    found: dict[str, set[str]] = {}
    for sheet in page.select("style"):
        for rule in sheet.text.split("}"):
            selector, _, css = rule.partition("{")
            if (name := _ONE_CLASS.fullmatch(selector)) and name[1] != _DONE_TASK:
                found[name[1]] = _matching(_OF_CSS, css) - {_KEEPS_LINES}
    return found


def _matching(patterns: Mapping[str, re.Pattern[str]], css: str) -> set[str]:
    css = css.lower()
    return {name for name, each in patterns.items() if css and each.search(css)}


class InlineWriter:
    """Rewrites the text nodes of one page, in reading order."""

    def __init__(self, classes: Mapping[str, set[str]], *, has_hashtags: bool) -> None:
        self._classes, self._has_hashtags = classes, has_hashtags
        self._last = ""
        """The text last written in this line, ignoring leading spaces."""
        self._is_at_end = False

    def rewrite(self, page: Document) -> None:
        """Turn each text node into Markdown, so that turbohtml need not escape it."""
        # With each node: its styles, and those that the library writes around it.
        waiting: list[tuple[Node | None, set[str], set[str]]] = [
            (each, set(), set()) for each in page.select("body")
        ]
        while waiting:
            node, styles, written = waiting.pop()
            if node is None:  # the end of a block
                self._last = ""
            elif isinstance(node, Text):
                self._is_at_end = written <= {"a"} and _is_at_end(node)
                node.replace_with(*self._lines(node.data, styles - written, written))
            elif isinstance(node, Element):
                styles = self._styles(node, styles)
                if _BLOCK.fullmatch(node.tag):
                    self._last = ""
                    waiting.append((None, styles, written))
                if node.tag in _VERBATIM or _is_bare_link(node):
                    self._keep(node, styles - written)
                    continue
                if node.tag in _WRITTEN_BY_LIBRARY:
                    written = written | {_WRITTEN_BY_LIBRARY[node.tag]}
                waiting += [(e, styles, written) for e in reversed([*node.children])]

    def _styles(self, element: Element, inherited: set[str]) -> set[str]:
        css, classes = element.attr("style") or "", element.attr("class") or ""
        own = _matching(_OF_CSS, css)
        if _KEEPS_LINES in own:
            del element.attrs["style"]  # the library would write a code block
        for name in classes.split():
            own.update(self._classes.get(name, ()))
        if element.tag in _OF_CSS and not _TEXT_COLOUR.fullmatch(classes):
            own.add(element.tag)
        return (inherited | own) - _matching(_RESET_BY_CSS, css)

    def _keep(self, element: Element, styles: set[str]) -> None:
        for each in element.descendants:
            if isinstance(each, Text):
                each.data = each.data.replace(NO_BREAK_SPACE, " ")
        self._last = element.text or self._last
        if element.tag == "pre":
            return
        for tag in sorted(styles & {"sup", "sub", "s"}):
            element.insert_before(Text(f"<{tag}>"))
            element.insert_after(Text(f"</{tag}>"))

    def _lines(self, text: str, styles: set[str], written: set[str]) -> Iterator[Node]:
        keeps_lines = _KEEPS_LINES in styles
        for number, line in enumerate(text.split("\n") if keeps_lines else [text]):
            if number:
                self._last = ""
                yield Element("br")
            fixed = with_fixed_indent(line) if keeps_lines else line
            yield from self._line(_SPACES.sub(" ", fixed), styles, written)

    def _line(self, text: str, styles: set[str], written: set[str]) -> Iterator[Node]:
        words = text.strip()
        before, _, after = text.partition(words) if words else (text, "", "")
        if self._last:
            before = before.replace(NO_BREAK_SPACE, " ")
            self._last = before or self._last
        else:
            before = NO_BREAK_SPACE * len(before.lstrip(" ")) or before
        yield Text(before)
        if not words:
            return
        markdown = self._markdown(words, styles, is_in_link="a" in written)
        self._last = after or markdown
        node: Node = Text(markdown)
        for tag in sorted(styles & {"b", "i", "s"}):
            node = Element(tag, {}, [node])
        yield node
        yield Text(after.replace(NO_BREAK_SPACE, " "))

    def _markdown(self, words: str, styles: set[str], *, is_in_link: bool) -> str:
        text = escaped(
            words.replace(NO_BREAK_SPACE, " "),
            starts_line=not self._last,
            ends_word=self._is_at_end and not styles,
            has_hashtags=self._has_hashtags,
            is_in_link=is_in_link,
        )
        if self._last.isdecimal() and text[0] in ".)":
            text = "\\" + text  # the two would begin a numbered list
        if self._last.endswith("$") and text[0].isdecimal():
            text = f"&#{ord(text[0])};{text[1:]}"  # a formula would be read as prices
        for tag in ("sub", "sup") if is_in_link else ("sub", "sup", "u"):
            if tag in styles:
                text = f"<{tag}>{text}</{tag}>"
        if "mark" not in styles:
            return text
        is_plain = "=" not in text + self._last[-1:] and "/" not in text
        return f"=={text}==" if is_plain else f"<mark>{text}</mark>"


def _is_at_end(text: Text) -> bool:
    """Whether a text is known to end its line or link."""
    after, parent = text.next_sibling, text.parent
    if after is None and isinstance(parent, Element):
        return parent.tag == "a" or _BLOCK.fullmatch(parent.tag) is not None
    return False


def _is_bare_link(element: Element) -> bool:
    """Whether a link shows its own address; the library then writes `<address>`."""
    address = element.tag == "a" and element.attr("href")
    is_web = address and re.fullmatch(r"https?://[^\s<>]+", address)
    is_bare = len(element) == 1 and isinstance(element[0], Text)
    return bool(is_web) and is_bare and element.text == address
