"""Shows a piece of a Markdown text as its words, in one line.

The piece may begin and end anywhere, so no parser could tell its blocks. Rule: every
search is bounded, so that it takes linear time for any text.
"""

import re
from typing import Final

_CHANGES: Final = [
    (re.compile(pattern, re.MULTILINE), new)
    for pattern, new in (
        (r"^[ \t]*+(?:```|~~~).*|^\[[^\[\]\n^]{1,200}\]:[ \t].*", ""),
        (r"^[ \t|:]*+[-=_*]{3}[-=_*|: \t]*+$", ""),
        (r"^(?>[ \t]*+(?:>|#{1,6}[ \t]|[-*+][ \t]|\d{1,9}[.)][ \t]))++", ""),
        (r"^[ \t]*+\[(?:[ xX]|![\w-]{1,30})\][-+]?[ \t]|\[\^[\w-]{1,30}\]:?", ""),
        (r"!\[\[([^\[\]|\n]{1,500})[^\[\]\n]{0,500}\]\]", r"\1"),
        (r"\[\[(?:[^\[\]|\n]{0,500}\|)?([^\[\]\n]{1,500})\]\]", r"\1"),
        (r"!?\[([^\[\]\n]{0,500})\]\((?:[^()\n]|\([^()\n]{0,99}\)){0,999}\)", r"\1"),
        (r"</?(?:br|b|i|u|em|strong|kbd|sub|sup|p|div|span|a|img)\b[^<>]{0,500}>", " "),
        (r"(?<!\\)(\*\*|~~|==|\*)(?=\S)([^\n]{1,500}?)(?<=\S)\1", r"\2"),
        (r"(?<![\w\\])(__?|\*)(?=\S)([^\n]{1,500}?)(?<=\S)\1(?!\w)", r"\2"),
        (r"`++|^[ \t]*+\||\|[ \t]*+$|[ \t]\^[\w-]{1,50}$", ""),
        (r"[ \t]\|(?=[ \t])", " ·"),
        (r"\\([!-/:-@\[-`{-~])", r"\1"),
    )
]
_PICTURE: Final = re.compile(
    r"!\[\[[^\[\]|#\n]{1,500}\.(?:png|jpe?g|gif|webp|avif|bmp|svg)"
    r"(?:\\?[|#][^\[\]\n]{0,500})?\]\]",
    re.IGNORECASE,
)


def plain_text(markdown: str) -> str:
    """Return a text without its Markdown syntax."""
    text = markdown
    for pattern, new in _CHANGES:
        text = pattern.sub(new, text)
    return " ".join(text.split())


def without_pictures(markdown: str) -> str:
    """Return a text without the pictures that it embeds by name, for an excerpt."""
    return _PICTURE.sub("", markdown)


def lines_around(text: str, start: int, end: int, reach: int) -> tuple[int, int]:
    """Extend a range to whole lines, by at most `reach` characters on each side."""
    first = max(0, start - reach)
    last = text.find("\n", end, end + reach)
    return (
        max(first, text.rfind("\n", first, start) + 1),
        min(len(text), end + reach) if last < 0 else last,
    )
