"""Converts HTML to Markdown with turbohtml, as note apps write it.

They have a `div` for each line, and their own markup for checklists and code.
"""

import base64
import binascii
import json
import re
from codecs import BOM_UTF8
from collections import Counter
from collections.abc import Callable
from contextlib import suppress
from typing import Final
from urllib.parse import quote, unquote_to_bytes, urljoin

import turbohtml
from turbohtml import Document, Element, Markdown, Node, Text

from crdt.errors import InvalidError
from daemon.formats.escaping import link_text
from daemon.formats.note_apps.conversion import Conversion
from daemon.formats.note_apps.converted_notes import ConvertedNote
from daemon.formats.note_apps.html_blocks import (
    fit_code,
    fit_notion_blocks,
    fit_word_lists,
    previous_content,
)
from daemon.formats.note_apps.html_elements import count_unconverted, fit_elements
from daemon.formats.note_apps.html_formulas import fit_formulas
from daemon.formats.note_apps.html_inline import InlineWriter, styles_of_classes
from daemon.formats.note_apps.html_tables import fit_tables
from fractality_client.messages import Message

MAX_TAGS: Final = 250_000
"""Maximum tags per page; each takes about 250 bytes in the parsed tree."""
_MAX_HEADING: Final = 200
_MAX_COPIES: Final = 1_000_000
_STYLE: Final = re.compile(
    rb"<(/?)(b|big|code|em|font|i|nobr|s|small|strike|strong|tt|u)(?=[\s/>])[^<>]*+>",
    re.IGNORECASE,
)
_SELF_CLOSING: Final = re.compile(rb"<(?!br\b)([\w-]++)([^<>]*+)(?<=/)>")
_OPTIONS: Final = Markdown(
    tables=Markdown.Tables(cell_blocks="text"),
    escaping=Markdown.Escaping("none", asterisks=False, underscores=False),
)
# Noncharacters mark places in the tree whose Markdown depends on the whole line.
_OPEN, _DONE, _LINE_END, _SIGN = map(chr, range(0xFDD0, 0xFDD4))
_ESCAPE: Final = re.compile(r"\\[!-/:-@\[-`{-~]?")
_HIDDEN_SIGN: Final = re.compile(rf"{_SIGN}([2-7][0-9a-f])")
_TASK: Final = re.compile(
    rf"^([ >]*+)((?>(?:[-*+]|\d+[.)]) +)*+)[\xa0 ]*+([{_OPEN}{_DONE}])[\xa0 ]*",
    re.MULTILINE,
)
_LAST_TASK: Final = re.compile(
    rf"^([ >]*+)([\xa0 ]*+[{_OPEN}{_DONE}].*)  \n(?![\xa0 >]*+[{_OPEN}{_DONE}])",
    re.MULTILINE,
)
"""The last task of a list; Markdown would make the next line a part of it."""
_NEXT_LINE: Final = re.compile(rf"{_LINE_END}\n[ >]*\n")
_ONLY_INDENT: Final = re.compile(r"(?<!\xa0)\xa0++(?= *+$)", re.MULTILINE)
_MARKS: Final = str.maketrans({_OPEN: "☐ ", _DONE: "☑ ", _LINE_END: ""})
_NOT_SHOWN: Final = (
    "head, script, style, template, svg[aria-hidden=true], .icon > svg,"
    ' div[style*="--en-chs"]'
)
"""Elements to drop. Other hidden elements stay: they may be folded sections."""
_OBJECTS: Final = "svg, canvas, select, input:not([type=checkbox], [type=hidden])"
_LOCAL: Final = re.compile(r"(?![A-Za-z][A-Za-z0-9+.-]*:|#|$)")
_INLINE: Final = ("b", "em", "font", "i", "s", "span", "strike", "strong", "u")
_BLOCKS: Final = (
    "div, p, ul, ol, table, pre, blockquote, hr, h1, h2, h3, h4, h5, h6, figure"
)
_BOXES: Final = "en-todo, input[type=checkbox], .checkbox-on, .checkbox-off"
_ITEMS: Final = 'li[style*="--en-checked"], .checklist > li'
_OWN_BOX: Final = f":scope > :is({_BOXES}), :scope > div > :is({_BOXES})"
_CHECKED: Final = (
    "[checked]:not([checked=false]), .checkbox-on, li.checked,"
    ' [style*="--en-checked:true"]'
)
_DATA_URL: Final = re.compile(r"data:([^,;]*)([^,]*),", re.IGNORECASE)


