"""Writes a value of a front matter in the style of the one that it replaces."""

import json
import re
from collections.abc import Iterator
from difflib import SequenceMatcher
from typing import Any, Final

import yaml

from crdt.errors import InvalidError
from crdt.graph.records import is_same
from crdt.properties import yaml_fields

_WORD: Final = re.compile(r"(\S+)(\s*)")
_HEAD: Final = re.compile(r"[|>].*\s+|[\"']?")
"""Matches the block header or the quote that opens a YAML scalar."""
_LATER_LINE: Final = re.compile(r"\r?\n *(?=\S)")


def styled(value: Any, model: str = "", *, in_flow: bool = False) -> str:
    """Return a value in one line, with the quotes of the scalar `model` if they fit.

    `in_flow` says that it stands within brackets.
    """
    if isinstance(value, list):
        return f"[{', '.join(styled(each, in_flow=True) for each in value)}]"
    if isinstance(value, dict):
        pairs = (
            ": ".join(styled(e, in_flow=True) for e in pair) for pair in value.items()
        )
        return f"{{{', '.join(pairs)}}}"
    usual = yaml_fields.encode({"x": value}).removeprefix("x: ").removesuffix("\n")
    if not isinstance(value, str):
        return usual
    ways = *_like(value, model), usual, json.dumps(value, ensure_ascii=False)
    fitting = (e for e in ways if "\n" not in e and _says(e, value, in_flow=in_flow))
    return next(fitting, json.dumps(value))


def with_other_words(source: str, old: str, new: str) -> str | None:
    """Edit a multi-line YAML scalar word by word, preserving its line wrapping.

    `source` is the YAML for the value `old`. None if its style cannot express `new`.
    """
    line, head = _LATER_LINE.search(source), _HEAD.match(source)
    if line is None or head is None:
        return None
    quote = head[0] if head[0] in "\"'" else ""
    written = _WORD.findall(source[head.end() : len(source) - len(quote)])
    before, after = _WORD.findall(old.strip()), _WORD.findall(new.strip())
    if len(written) != len(before):
        return None
    parts = [head[0]]
    for tag, at, end, first, last in SequenceMatcher(None, before, after).get_opcodes():
        if tag == "equal":
            parts += map("".join, written[at:end])
            continue
        for word, space in after[first:last]:
            parts += word, space.replace("\n", line[0])
        if tag == "replace" and before[end - 1][1] == after[last - 1][1]:
            parts[-1] = written[end - 1][1]  # the line is wrapped where it was
    changed = "".join(parts) + quote
    return changed if _says(changed, new, in_flow=False) else None


def _like(text: str, model: str) -> Iterator[str]:
    """Yield a text in the style of `model`, unless other programs would misread it."""
    if model.startswith('"'):
        yield json.dumps(text, ensure_ascii=False)
    elif model.startswith("'"):
        yield "'" + text.replace("'", "''") + "'"
    elif _kind(text) in ("str", "timestamp", _kind(model)):
        yield text


def _kind(plain: str) -> str:
    """Return what YAML 1.1 takes an unquoted scalar for. `1.50` is a number there."""
    found = yaml.resolver.Resolver.yaml_implicit_resolvers.get(plain[:1], ())
    tag: str = next((tag for tag, pattern in found if pattern.match(plain)), "str")
    return tag.rpartition(":")[2].replace("float", "int")


def _says(source: str, text: str, *, in_flow: bool) -> bool:
    line, value = (f"x: [{source}]\n", [text]) if in_flow else (f"x: {source}\n", text)
    try:
        return is_same(yaml_fields.decode(line), {"x": value})
    except InvalidError:
        return False
