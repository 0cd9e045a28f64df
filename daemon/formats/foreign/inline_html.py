"""Makes plain text of the HTML that outliners put into attributes.

OPML does not say whether a text is HTML. Rule: only known tags are removed, and only
if one is closed or empty. So `a < b`, `List<String>` and `use <b> for bold` stay.
"""

import html
import re
from typing import Final

import msgspec

from daemon.formats.foreign import rich_text
from daemon.formats.unconverted import Unconverted

_BLOCKS: Final = "p|div|li|tr|h[1-6]|ul|ol|table|pre|blockquote"
_INLINE: Final = (
    "a|b|i|u|s|em|strong|strike|del|ins|span|font|code|mark|sub|sup|small|td|th"
    "|time|mention"  # Workflowy
)
_ATTRIBUTES: Final = r"""(?:\s(?>[^<>"']|"[^<"]*+"|'[^<']*+')*+|/)?"""
_SIGN_OF_HTML: Final = re.compile(
    rf"</(?:{_BLOCKS}|{_INLINE})>|<br ?/?>|<img\s[^<>]*src=", re.IGNORECASE
)
_TAG: Final = re.compile(
    rf"<(/?)(?:({_BLOCKS}|br|hr)|({_INLINE}|img)){_ATTRIBUTES}>", re.IGNORECASE
)
_ADDRESS: Final = re.compile(r"""\s(href|src)=(?:"([^"]*)"|'([^']*)')""", re.IGNORECASE)
_DESCRIPTION: Final = re.compile(r"""\salt=(?:"([^"]*)"|'([^']*)')""", re.IGNORECASE)
_ENTITY: Final = re.compile(r"&#?\w{1,32};")
_BREAK: Final = "\0"
"""Placeholder for the boundary of an HTML block. XML cannot contain it."""


class PlainText(msgspec.Struct):
    """A text without its markup, and the addresses that were in the markup."""

    text: str
    links: list[str] = []
    pictures: list[str] = []


def plain_text(text: str, unconverted: Unconverted) -> PlainText:
    """Return the text that a browser would show for an attribute."""
    found = PlainText(text)

    def without_tag(tag: re.Match[str]) -> str:
        for name, *address in _ADDRESS.findall(tag[0]):
            addresses = found.links if name.lower() == "href" else found.pictures
            addresses.append(_unescaped("".join(address)))
        name = (tag[2] or tag[3]).lower()
        if tag[1]:
            edge = rich_text.end_of(name)
        else:
            edge = rich_text.start_of(name, tag[0], unconverted)
        if name == "img" and (words := _DESCRIPTION.search(tag[0])):
            return words[1] or words[2] or ""
        return _BREAK if tag[2] else " " if tag[1] and name in ("td", "th") else edge

    if _SIGN_OF_HTML.search(text):
        lines = rich_text.finished(_TAG.sub(without_tag, text)).split(_BREAK)
        text = "\n".join(filter(None, map(str.strip, lines)))
    found.text = _unescaped(text)
    return found


def _unescaped(text: str) -> str:
    """Replace only whole entities: `?a=1&copy=2` is part of an address."""
    return _ENTITY.sub(lambda entity: html.unescape(entity[0]), text)
