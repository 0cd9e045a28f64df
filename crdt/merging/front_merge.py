"""Merges the lines of two front matters, whether or not they are valid YAML.

Rules of this file:
1. The result is one block that has each property once, with the value that
   `property_merge` gives it.
2. A comment stays unless a side removed it.
"""

import re
from collections.abc import Sequence
from typing import Any, Final, NamedTuple

from crdt.errors import InvalidError
from crdt.merging.property_merge import ABSENT, is_equal, merge_values
from crdt.merging.regions import merged_cleanly, merged_items
from crdt.merging.results import MergedText, concatenated, first_of
from crdt.properties import front_matter
from crdt.properties.property_lines import property_text
from crdt.yjs.text_difference import lines_of

_NAME: Final = re.compile(r"[^\s#-](?>[^:\n]|:(?=\S))*+(?=:)")
_COMMENT: Final = re.compile(
    r"""(?>(?<!\w)"[^"]*+"|(?<!\w)'[^']*+'|[^#]|(?<=\S)#)*+(#[^\r\n]*)"""
)


class _Entry(NamedTuple):
    """The lines of one property."""

    bare: str
    """The property's lines without comments."""
    value: Any
    comments: dict[str, str]
    """The whole line of each comment."""


def split_front(text: str) -> tuple[str, str]:
    """Split a text into its front matter with fences ("" if none), and the rest."""
    inner, body = front_matter.split(text)
    if inner is None or not any(map(_NAME.match, lines_of(inner))):
        return "", text
    return text[: len(text) - len(body)], body


def merge_fronts(base: str, one: str, two: str) -> MergedText:
    """Return a front matter, with its fences, that has the changes of both sides."""
    if base == one or two in (base, one):
        return MergedText(two if base == one else one)
    if not one or not two:
        return MergedText(one or two)
    clean = merged_cleanly(base, one, two)
    if (
        clean is not None
        and not has_repeated_name(clean)
        and (is_valid(clean) or not (is_valid(one) and is_valid(two)))
        and has_merged_values(clean, base, one, two)
    ):
        return MergedText(clean)
    versions = [_entries(each) for each in (base, one, two)]
    # A property that one side removed keeps its place if the other one edited it.
    kept = [name for name in versions[0] if name in versions[1] and name in versions[2]]
    names = merged_items(kept, [*versions[1]], [*versions[2]])
    entries = (
        _merged_entry(name, [each.get(name, "") for each in versions]) for name in names
    )
    lines = lines_of(one)
    return concatenated((lines[0], *entries, lines[-1]))


def has_merged_values(merged: str, *versions: str) -> bool:
    """Whether a line-based merge gave the right value to each property that both sides
    changed.

    All are front matters with their fences; `versions` are the base and the two sides.
    """
    result, *entries = map(_entries, (merged, *versions))
    for name in result:
        texts = [each.get(name, "") for each in entries]
        if len({*texts}) == 3:
            found, *values = map(_value, (result[name], *texts))
            if any(isinstance(each, bytes) for each in values):
                continue
            value, has_conflict = merge_values(name, *values)
            if has_conflict or not is_equal(value, found):
                return False
    return True


def is_valid(front: str) -> bool:
    """Whether a front matter with its fences can be read."""
    return _fields(front_matter.split(front)[0] or "") is not None


def has_repeated_name(front: str) -> bool:
    """Whether a front matter has a property twice."""
    names = [name[0] for line in lines_of(front) if (name := _NAME.match(line))]
    return len(names) > len(set(names))


def _fields(lines: str) -> dict[str, Any] | None:
    try:
        return front_matter.decode(lines)
    except InvalidError:
        return None


def _entries(front: str) -> dict[str, str]:
    """Return the lines of each property; those before the first have no name."""
    name = ""
    found: dict[str, list[str]] = {name: []}
    for line in lines_of(front)[1:-1]:
        name = named[0].strip("\"' ") if (named := _NAME.match(line)) else name
        found.setdefault(name, []).append(line)
    return {name: "".join(lines) for name, lines in found.items()}


def _value(text: str) -> Any:
    """Return the value of a property, or its lines as bytes if they are no YAML."""
    fields = _fields(text)
    if fields is None or len(fields) > 1:
        return text.encode()
    return next(iter(fields.values()), ABSENT)


def _entry(text: str) -> _Entry:
    lines, comments = list[str](), dict[str, str]()
    for line in lines_of(text):
        comment = _COMMENT.match(line)
        if comment is None:
            lines.append(line)
            continue
        comments[comment[1]] = line
        if code := line[: comment.start(1)].rstrip():
            lines.append(code + line[comment.end() :])
    bare, value = "".join(lines), _value(text)
    # In a text of several lines, `#` begins no comment.
    if is_equal(_value(bare), value) or isinstance(value, bytes):
        return _Entry(bare, _value(bare), comments)
    return _Entry(text, value, {})


def _merged_entry(name: str, texts: Sequence[str]) -> MergedText:
    base, one, two = texts
    if base == one or two in (base, one):
        return MergedText(two if base == one else one)
    entries = [_entry(each) for each in texts]
    lines = _merged_lines(name, entries)
    if lines is None:
        return first_of(*(_with_comments(each.bare, entries) for each in entries[1:]))
    return MergedText(_with_comments(lines, entries))


def _merged_lines(name: str, entries: Sequence[_Entry]) -> str | None:
    """Return a property without comments, None if its values conflict."""
    texts, values = [e.bare for e in entries], [e.value for e in entries]
    clean = merged_cleanly(*texts)
    items = "".join(merged_items(*map(lines_of, texts)))
    if any(isinstance(each, bytes) for each in values[1:]):
        if clean is not None and not has_repeated_name(clean):
            return clean
        if values[1] in (None, ABSENT) or values[2] in (None, ABSENT):
            return max(texts[1:], key=len)
        signs = {line[: line.find("- ") + 2] for line in lines_of(items)[1:]}
        return items if [each.strip() for each in signs] == ["-"] else None
    value, has_conflict = merge_values(name, *values)
    if has_conflict:
        return None
    # Prefer the authors' formatting to a generated one.
    for text in (clean, *texts[1:], items):
        if text is not None and is_equal(_value(text), value):
            return text
    return property_text(name, value)


def _with_comments(bare: str, entries: Sequence[_Entry]) -> str:
    """Merge the YAML comments of the base and both sides into the property `bare`: each
    at the end of its line, or else below the property.
    """
    written = entries[2].comments | entries[1].comments
    lines, below = lines_of(bare), list[str]()
    free = {line.strip(): at for at, line in enumerate(lines) if line.strip()}
    for comment in merged_items(*([*each.comments] for each in entries)):
        code, _, line_end = written[comment].rpartition(comment)
        is_first = lines and _NAME.match(code)
        at = free.pop(lines[0].strip() if is_first else code.strip(), None)
        if at is None:
            below.append(comment + line_end)
        else:
            spaces = code[len(code.rstrip()) :]
            lines[at] = lines[at].rstrip() + spaces + comment + line_end
    return "".join((*lines, *below))
