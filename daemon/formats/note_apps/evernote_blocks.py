"""Rewrites the blocks that Evernote marks by styles such as `--en-callout:true`."""

import re
from typing import Final

import msgspec
from turbohtml import Document, Element, Node, Text

from crdt.graph.schema import MAX_TIME_MS
from daemon.formats.note_apps.html_blocks import lines_of, preformatted
from daemon.formats.note_apps.html_formulas import put_formula
from daemon.formats.timestamps import format_time
from daemon.formats.unconverted import Unconverted

_MARKED: Final = '[style*="-en-"], [style*="-evernote-"]'
_MARKER: Final = re.compile(
    r"""(?<![\w-])(--?(?:en|evernote)-([\w-]++))\s*+:\s*+("(?>[^"\\]|\\.)*+"|[^;]*+)"""
)
_BLOCKS: Final = ("formulablock", "mermaidblock", "callout", "calendarevent")
_CONVERTED: Final = """
    formulablock mermaidblock callout emoji toggle togglesummary togglecontent
    calendarblock richlink href title clipped-source-url clipped-source-title
    codeblock codeblocklanguage syntaxlanguage highlight todo checked task-group
"""
_OF_THE_EDITOR: Final = """
    chs id nodeid content-hash requiredfeatures iscollapsed expanded iseditmode viewas
    linewrapping naturalwidth naturalheight fontfamily markholder clipped-content
    paragraph clipboard viewerprops webclip
"""
_KNOWN: Final = frozenset((_CONVERTED + _OF_THE_EDITOR).split())
_CSS_ESCAPE: Final = re.compile(r"\\(.)")
_INDENT: Final = re.compile(r"(?<![\w-])(?:padding|margin)-left:\s*(\d{2,3})px")
_INDENT_PIXELS: Final = 10
"""Pixels of indentation per space; one level has 40."""


class _Link(msgspec.Struct):
    uri: str = ""


class _Event(msgspec.Struct, rename="camel"):
    """An entry of a calendar that was linked to a note."""

    summary: str | None = None
    start: int = 0
    end: int = 0
    is_all_day: bool = False
    location: str | None = None
    description: str | None = None
    links: list[_Link] = []


def fit_evernote_blocks(
    page: Document, source_url: str, unconverted: Unconverted
) -> None:
    """Turn the blocks into ordinary HTML, and count the markers that are unknown."""
    for each in page.select('en-note > div[style*="-left"]'):
        found = _INDENT.search(each.attr("style") or "")
        is_line = each.select_one("div, ul, ol, table, en-todo") is None
        if found and (not is_line or each.matches(_MARKED)):
            unconverted.add("padding-left")
        elif found:
            each.insert(0, Text("\xa0" * (int(found[1]) // _INDENT_PIXELS)))
    for each in reversed(page.select(_MARKED)):
        markers: dict[str, str] = {}
        for written, name, value in _MARKER.findall(each.attr("style") or ""):
            markers[name.lower()] = _unquoted(value)
            if name.lower() in _BLOCKS and each.tag != "div":
                unconverted.add(written)
            elif name.lower() == "calendarevent":
                unconverted.add(written, not _put_event(each, _unquoted(value)))
            elif name.lower() not in _KNOWN:
                unconverted.add(written)
        if each.tag == "div":
            _fit_block(each, markers, source_url)


def _unquoted(value: str) -> str:
    if value.startswith('"'):
        return _CSS_ESCAPE.sub(r"\1", value[1:-1])
    return value.strip()


def _fit_block(block: Element, markers: dict[str, str], source_url: str) -> None:
    if markers.get("formulablock") == "true":
        paragraph = Element("p")
        block.wrap(paragraph)
        put_formula(block, lines_of(block), is_block=True)
    elif markers.get("mermaidblock") == "true":
        block.replace_with(preformatted(block, "mermaid"))
    elif markers.get("callout") == "true":
        block.tag = "blockquote"
        first = block.select_one(":scope > div:first-child")
        if emoji := markers.get("emoji"):
            (block if first is None else first).insert(0, Text(f"{emoji} "))
    elif (address := markers.get("href")) and block.select_one("a[href]") is None:
        block.append(_link(address, markers.get("title", "")))
    elif (address := markers.get("clipped-source-url", source_url)) != source_url:
        block.append(_link(address, markers.get("clipped-source-title", "")))


def _link(address: str, title: str) -> Element:
    link = Element("a", {"href": address}, [Text(title or address)])
    return Element("div", {}, [link])


def _put_event(block: Element, content: str) -> bool:
    """Write an event into its block; return whether it could be read."""
    try:
        event = msgspec.json.decode(content, type=_Event)
    except msgspec.MsgspecError, RecursionError:
        return False
    times = [format_time(e) for e in (event.start, event.end) if 0 < e <= MAX_TIME_MS]
    shown = (e[:10] if event.is_all_day else f"{e[:10]} {e[11:16]} UTC" for e in times)
    texts = (event.summary, " to ".join(shown), event.location)
    lines: list[Node] = [Element("div", {}, [Text(each)]) for each in texts if each]
    if event.description:
        lines.append(description := Element("div", {"style": "white-space:pre-wrap"}))
        description.set_inner_html(event.description)
    lines += [_link(each.uri, "") for each in event.links if each.uri]
    block.tag = "blockquote"
    block.insert(0, Element("div", {}, lines))
    return True
