"""Rewrites the HTML elements that turbohtml would misread, and counts unknown ones."""

import re
from typing import Final

from turbohtml import Document, Text

from daemon.formats.note_apps.html_inline import FORMULA
from daemon.formats.unconverted import Unconverted

_CONVERTED: Final = """
    html body div p br hr h1 h2 h3 h4 h5 h6 blockquote pre code kbd samp a img
    ul ol li menu dl dt dd table caption colgroup col thead tbody tfoot tr td th
    b strong i em s del strike u mark sub sup q en-todo input
    section article aside header footer main nav address figure figcaption details
    summary dialog form noscript picture source label button span font small big tt var
    cite dfn time data bdi nobr wbr abbr acronym ruby rb link meta title base en-note
"""
"""Tags that have a Markdown equivalent, or of which only the text matters."""
_COUNTED_AS_OBJECTS: Final = "canvas select option optgroup"
_KNOWN: Final = frozenset(f"{_CONVERTED} {_COUNTED_AS_OBJECTS} {FORMULA}".split())
_SAME_AS: Final = {
    **dict.fromkeys(("center", "fieldset", "legend", "hgroup", "search"), "div"),
    **dict.fromkeys(("xmp", "listing", "textarea"), "pre"),
    "ins": "u",
    "dir": "ul",
}
_LOST: Final = {
    "<ol reversed>": "ol[reversed]",
    "<ol type>": 'ol:is([type=a i], [type=i i], [style*="-alpha"], [style*="-roman"])',
    "colspan": ':is(td, th)[colspan]:not([colspan="1"])',
    "rowspan": ':is(td, th)[rowspan]:not([rowspan="1"])',
    "color": "mark[class^=highlight-]:not([class$=_background], .highlight-default)",
    "<img>": "img:not([src], [alt])",
}
_COLOUR: Final = re.compile(
    r"(?:^|;)\s*+(color|background-color|background)\s*+:\s*+([^;]{1,40})"
)
_RGB: Final = re.compile(r"rgba?\(\s*(\d+)[\s,]+(\d+)[\s,]+(\d+)")
_HEX: Final = re.compile(r"#([0-9a-f]{6}|[0-9a-f]{3})")
_NO_HUE: Final = re.compile(
    r"black|white|silver|gr[ae]y|transparent|inherit|initial|unset|none|current|window"
    r"|revert|auto|\(|^\W*\d|^$"
)
_GREY_RANGE: Final = 40


def fit_elements(page: Document) -> None:
    """Rewrite ruby, abbreviations, lazy images and editor markup as plain HTML."""
    for each in page.select(", ".join(_SAME_AS)):
        each.tag = _SAME_AS[each.tag]
    # Google Docs puts all text into this `b`, and Word ends each paragraph with `o:p`.
    for each in page.select(r"b[id^=docs-internal-guid], o\:p"):
        each.unwrap()
    for each in page.select("rp"):
        each.extract()
    for each in page.select("rt"):  # the reading of the characters before it
        each.tag = "span"
        each.insert(0, Text("("))
        each.append(Text(")"))
    for each in page.select(":is(abbr, acronym)[title]"):
        if title := (each.attr("title") or "").strip():
            each.append(Text(f" ({title})"))
    for each in page.select("img:not([src]):is([data-src], [srcset])"):
        addresses = (each.attr("data-src") or each.attr("srcset") or "").split()
        each.attrs["src"] = "".join(addresses[:1]).rstrip(",")


def count_unconverted(page: Document, unconverted: Unconverted) -> None:
    """Count unknown elements, and the features of known ones that Markdown lacks."""
    for each in page.select("body *"):
        if each.tag not in _KNOWN:
            unconverted.add(f"<{each.tag}>")
    for name, selector in _LOST.items():
        unconverted.add(name, len(page.select(selector)))
    for each in page.select("[style*=color], [style*=background], font[color]"):
        css = f"{each.attr('style') or ''};color:{each.attr('color') or ''}".lower()
        if each.tag not in ("a", "mark") and "-highlight:" not in css:
            for name, value in _COLOUR.findall(css):
                unconverted.add(name, _has_hue(value.strip()))


def _has_hue(colour: str) -> bool:
    """Whether a colour may mark something; editors give all text some grey."""
    if found := _RGB.match(colour):
        parts = [*map(int, found.groups())]
    elif found := _HEX.match(colour):
        digits = found[1] if len(found[1]) > 3 else "".join(e * 2 for e in found[1])
        parts = [*bytes.fromhex(digits)]
    else:
        return _NO_HUE.search(colour) is None
    return max(parts) - min(parts) > _GREY_RANGE
