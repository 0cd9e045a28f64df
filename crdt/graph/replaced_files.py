"""Tracks which files an attachment has replaced, by their hashes and versions."""

from collections.abc import Collection, Mapping
from typing import Any, Final

_MAX_BEFORE: Final = 16
_DIGITS: Final = 16


def is_known(file: str, before: Collection[str]) -> bool:
    """Whether a file hash matches one of an attachment's earlier hash prefixes."""
    return file[:_DIGITS] in before


def with_replaced(replaced: str, before: Collection[str]) -> tuple[str, ...]:
    """Return an attachment's earlier hash prefixes, with that of `replaced` first."""
    others = (each for each in before if each != replaced[:_DIGITS])
    return (replaced[:_DIGITS], *others)[:_MAX_BEFORE]


def first_version(file: str) -> dict[str, int]:
    """Return the implicit version vector of an attachment that has only a file hash."""
    return {file[:_DIGITS]: 0}


def joined_versions(*descriptions: Mapping[str, Any]) -> dict[str, int]:
    """Return the pointwise maximum of the version vectors of file descriptions."""
    joined: dict[str, int] = {}
    for each in descriptions:
        version = each.get("version") or first_version(str(each.get("hash")))
        for name, count in version.items() if isinstance(version, dict) else ():
            if isinstance(count, int):
                joined[name] = max(count, joined.get(name, 0))
    return joined


def as_successor(
    file: Mapping[str, Any], replaced: Mapping[str, Any], writer: str, now_ms: int = 0
) -> dict[str, Any]:
    """Return an attachment's description `file`, marked as superseding `replaced`.

    The version vector entry of `writer` is raised, at least to `now_ms`. A conflict
    copy keeps its `base`.
    """
    version, before = joined_versions(replaced), replaced.get("before")
    version[writer] = max(version.get(writer, 0) + 1, now_ms)
    earlier = before if isinstance(before, list | tuple) else []
    known = with_replaced(str(replaced.get("hash")), earlier)
    base = {"base": replaced["base"]} if "base" in replaced else {}
    return {**base, **file, "before": [*known], "version": version}
