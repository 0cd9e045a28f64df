"""Prepares texts for the embedding model.

Specification: docs/protocol/vectors.md. Devices request vectors by the hash of the
model's input, so a change here stops them from sharing vectors with older versions.
"""

import hashlib
import re
from typing import Final

from crdt.read_model.text_search.plain_text import plain_text

HASH_BYTES: Final = 16
QUICK_BYTES: Final = 200
"""The length of the text of a quick vector in UTF-8: about 50 tokens of English."""
_NOISE: Final = re.compile(
    r"<?\bhttps?://[^\s<>]*+>?"
    r"|</?[a-zA-Z][\w-]{0,30}+(?:\s[^<>=]{0,50}+=[^<>]{0,500}+)?/?>"
    r"|<!--|-->|%%|\[\[|\]\]|\]\("
)
"""URLs, HTML tags, comment delimiters, and the brackets of a link that was cut."""
_WORD: Final = re.compile(r"\w")


def text_hash(text: str) -> bytes:
    """Return the hash under which the vector of a text is stored."""
    return hashlib.sha256(text.encode()).digest()[:HASH_BYTES]


def without_markup(markdown: str) -> str:
    """Return the words of a piece of Markdown; an empty text if it has none."""
    text = " ".join(_NOISE.sub(" ", plain_text(markdown)).split())
    return text if _WORD.search(text) else ""


def beginning(text: str) -> str:
    """Return the first words of a node's text, for its quick vector."""
    first = without_markup(text[: 5 * QUICK_BYTES]) or text
    return first.encode()[:QUICK_BYTES].decode(errors="ignore")
