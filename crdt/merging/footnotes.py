"""Gives each footnote the same label in all versions, so that citations keep their
sources. A footnote is known by its definition.
"""

import re
from collections.abc import Mapping
from itertools import count
from typing import Final

from crdt.merging.merge_check import is_same_line

_CODE: Final = r"^[ \t>]*+(`{3,}+|~{3,}+)(?s:.*?)^[ \t>]*+\1|(`++)[^\n]*?\2"
_LABEL: Final = re.compile(rf"{_CODE}|\[\^(?P<label>[^\]\s]++)\]", re.MULTILINE)
_DEFINITION: Final = re.compile(
    rf"{_CODE}|^\[\^(?P<label>[^\]\s]++)\]:(?P<text>.*)", re.MULTILINE
)
_MOST_COMPARED: Final = 10_000

type _Footnote = tuple[int, str]
"""The version that first has a footnote, and its label there."""


def with_common_labels(base: str, one: str, two: str) -> tuple[str, str, str]:
    """Return the three texts, relabelled if a side has renumbered its footnotes, or
    both have added one with the same label.
    """
    if "[^" not in one and "[^" not in two:
        return base, one, two
    old, first, second = map(_definitions, (base, one, two))
    known: list[dict[str, _Footnote]] = [{label: (0, label) for label in old}]
    for version, own in ((1, first), (2, second)):
        former = _former_labels(old, own)
        known.append({e: (0, former[e]) if e in former else (version, e) for e in own})
    added = {first[label]: each for label, each in known[1].items() if each[0]}
    for label, each in known[2].items():
        known[2][label] = added.pop(second[label], each) if each[0] else each
    labels = _final_labels(known)
    base, one, two = (
        _relabelled(text, {label: labels[each] for label, each in own.items()})
        for text, own in zip((base, one, two), known, strict=True)
    )
    return base, one, two


def _definitions(text: str) -> dict[str, str]:
    found = (each for each in _DEFINITION.finditer(text) if each["label"])
    return {each["label"]: each["text"].strip() for each in found}


def _former_labels(old: Mapping[str, str], new: Mapping[str, str]) -> dict[str, str]:
    """Map the labels of a side to those that its footnotes have in the base."""
    found = {label: label for label in new if old.get(label) == new[label]}
    by_text = {text: label for label, text in old.items() if label not in found}
    for label in (each for each in new if each not in found):
        if (former := by_text.pop(new[label], None)) is not None:
            found[label] = former
    matched = {*found.values()}
    left = dict.fromkeys(each for each in old if each not in matched)
    edited = [each for each in new if each not in found]
    is_renumbered = any(label != former for label, former in found.items())
    for label in edited if len(edited) * len(left) <= _MOST_COMPARED else ():
        near = sorted(left, key=lambda each: each != label)
        alike = (each for each in near if is_same_line(old[each], new[label]))
        if former := next(alike, label if label in left and not is_renumbered else ""):
            found[label] = former
            del left[former]
    return found


def _final_labels(known: list[dict[str, _Footnote]]) -> dict[_Footnote, str]:
    """Give each footnote a label of its own. A side that has renumbered comes first."""
    base, *sides = known
    sides.sort(key=lambda own: all(label == each[1] for label, each in own.items()))
    taken = {label for own in known for label in own}
    free = (label for label in map(str, count(1)) if label not in taken)
    labels: dict[_Footnote, str] = {}
    used = set[str]()
    for own in (*sides, base):
        for label, each in own.items():
            if each not in labels:
                labels[each] = next(free) if label in used else label
                used.add(labels[each])
    return labels


def _relabelled(text: str, labels: Mapping[str, str]) -> str:
    def relabel(found: re.Match[str]) -> str:
        label = found["label"]
        return f"[^{labels[label]}]" if label in labels else found[0]

    return _LABEL.sub(relabel, text)