def parse_html(content: str | bytes, *, is_xml: bool = False) -> Document:
    """Parse a page as a browser does; raise `InvalidError` if it is too complex."""
    if (
        isinstance(content, bytes)
        and (form := json.detect_encoding(content)) != "utf-8"
    ):
        content = content.decode(form, "replace")  # the limits below count bytes
    if isinstance(content, str):
        content = BOM_UTF8 + content.encode()
    if is_xml:  # an HTML parser would put all that follows `<script/>` inside it
        content = _SELF_CLOSING.sub(rb"<\1\2></\1>", content)
    tags = content.count(b"<")
    if tags > MAX_TAGS:
        detail = Message(
            "import.too_many_tags", "it has more than {limit:,} tags", limit=MAX_TAGS
        )
        raise InvalidError("HTML", detail)
    if _most_open_styles(content) * tags > _MAX_COPIES:
        content = _STYLE.sub(b"", content)
    return turbohtml.parse(content, positions=False, detect_encoding=True)


def _most_open_styles(content: bytes) -> int:
    """Return the peak number of unclosed tags such as `<b>` or `<font>`. An HTML parser
    repeats each of them in every later paragraph.
    """
    unclosed, count, most = Counter[bytes](), 0, 0
    for found in _STYLE.finditer(content):
        name = found[2].lower()
        step = -bool(unclosed[name]) if found[1] else 1
        unclosed[name] += step
        count += step
        most = max(most, count)
    return most


def markdown_of(
    page: Document,
    note: ConvertedNote,
    conversion: Conversion,
    resolve: Callable[[str], str | None],
    *,
    has_hashtags: bool = True,
) -> str:
    """Return the text of a page, and store the files that are embedded in it.

    `resolve` returns the path of the note or file that an address means, or None.
    Without `has_hashtags`, a `#word` is escaped, and so does not become a tag.
    """
    inline = InlineWriter(styles_of_classes(page), has_hashtags=has_hashtags)
    fit_formulas(page, conversion.unconverted)
    for each in page.select(_NOT_SHOWN):
        each.extract()
    conversion.omitted["objects"] += len(page.select(_OBJECTS))
    for each in page.select("svg"):
        title = each.select_one(":scope > title")
        words = each.attr("aria-label") if title is None else title.text
        each.replace_with(Text(words or ""))
    link_media(page)
    fit_elements(page)
    count_unconverted(page, conversion.unconverted)
    _resolve_addresses(page, note, conversion, resolve)
    fit_code(page)
    fit_word_lists(page)
    fit_notion_blocks(page)
    fit_tables(page)
    for each in page.select("div, p"):
        if len(each) == 1 and isinstance(each[0], Text) and not each.text.strip():
            each.clear()  # an empty line, often written as `&nbsp;`
    inline.rewrite(page)
    for each in page.select("body"):
        each.normalize()
    _mark_checkboxes(page)
    _mark_lines(page)
    text = _ONLY_INDENT.sub("", _NEXT_LINE.sub("  \n", page.to_markdown(_OPTIONS)))
    text = _LAST_TASK.sub(r"\1\2\n\1\n", text)
    text = _HIDDEN_SIGN.sub(lambda found: chr(int(found[1], 16)), text)
    return _TASK.sub(_task, text).translate(_MARKS)


def _resolve_addresses(
    page: Document,
    note: ConvertedNote,
    conversion: Conversion,
    resolve: Callable[[str], str | None],
) -> None:
    headings = {
        f"#{each.attr('id')}": " ".join(each.text.split())[:_MAX_HEADING]
        for each in page.select(":is(h1, h2, h3, h4, h5, h6)[id]")
    }
    for each in page.select("a[href], img[src]"):
        name = "href" if each.tag == "a" else "src"
        address = (each.attr(name) or "").strip()
        if _DATA_URL.match(address):
            path = _stored(address, each, conversion)
            each.attrs[name] = note.address_of(path) if path else ""
        elif address in headings:
            each.attrs[name] = f"#{quote(headings[address])}"
        elif path := resolve(address):
            each.attrs[name] = note.address_of(path)
        elif _LOCAL.match(address):
            each.attrs[name] = _web_address(address, note)
            conversion.omitted["addresses"] += not each.attr(name)
        elif address.startswith("http"):
            each.attrs[name] = address.replace(" ", "%20")
        if name == "href" and each.attr(name) in ("", "#"):  # a button of a script
            each.unwrap()
    for each in page.select("img"):
        address, words = each.attr("src") or "", each.attr("alt") or ""
        if not address:
            each.replace_with(Text(words))
        elif address.startswith("http"):  # it is shown as a link
            each.attrs["alt"] = _hidden_signs(words or _name_in(address))
        elif words:
            each.attrs["alt"] = _hidden_signs(words)


