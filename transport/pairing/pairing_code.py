"""Pairing codes, which people read to each other, such as `7-orbit-ladder`.

Specification: docs/protocol/pairing.md. Rules of this file:

1. The number only helps to find the inviter. The secret is in the two words.
2. No error text repeats what was typed, because that may be most of the right code.
"""

import re
import unicodedata
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Final
from urllib.parse import parse_qs, quote, urlsplit

from crdt.confidential import Confidential
from crdt.errors import InvalidError
from crdt.keys.phrase import word_list
from fractality_client.messages import Message

MAX_NAMEPLATE: Final = 99
MAX_TYPED_CHARACTERS: Final = 2048
"""The longest input is a pasted link with all addresses of a device."""
CODE_RANDOMNESS_BYTES: Final = 6
_WORD_BITS: Final = 11
_LEAST_PREFIX: Final = 4
_SCHEME: Final = "fractality"
_PURPOSE: Final = "pair"
_FORMAT: Final = Message(
    "pairing_code.invalid", "must be a number and two words, such as 7-orbit-ladder"
)


@dataclass(frozen=True, slots=True)
class PairingCode:
    """The code of one invitation."""

    nameplate: int
    """1 to 99, announced on the local network; 0 if the invitation lasts for days."""
    words: tuple[str, str] = field(repr=False)

    def __str__(self) -> str:
        return "-".join((str(self.nameplate), *self.words))

    @property
    def password(self) -> bytes:
        """The password for the key agreement."""
        return f"fractality/1 pairing code\0{self}".encode()


class PairingLink(Confidential, frozen=True):
    """The content of a QR code: the pairing code and the addresses of the inviter."""

    code: PairingCode
    addresses: Sequence[str] = ()
    relays: Sequence[str] = ()
    """The relays at which the inviter also waits."""
    secret: bytes = b""
    """That of a pasted invitation, which gives its ntfy topic."""


def new_code(randomness: bytes) -> PairingCode:
    """Return the code that is made of six fresh random bytes."""
    if len(randomness) != CODE_RANDOMNESS_BYTES:
        msg = f"a code takes {CODE_RANDOMNESS_BYTES} random bytes"
        raise ValueError(msg)
    number, chosen = int.from_bytes(randomness[:3]), int.from_bytes(randomness[3:])
    words = word_list()
    mask = len(words) - 1
    return PairingCode(
        1 + number % MAX_NAMEPLATE,
        (words[chosen & mask], words[chosen >> _WORD_BITS & mask]),
    )


def parse_code(text: str) -> PairingCode:
    """Return the code that a person typed.

    Case, spaces and missing hyphens do not matter, and four letters suffice for a word.
    Raises `InvalidError` with the part that is wrong.
    """
    if len(text) > MAX_TYPED_CHARACTERS:
        raise InvalidError("code", _FORMAT)
    plain = unicodedata.normalize("NFKC", text).lower()
    number, *words = re.findall("[0-9]+|[a-z]+", plain) or [""]
    if not number.isdecimal() or len(words) not in {1, 2}:
        raise InvalidError("code", _FORMAT)
    if len(number) > 2 or not 1 <= int(number) <= MAX_NAMEPLATE:
        raise InvalidError(
            "code",
            Message(
                "pairing_code.invalid_number",
                "must begin with a number from 1 to {limit}",
                limit=MAX_NAMEPLATE,
            ),
        )
    first, second = words if len(words) == 2 else _split_words(words[0])
    return PairingCode(
        int(number), (_complete_word(first, 1), _complete_word(second, 2))
    )


def format_link(link: PairingLink) -> str:
    """Return the text of a QR code."""
    places = "".join(f"&at={quote(each, safe=':[]')}" for each in link.addresses)
    places += "".join(f"&relay={quote(each, safe=':[]/')}" for each in link.relays)
    return f"{_SCHEME}:{_PURPOSE}?code={link.code}{places}"


def parse_link(text: str) -> PairingLink:
    """Return the code or the link that a person typed or pasted.

    Raises `InvalidError`. The addresses are not checked here.
    """
    if not text.strip().lower().startswith(f"{_SCHEME}:"):
        return PairingLink(parse_code(text))
    if len(text) > MAX_TYPED_CHARACTERS:
        raise InvalidError("code", _FORMAT)
    try:
        parts = urlsplit(text.strip())
        fields = parse_qs(parts.query, max_num_fields=64)
    except ValueError:
        raise InvalidError(
            "code",
            Message("pairing_code.unreadable_link", "it is a link that cannot be read"),
        ) from None
    codes = fields.get("code", [])
    if parts.path != _PURPOSE or len(codes) != 1:
        raise InvalidError(
            "code",
            Message(
                "pairing_code.other_link",
                "it is a link, but not one that pairs devices",
            ),
        )
    addresses, relays = (tuple(fields.get(each, [])) for each in ("at", "relay"))
    return PairingLink(parse_code(codes[0]), addresses, relays)


def _complete_word(typed: str, place: int) -> str:
    """Return the word-list entry that equals `typed`, or uniquely starts with it."""
    if typed in word_list():
        return typed
    found = [word for word in word_list() if word.startswith(typed)]
    if len(typed) < _LEAST_PREFIX or len(found) != 1:
        detail = Message(
            "pairing_code.unknown_word",
            "word {position} is not in the word list; check its spelling",
            position=place,
        )
        raise InvalidError("code", detail)
    return found[0]


def _split_words(joined: str) -> tuple[str, str]:
    """Return the two words that were typed without a space."""
    known = set(word_list())
    cuts = [
        (joined[:place], joined[place:])
        for place in range(1, len(joined))
        if joined[:place] in known and joined[place:] in known
    ]
    if not cuts:
        raise InvalidError(
            "code",
            Message(
                "pairing_code.incomplete",
                "it is incomplete. A code is a number and two words, such as"
                " 7-orbit-ladder",
            ),
        )
    if len(cuts) > 1:
        raise InvalidError(
            "code",
            Message(
                "pairing_code.no_space",
                "{format}; put a space between the words",
                format=_FORMAT,
            ),
        )
    return cuts[0]
