"""Merges versions of an editor's JSON settings, key by key.

Rules of this file:

1. Lists of plugins and snippets are sets, and bookmarks merge one by one. Any other
   list is atomic.
2. Of two timestamps or counters that a plugin maintains, the later one wins without a
   conflict. View state (zoom, panels, recent files) never conflicts either.
3. Conflicts produce two results, which differ only in the conflicting values.
4. A stale save, one based on an outdated version, is a conflict. The newer values that
   it would revert stay, unless it changes only one value: a person may have undone
   that.
5. Bookmarks are saved only when a person changes them. So a save that only reverts some
   is intentional, and a stale save with a change of its own merges without a conflict.
"""

import json
import re
from collections.abc import Iterator, Sequence
from functools import partial
from typing import Any, Final, NamedTuple, NoReturn

from crdt.graph.records import is_shallow
from crdt.merging.bookmarks import are_bookmarks, flat_bookmarks, merge_bookmarks

MAX_SETTINGS_BYTES: Final = 4 * 1024 * 1024
type _Path = tuple[str, ...]
_ABSENT: Final = object()
_SETS: Final = ((), ("enabledCssSnippets",))
_BOOKMARKS: Final = "items"
_GRAPH_VIEW: Final = re.compile(r"scale|close|collapse-[a-z-]+")
"""The keys of `graph.json` for the zoom, and for which panels are open."""
_RECENT: Final = re.compile(r"recent(ly)?(Used|Opened)?([A-Z][a-z]+)?|lastOpenFiles")
_WORD: Final = re.compile(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])")
_EVENTS: Final = frozenset(
    ("started", "starts", "launched", "launches", "opened", "updated", "modified")
)
"""Words that mark a setting's key as a timestamp or counter that a plugin maintains."""
_TIME_WORDS: Final = _EVENTS | {
    *("last", "startup", "launch", "loaded", "saved", "synced", "checked"),
    *("timestamp", "mtime"),
}
_TIME: Final = re.compile(
    r'[1-3]\d{9}(\d{3})?(\.\d+)?|"\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?Z?"'
)
"""Seconds or milliseconds since 1970, or ISO 8601, as JSON."""


class MergedSettings(NamedTuple):
    """The result of a merge."""

    content: bytes
    other: bytes | None = None
    """The result with the second side of each conflict; None without conflicts."""
    disputed: tuple[_Path, ...] = ()
    """The paths of the conflicting keys."""
    is_undo: bool = False
    """Whether the first side is a stale save, and the second the replaced version."""


def is_valid_json(content: bytes) -> bool:
    """Whether an editor can read a file. It may begin with a byte order mark."""
    try:
        _parse(content)
    except ValueError, RecursionError:
        return False
    return True


def merge_settings(
    base: bytes | None,
    one: bytes,
    two: bytes,
    *,
    stale: tuple[bytes, bytes] | None = None,
) -> MergedSettings | None:
    """Return settings with the changes of both, None if a version cannot be merged.

    `base` is None if they have no common version. If `two` is a stale save, `stale` has
    its `stale_base` and the version that it replaced.
    """
    try:
        first, second = _mergeable(one), _mergeable(two)
        before = _ABSENT if base is None else _mergeable(base)
        kept, other = _merge(before, first, second), _merge(before, second, first)
        if stale is not None:
            loaded, present = map(_mergeable, stale)
            if _has_bookmarks(present) and _has_bookmarks(second):
                restored = _merge(loaded, present, second)
                if _text(restored) != _text(present):
                    kept = _merge(before, first, restored)
                    other = _merge(before, _merge(loaded, second, present), first)
            elif not _is_undo(present, second):
                kept = _merge(before, first, _merge(loaded, present, second))
            elif not _differences(kept, other):
                other = _merge(before, present, first)
                return _result(kept, other, one, two)._replace(is_undo=True)
        return _result(kept, other, one, two)
    except ValueError:
        return None


def keep_first_settings(one: bytes, two: bytes) -> MergedSettings | None:
    """Return `one` unchanged; whatever `two` would change or add is a conflict.

    Returns None if a version cannot be merged.
    """
    try:
        first = _mergeable(one)
        return _result(first, _merge(_ABSENT, _mergeable(two), first), one, two)
    except ValueError:
        return None


def stale_base(saved: bytes, present: bytes, earlier: Sequence[bytes]) -> bytes | None:
    """Return the earlier version on which a save is based, if the save reverts any
    value.

    `present` is the version that it replaces; `earlier` is ordered oldest first. The
    version that the program had loaded is unknown, so the most similar one is assumed.
    """
    found = ((each, _read(each)) for each in (*earlier, present))
    versions = {each: values for each, values in found if values is not None}
    if present not in versions or (new := _read(saved)) is None:
        return None
    nearest = min(versions, key=lambda each: len(_changed(versions[each], new)))
    old = versions[nearest]
    arrived = _changed(old, versions[present])
    return nearest if any(new.get(each) == old.get(each) for each in arrived) else None


