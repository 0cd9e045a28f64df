"""Merges fenced blocks whose content a program reads: settings and drawings."""

import re
from typing import Final

import msgspec

from crdt.graph.records import is_shallow
from crdt.merging.regions import merged_cleanly
from crdt.merging.results import MergedText, concatenated, first_of
from crdt.yjs.text_difference import lines_of

_DATA_LANGUAGE: Final = re.compile(
    r"(?:```|~~~) *[\w-]*(?:json|xml|svg|compressed|draw|base64)", re.IGNORECASE
)
_PACKED: Final = re.compile(r"^[ \t]*+[A-Za-z0-9+/=]{64,}+\s*$", re.MULTILINE)
_decode_settings: Final = msgspec.json.Decoder(dict[str, msgspec.Raw]).decode


class UnmergeableError(Exception):
    """Both sides changed machine-readable data that merging would corrupt."""


def is_packed(text: str) -> bool:
    """Whether a text has a line of Base64."""
    return _PACKED.search(text) is not None


def is_data(fence: str) -> bool:
    """Whether a fenced block is written for a program, not for people."""
    language = _DATA_LANGUAGE.search(fence.partition("\n")[0])
    return language is not None or is_packed(fence) or is_json(fence)


def looks_like_json(fence: str) -> bool:
    """Whether the content of a fenced block begins as an object or an array does."""
    return _content(fence).lstrip().startswith(("{", "["))


def is_json(fence: str) -> bool:
    """Whether a fenced block holds a valid object or array."""
    if not looks_like_json(fence) or not is_shallow(_content(fence)):
        return False
    try:
        msgspec.json.decode(_content(fence), type=msgspec.Raw)
    except msgspec.DecodeError, UnicodeError:
        return False
    return True


def merged_data(base: str, one: str, two: str) -> MergedText:
    """Merge two edits of a fenced data block, or raise `UnmergeableError`."""
    clean = merged_cleanly(base, one, two)
    are_json = is_json(one) and is_json(two)
    if clean is not None and (is_json(clean) or not are_json):
        return MergedText(clean)
    before, first, second = (_settings(each) for each in (base, one, two))
    if first is None or second is None:
        raise UnmergeableError
    opening, line, closing = lines_of(one)
    preferred, other = (
        line.replace(line.strip(), _merged_settings(before or {}, *sides))
        for sides in ((first, second), (second, first))
    )
    if _decode_settings(preferred) == _decode_settings(other):
        return MergedText(opening + preferred + closing)
    if _DATA_LANGUAGE.search(opening):
        raise UnmergeableError  # the text around a drawing belongs to one version of it
    return concatenated((opening, first_of(preferred, other), closing))


def _content(fence: str) -> str:
    return "".join(lines_of(fence)[1:-1])


def _settings(fence: str) -> dict[str, msgspec.Raw] | None:
    """Parse a fenced block that holds a one-line JSON object; None for any other."""
    line = _content(fence).strip()
    is_object = fence.count("\n") == 3 and line.startswith("{") and is_json(fence)
    return _decode_settings(line) if is_object else None


def _merged_settings(*versions: dict[str, msgspec.Raw]) -> str:
    """Merge one-line JSON settings key by key. The first side wins a
    conflicting value.
    """
    base, one, two = versions
    merged = {
        name: (two if one.get(name) == base.get(name) else one).get(name)
        for name in {**one, **two}
    }
    kept = {name: value for name, value in merged.items() if value is not None}
    return msgspec.json.encode(kept).decode()