def _name_in(address: str) -> str:
    """Return the name of the file at a web address, or else its host."""
    path = address.partition("?")[0].partition("://")[2]
    name = path.rpartition("/")[2]
    return name if any(map(str.isalnum, name)) else path.partition("/")[0]


def _hidden_signs(words: str) -> str:
    """Escape a link text, with placeholders that hide the escapes from turbohtml. Its
    own escaping of attributes does not cover our dialect.
    """
    return _ESCAPE.sub(
        lambda found: "".join(f"{_SIGN}{ord(each):x}" for each in found[0]),
        link_text(words),
    )


def _web_address(address: str, note: ConvertedNote) -> str:
    """Rewrite a link of a clipped web page, so that it is not read as a note's path."""
    base = note.fields.get("source-url") or ""
    with suppress(ValueError):
        if base.startswith("http") or address.startswith("//"):
            return urljoin(base if base.startswith("http") else "https:", address)
    return "" if address.startswith("/") else address


def link_media(page: Document) -> None:
    """Turn players and frames into links; Markdown has nothing else for them."""
    for each in page.select("audio, video, embed, iframe, object"):
        source = each.select_one("source[src]")
        address = each.attr("src") or each.attr("data")
        if not address and source is not None:
            address = source.attr("src")
        if address:
            name = "" if _DATA_URL.match(address) else address.rpartition("/")[2]
            words = each.attr("title") or name or each.tag
            each.replace_with(Element("a", {"href": address}, [Text(words)]))


def _stored(address: str, element: Element, conversion: Conversion) -> str | None:
    header = _DATA_URL.match(address)
    with suppress(binascii.Error):
        if header is not None:
            content = unquote_to_bytes(address[header.end() :])
            if header[2].lower().endswith(";base64"):
                content = base64.b64decode(content + b"==")
            name = element.attr("download") or element.attr("data-filename") or ""
            return conversion.store_embedded(name, header[1], content)
    conversion.omitted["files"] += 1
    return None


def _mark_checkboxes(page: Document) -> None:
    for box in page.select(f"{_BOXES}, {_ITEMS}"):
        mark = Text(_DONE if box.matches(_CHECKED) else _OPEN)
        if box.tag != "li":
            box.insert_before(mark)
            box.unwrap()
        elif box.select_one(_OWN_BOX) is not None:
            continue
        else:
            box.insert(0, mark)
        item = mark.parent
        while isinstance(item, Element) and item.tag in _INLINE and item[0] == mark:
            item.insert_before(mark.extract())
            item = mark.parent
        # The text of an item is often in a block of its own, after the box.
        after = _next_content(mark)
        is_item = isinstance(item, Element) and item.tag == "li"
        while is_item and isinstance(after, Element) and after.tag in ("div", "p"):
            after.insert(0, mark.extract())
            after = _next_content(mark)


def _mark_lines(page: Document) -> None:
    """Mark each `div` that is followed by another line, not by a paragraph."""
    for each in page.select("div + div"):
        before = previous_content(each)
        if isinstance(before, Element) and _is_line(before) and _is_line(each):
            last = before[-1]
            if isinstance(last, Element) and last.tag == "br":
                last.extract()
            is_in_cell = before.closest("td, th") is not None
            before.append(Text("<br>" if is_in_cell else _LINE_END))
    for each in page.select(":is(td, th) br:not(code br)"):
        if _next_content(each) is not None:
            each.replace_with(Text("<br>"))


def _is_line(element: Element) -> bool:
    return element.select_one(_BLOCKS) is None and bool(element.text.strip())


def _next_content(node: Node) -> Node | None:
    after = node.next_sibling
    while isinstance(after, Text) and not after.data.strip():
        after = after.next_sibling
    return after


def _task(found: re.Match[str]) -> str:
    indent, bullet, mark = found.groups()
    return f"{indent}{bullet or '- '}[{'x' if mark == _DONE else ' '}] "
