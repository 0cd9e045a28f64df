"""Makes keys for nodes that were given none: readable words with a random end."""

import re
import unicodedata
from typing import Final

_WORDS: Final = 2
_LENGTH: Final = 16
_END_ALPHABET: Final = "abcdefghijkmnpqrstuvwxyz23456789"
END_BYTES: Final = 5
"""Number of random bytes for the end of a key."""
_SECRET_NAME: Final = re.compile(
    r"passw|passphrase|passcode|kennwort|\b(pw|pwd|pin|puk|secret|token|login)\b"
)


def key_stem(text: str) -> str:
    """Return the readable part of a key: the first words of `text`, joined by -."""
    words = re.findall(r"[^\W_]+", unicodedata.normalize("NFC", text).lower())
    return "-".join(words[:_WORDS])[:_LENGTH].rstrip("-") or "thought"


def new_key(text: str, randomness: bytes) -> str:
    """Return a key made from a text and `END_BYTES` random bytes."""
    end = "".join(_END_ALPHABET[byte % len(_END_ALPHABET)] for byte in randomness)
    if end.isalpha() or end.isdigit():  # `is_made_key` relies on the mix after a rename
        end = end[:-1] + ("2" if end.isalpha() else "a")
    return f"{key_stem(text)}-{end}"


def new_thought_key(label: str, randomness: bytes, *, is_shared: bool = False) -> str:
    """Return a key for a typed label, without the words that may be a secret.

    A key outlives the erasure of its node. So it has only plain words, never the last
    word or one after a colon, and no word of a label that names a password. In a
    shared space it has none: later members would read them.
    """
    text = unicodedata.normalize("NFC", label).strip()
    if is_shared or _SECRET_NAME.search(text.lower()):
        return new_key("", randomness)
    name, *value = re.split(r"[:=]\s", text.partition("\n")[0], maxsplit=1)
    words = [word for word in name.split() if any(map(str.isalnum, word))]
    first = (words if value else words[:-1])[:_WORDS]
    return new_key(" ".join(filter(_is_plain, first)), randomness)


def _is_plain(word: str) -> bool:
    """Whether a word has only letters, and is not in mixed case like `xKqTz`."""
    letters = word.removesuffix(",")
    is_letters = all(unicodedata.category(each)[0] in "LM" for each in letters)
    return is_letters and (
        letters[1:] == letters[1:].lower() or letters == letters.upper()
    )


def is_made_key(key: str, label: str) -> bool:
    """Whether `new_key` seems to have made a key, for this label or an earlier one."""
    stem, _, end = key.rpartition("-")
    if len(end) != END_BYTES or not set(end) <= set(_END_ALPHABET):
        return False
    return stem == key_stem(label) or not (end.isalpha() or end.isdigit())
