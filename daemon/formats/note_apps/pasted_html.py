"""Converts the HTML of a clipboard, which comes without its files and its address."""

import re
from typing import Final

from turbohtml import Document, Element, Text

from daemon.formats.note_apps.conversion import Conversion
from daemon.formats.note_apps.converted_notes import ConvertedNote
from daemon.formats.note_apps.html_blocks import fit_code
from daemon.formats.note_apps.html_elements import fit_elements
from daemon.formats.note_apps.html_formulas import fit_formulas
from daemon.formats.note_apps.html_text import link_media, markdown_of, parse_html
from daemon.formats.records import KnownNotes
from fractality_client.messages import Message

_WEB: Final = re.compile(r"(?:https?:)?//", re.IGNORECASE)
_LINK: Final = re.compile(
    r"//|(?!(?:javascript|vbscript|data|blob|cid):)[a-z][a-z0-9+.-]*:", re.IGNORECASE
)
"""A URL that still works outside the page that it was copied from."""


def pasted_markdown(html: str, *, is_cell: bool = False) -> tuple[str, list[str]]:
    """Return Markdown, and remarks on the parts that were left out.

    With `is_cell`, it has no tables, headings or code blocks, and no bars in formulas.
    Raises `InvalidError` if the HTML is too complex.
    """
    page = parse_html(html)
    conversion = Conversion(KnownNotes(is_source=False), lambda *_: {})
    # These run first: they remove the pictures of formulas, and add more URLs.
    fit_formulas(page, conversion.unconverted, is_cell=is_cell)
    link_media(page)
    fit_elements(page)
    for link in page.select("a[href]"):
        address = (link.attr("href") or "").strip()
        if not _LINK.match(address):
            conversion.omitted["addresses"] += not address.startswith("#")
            link.unwrap()
    pictures = [
        each
        for each in page.select("img[src]")
        if not _WEB.match((each.attr("src") or "").strip())
    ]
    for each in pictures:
        each.replace_with(Text(each.attr("alt") or ""))
    if is_cell:
        _flatten_blocks(page)
    text = markdown_of(page, ConvertedNote(""), conversion, lambda _: None)
    remark = Message(
        "paste.dropped_pictures",
        "Pictures that were left out: {count:,}. Copy and paste each by itself.",
        count=len(pictures),
    )
    return text.strip(), [remark] * bool(pictures) + [*conversion.remarks()]


def _flatten_blocks(page: Document) -> None:
    """Turn the blocks that a table's cell cannot hold into lines."""
    fit_code(page)
    for block in page.select("pre"):
        for each in block.select("br"):
            each.replace_with(Text("\n"))
        lines = filter(str.strip, block.text.splitlines())
        codes = [Element("p", {}, [Element("code", {}, [Text(e)])]) for e in lines]
        block.replace_with(Element("div", {}, codes))
    for each in page.select("td, th"):
        each.tag = "span"
        each.append(Text(" "))
    for each in page.select(
        "table, caption, thead, tbody, tfoot, tr, blockquote, h1, h2, h3, h4, h5, h6"
    ):
        each.tag = "section"
