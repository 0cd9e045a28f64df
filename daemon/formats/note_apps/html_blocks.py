"""Turns the code, callouts and lists of note apps into ordinary HTML."""

import re
from typing import Final

from turbohtml import Document, Element, Node, Text

_CODE_BLOCKS: Final = (
    'div[style*="-en-codeblock:"],'
    ' div[style*=monospace]:is([style*="white-space:pre"], [style*="white-space: pre"])'
)
_LANGUAGE: Final = re.compile(r"(?:codeblock|syntax)Language:\s*([\w+#-]+)\s*(?:;|$)")
_WORD_LEVEL: Final = re.compile(r"mso-list:\s*l\d+ level([1-9])")
_WORD_NUMBER: Final = re.compile(r"(\d{1,9})[.)]")


def fit_code(page: Document) -> None:
    """Turn code blocks into `pre`, and take links and images out of code."""
    for block in page.select(f"pre, {_CODE_BLOCKS}"):
        for each in reversed(block.select("a[href], img")):
            if each.tag == "img" or each.attr("href") != each.text:
                each.replace_with(Text(each.text))
                block.insert_after(Element("p", {}, [each]))
        if block.tag != "pre":
            language = _LANGUAGE.search(block.attr("style") or "")
            block.replace_with(preformatted(block, language[1] if language else ""))
    for link in page.select("code a[href]:not(pre a)"):
        if (code := link.closest("code")) is not None:
            code.tag = "span"
            for text in [e for e in code.descendants if isinstance(e, Text)]:
                text.replace_with(Element("code", {}, [Text(text.data)]))


def preformatted(block: Element, language: str) -> Element:
    """Return a code block with the lines of another block."""
    kind = {"class": f"language-{language}"} if language else {}
    return Element("pre", {}, [Element("code", kind, [Text(lines_of(block))])])


def lines_of(block: Element) -> str:
    """Return the text of a block that has a `div` or `br` for each line."""
    for each in block.select("div"):
        if each.select_one("div, br") is None:
            each.append(Text("\n"))
    for each in block.select("br"):
        each.replace_with(Text("\n"))
    return block.text.rstrip()


def fit_notion_blocks(page: Document) -> None:
    """Normalise Notion's callout figures, and its separate list for each item."""
    for each in page.select("figure.callout"):
        each.tag = "blockquote"
    counts: dict[Element, int] = {}
    for each in page.select("ul + ul, ol + ol"):
        before = previous_content(each)
        if not isinstance(before, Element):
            continue
        count = counts.get(before) or len(before.select(":scope > li"))
        if each.tag == "ul" or _start(each) == _start(before) + count:
            counts[before] = count + len(each.select(":scope > li"))
            before.extend([*each.extract().children])


def fit_word_lists(page: Document) -> None:
    """Convert Word's paragraphs that begin with a bullet or number to real lists."""
    lists: dict[int, Element] = {}  # the open ones, by their level
    for item in page.select('p[style*="mso-list"]'):
        level = _WORD_LEVEL.search(item.attr("style") or "")
        mark = item.select_one('[style*="mso-list:Ignore"]')
        if level is None or mark is None:
            continue
        sign = mark.text.strip()
        number = _WORD_NUMBER.fullmatch(sign)
        if number or len(sign) == 1:  # Markdown has no numbers such as `a)` or `1.2`
            mark.extract()
        depth, tag = int(level[1]), "ol" if number else "ul"
        if lists and previous_content(item) != lists[min(lists)]:
            lists = {}
        lists = {at: each for at, each in lists.items() if at <= depth}
        if depth not in lists or lists[depth].tag != tag:
            lists.pop(depth, None)
            opened = Element(tag, {"start": number[1]} if number else {})
            if lists and isinstance(parent := lists[max(lists)][-1], Element):
                parent.append(opened)
            else:
                item.insert_before(opened)
            lists[depth] = opened
        while isinstance(blank := item.next_sibling, Text) and not blank.data.strip():
            blank.extract()  # or each later item would pass over all of them
        item.tag = "li"
        lists[depth].append(item.extract())


def _start(numbered: Element) -> int:
    digits = (numbered.attr("start") or "")[:9]
    return int(digits) if digits.isdecimal() else 1


def previous_content(node: Node) -> Node | None:
    """Return the sibling before a node, passing over white space."""
    before = node.previous_sibling
    while isinstance(before, Text) and not before.data.strip():
        before = before.previous_sibling
    return before