def _merge(base: Any, one: Any, two: Any, path: _Path = ()) -> Any:
    """Return a value with the changes of both; `one` wins a conflict."""
    before, first, second = map(_text, (base, one, two))
    if second in (before, first):
        return one
    if first == before:
        return two
    if isinstance(one, dict) and isinstance(two, dict):
        sides = base if isinstance(base, dict) else {}, one, two
        merged = {}
        for name in one | two:
            old, own, other = (each.get(name, _ABSENT) for each in sides)
            merged[name] = _merge(old, own, other, (*path, name))
        return {name: each for name, each in merged.items() if each is not _ABSENT}
    if _is_set(path, one) and _is_set(path, two):
        removed = {*base} - ({*one} & {*two}) if _is_set(path, base) else set()
        return [each for each in dict.fromkeys(one + two) if each not in removed]
    if path == (_BOOKMARKS,) and are_bookmarks(one) and are_bookmarks(two):
        known = base if are_bookmarks(base) else []
        return merge_bookmarks(known, one, two, partial(_merge, path=path))
    if _is_view_state(path, first) and _is_view_state(path, second):
        return max(one, two, key=_text)  # any, but the same in both results
    if _is_stamp(path, first) and _is_stamp(path, second):
        return max(one, two) if isinstance(one, str) == isinstance(two, str) else one
    return one


def _result(kept: Any, other: Any, *sides: bytes) -> MergedSettings:
    """Encode the winning and the conflicting settings as JSON. A value that equals one
    of `sides` keeps that side's bytes.
    """
    known = {_text(_parse(each)): each for each in reversed(sides)}
    content, second = (known.get(_text(e)) or _encode(e) for e in (kept, other))
    disputed = _differences(kept, other)
    return MergedSettings(content, second if disputed else None, disputed)


def _is_undo(present: Any, saved: Any) -> bool:
    """Whether a save changes only one value, as a person does."""
    return len(_changed(dict(_values(present)), dict(_values(saved)))) == 1


def _differences(one: Any, two: Any) -> tuple[_Path, ...]:
    return tuple(sorted(_changed(_settings(one), _settings(two))))


def _changed(one: dict[_Path, str], two: dict[_Path, str]) -> set[_Path]:
    return {path for path, _ in one.items() ^ two.items()}


def _read(content: bytes) -> dict[_Path, str] | None:
    try:
        return _settings(_mergeable(content))
    except ValueError:
        return None


def _settings(value: Any) -> dict[_Path, str]:
    """Return each setting as JSON by key path, except plugin stamps and view state."""
    return {
        path: text
        for path, text in _values(value)
        if not _is_stamp(path, text) and not _is_view_state(path, text)
    }


def _values(value: Any, path: _Path = ()) -> Iterator[tuple[_Path, str]]:
    """Yield each value that is merged as a whole, as JSON, with its keys."""
    if isinstance(value, dict):
        for name, each in value.items():
            yield from _values(each, (*path, name))
    elif _is_set(path, value):
        yield from (((*path, each), "") for each in value)
    elif path == (_BOOKMARKS,) and are_bookmarks(value):
        yield from (
            ((*path, key), _text(e)) for key, e in flat_bookmarks(value).items()
        )
    else:
        yield path, _text(value)


def _is_set(path: _Path, value: Any) -> bool:
    is_list = path in _SETS and isinstance(value, list)
    return is_list and all(isinstance(each, str) for each in value)


def _has_bookmarks(settings: Any) -> bool:
    is_alone = isinstance(settings, dict) and settings.keys() == {_BOOKMARKS}
    return is_alone and are_bookmarks(settings[_BOOKMARKS])


def _is_view_state(path: _Path, text: str) -> bool:
    """Whether a value, as JSON, changes when a person only looks at notes."""
    if text.startswith("["):
        return bool(path and _RECENT.fullmatch(path[-1]))
    return len(path) == 1 and bool(_GRAPH_VIEW.fullmatch(path[0]))


def _is_stamp(path: _Path, text: str) -> bool:
    """Whether a JSON value is a timestamp or counter that a plugin maintains."""
    is_time = bool(_TIME.fullmatch(text))
    if not path or not (is_time or text.isdigit()):
        return False
    words = [each.lower() for each in _WORD.findall(path[-1])]
    if is_time:
        return not _TIME_WORDS.isdisjoint(words)
    return bool(words) and words[-1] in _EVENTS


def _text(value: Any) -> str:
    """Return a value in a form to compare: in Python, `True` equals 1."""
    return "" if value is _ABSENT else json.dumps(value, sort_keys=True)


def _mergeable(content: bytes) -> Any:
    if not is_shallow(content.decode()):
        message = "It nests too deeply."
        raise ValueError(message)
    return _parse(content)


def _parse(content: bytes) -> Any:
    # Unlike msgspec, this reads the lone surrogates that JavaScript writes.
    return json.loads(content.decode("utf-8-sig"), parse_constant=_refuse)


def _refuse(name: str) -> NoReturn:
    raise ValueError(name)


def _encode(value: Any) -> bytes:
    """Return settings as Obsidian writes them."""
    text = json.dumps(value, indent=2, ensure_ascii=False, allow_nan=False)
    return text.encode(errors="backslashreplace")
