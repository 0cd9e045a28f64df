"""Prepares texts for the embedding model.

Specification: docs/protocol/vectors.md. Devices request vectors by the hash of the
model's input, so a change here stops them from sharing vectors with older versions.
"""

import hashlib
import re
from typing import Final

from crdt.read_model.text_search.languages import languages_in, stop_words
from crdt.read_model.text_search.plain_text import plain_text

HASH_BYTES: Final = 16
_NOISE: Final = re.compile(
    r"<?\bhttps?://[^\s<>]*+>?"
    r"|</?[a-zA-Z][\w-]{0,30}+(?:\s[^<>=]{0,50}+=[^<>]{0,500}+)?/?>"
    r"|<!--|-->|%%|\[\[|\]\]|\]\("
)
"""URLs, HTML tags, comment delimiters, and the brackets of a link that was cut."""
DATA_URL: Final = re.compile(r"data:[\w/+.-]{0,99}+;base64,[A-Za-z0-9+/=]{250,}+")
"""A picture or other file within a text, if it is longer than a passage."""
_WORD: Final = re.compile(r"\w")
DIGEST_BYTES: Final = 300
"""The greatest length of a body's part in a digest, in UTF-8: about 60 tokens."""
_SEARCHED_CHARACTERS: Final = 8_000
"""Length of the start of a body that is searched for prose."""
_PROSE_CHARACTERS: Final = 4 * DIGEST_BYTES
_NOT_PROSE: Final = re.compile(
    r"^[ \t>]*+(```|~~~).*?(?:\1|\Z)|(\$\$|%%).*?(?:\2|\Z)|<!--.*?(?:-->|\Z)"
    r"|\$(?=\S)[^$\n]{1,200}+(?<=\S)\$"
    r"|!\[\[[^\[\]\n]{1,500}+\]\]|!\[[^\[\]\n]{0,500}+\]\([^()\n]{0,999}+\)",
    re.DOTALL | re.MULTILINE,
)
"""Code blocks, formulas, comments and embeds."""
_PUNCTUATION: Final = re.compile(
    r"[!-&(-/:-@\[-`{-~«·»\u2010-\u2018\u201a-\u206f\u3001-\u3003]|\B'|'\B"
)
"""Punctuation, except for an apostrophe within a word."""


def text_hash(text: str) -> bytes:
    """Return the hash under which the vector of a text is stored."""
    return hashlib.sha256(text.encode()).digest()[:HASH_BYTES]


def without_markup(markdown: str) -> str:
    """Return the words of a piece of Markdown; an empty text if it has none."""
    text = " ".join(_NOISE.sub(" ", plain_text(markdown)).split())
    return text if _WORD.search(text) else ""


def digest(label: str, body: str) -> str:
    """Return the text that stands for a note: its label and its first words.

    Markup, punctuation, stop words and all that is not prose are left out. If that
    leaves nothing of the body, the digest is the label.
    """
    start = DATA_URL.sub("", body)[:_SEARCHED_CHARACTERS]
    prose = _NOT_PROSE.sub(" ", start).strip()
    text = without_markup(prose[:_PROSE_CHARACTERS]).removeprefix(f"{label} ")
    words = _PUNCTUATION.sub(" ", text).split()
    skipped = stop_words(languages_in({word.lower() for word in words}))
    kept = " ".join(word for word in words if word.lower() not in skipped)
    first = kept.encode()[:DIGEST_BYTES].decode(errors="ignore")
    if first != kept:
        first = first.rpartition(" ")[0] or first
    return f"{label}. {first}" if first else label
