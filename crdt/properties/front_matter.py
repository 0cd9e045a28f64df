"""Reads and writes front matter: the YAML between two lines of `---` in a note.

Rules of this file:
1. Only the types of JSON exist. An unquoted scalar is a number only if JSON writes that
   number so. Dates, `010`, `3.10`, `12:30` and `yes` stay text, letter for letter.
2. The depth and the number of values are limited while parsing. An alias counts as
   often as it is used, so no note can take endless memory ("billion laughs").
"""

import json
import re
from typing import Any, Final

import msgspec
import yaml

from crdt.errors import InvalidError
from crdt.ids import MAX_METADATA_BYTES
from fractality_client.messages import Message

MAX_DEPTH: Final = 16
MAX_VALUES: Final = 100_000
_TOO_DEEP: Final = Message("front_matter.nested_too_deeply", "it is nested too deeply")
_NOTE: Final = re.compile(
    r"\ufeff?---[ \t]*\r?\n((?:.*?\n)??)---[ \t]*(?:\r?\n|\Z)", re.DOTALL
)
_FIELD: Final = re.compile(
    r"^([^\s#\-:][^:\n]{0,99}):((?:[ \t].*)?(?:\n(?:[ \t]+.*|- .*|(?=\n)))*)",
    re.MULTILINE,
)
"""A field with its value in the same line and in the lines below."""
_ANCHOR: Final = re.compile(r"(?:^|[\s\[{,])&\w")
_NUMBER: Final = re.compile(r"-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?", re.ASCII)
_WORDS: Final[dict[str, bool | None]] = {
    **dict.fromkeys(("", "~", "null", "Null", "NULL"), None),
    **dict.fromkeys(("true", "True", "TRUE"), True),
    **dict.fromkeys(("false", "False", "FALSE"), False),
}
_PLAIN: Final = r"\w(?:[\w ,;./()'+&!?@%-]|:(?=\S))*(?<![ :])"
_QUOTED: Final = r"\"[\w ,;./()'+&!?@%\[\]|#:=*-]*\"|'[\w ,;./()\"+&!?@%\[\]|#:=*-]*'"
_WORD: Final = r"\w[\w ./+&-]*(?<! )"
_SIMPLE: Final = re.compile(
    rf"(?:([A-Za-z][\w ./-]{{0,99}}(?<! )):(?: ({_PLAIN}|{_QUOTED})"
    rf"| \[((?:{_WORD}(?:, {_WORD})*)?)\])?|( *)- ({_PLAIN}|{_QUOTED}))\n"
)
"""A field with a text or a list, or an item of a list: lines without any doubt."""
LOADER: Final = getattr(yaml, "CSafeLoader", yaml.SafeLoader)


def split(text: str) -> tuple[str | None, str]:
    """Return (front matter or None, body) of a note's text."""
    match = _NOTE.match(text)
    return (None, text) if match is None else (match[1], text[match.end() :])


def decode(front: str) -> dict[str, Any]:
    """Return the fields of a front matter.

    Raises `InvalidError` with the line in the note if it is not YAML, not a mapping, or
    beyond the limits.
    """
    if (simple := _simple_fields(front)) is not None:
        return simple
    builder = _Builder()
    try:
        for event in yaml.parse(front, Loader=LOADER):
            builder.add(event)
    except yaml.MarkedYAMLError as error:
        # What is never closed is named by its begin, all else by the place itself.
        is_open = re.search("flow|quoted", error.context or "")
        mark = error.context_mark if is_open else error.problem_mark
        last = front.rstrip().count("\n")
        line = last if mark is None else min(mark.line, last)
        raise _refusal(_reason(error), line) from None
    except yaml.YAMLError:
        raise _refusal(
            Message(
                "front_matter.forbidden_characters",
                "it holds characters that YAML does not allow",
            )
        ) from None
    fields = {} if builder.root is None else builder.root
    if not isinstance(fields, dict):
        raise _refusal(
            Message(
                "front_matter.not_fields",
                "it does not consist of fields like 'name: value'",
            )
        )
    return fields


def _simple_fields(front: str) -> dict[str, Any] | None:
    """Return the fields of a front matter that has only simple lines, else None.

    Most are so, and the parser of PyYAML takes five times as long for them.
    """
    if len(front) > MAX_METADATA_BYTES:
        return None
    fields: dict[str, Any] = {}
    at, last, indent = 0, "", None
    while at < len(front):
        line = _SIMPLE.match(front, at)
        if line is None:
            return None
        at = line.end()
        name, value, words, space, item = line.groups()
        if name is None:
            if indent not in {"any", space}:
                return None
            indent = space
            fields[last] = [*(fields[last] or ()), _simple_value(item)]
        elif name in fields:
            return None
        elif words is not None:
            fields[name] = [_plain_scalar(word) for word in words.split(", ") if word]
            indent = None
        else:
            fields[name] = None if value is None else _simple_value(value)
            last, indent = name, "any" if value is None else None
    return fields


def _simple_value(text: str) -> str | float | bool | None:
    return text[1:-1] if text[0] in "\"'" else _plain_scalar(text)


def salvage(front: str) -> dict[str, Any]:
    """Return the fields of a front matter that `decode` refuses, as far as possible.

    Each field is read alone. What is no YAML is taken as text.
    """
    fields: dict[str, Any] = {}
    for match in _FIELD.finditer(front[:MAX_METADATA_BYTES]):
        try:
            field = None if _ANCHOR.search(match[2]) else decode(match[0])
        except InvalidError:
            field = None
        fields |= {match[1].strip(): _as_text(match[2])} if field is None else field
    return fields


def encode(fields: dict[str, Any]) -> str:
    """Return `fields` as the lines of a front matter; they must be `is_plain`."""
    text: str = yaml.dump(
        fields, Dumper=_Dumper, allow_unicode=True, sort_keys=False, width=1_000_000
    )
    return text


def is_plain(value: object, depth: int = 1) -> bool:
    """Whether `decode` returns exactly `value` after `encode`, within the limits."""
    match value:
        case dict():
            return depth < MAX_DEPTH and all(
                is_plain(inner, depth + 1) for inner in value.values()
            )
        case list():
            return depth < MAX_DEPTH and all(is_plain(v, depth + 1) for v in value)
        case bool():
            return True
        case int():
            return -(2**63) <= value < 2**64
        case _:
            return True


class _Frame(msgspec.Struct):
    """A list or mapping that is not complete yet."""

    values: list[Any] | dict[str, Any]
    anchor: str | None
    count: int = 1
    name: str | None = None
    """The field whose value comes next."""


class _Builder:
    """Builds a value from the events of the YAML parser."""

    def __init__(self) -> None:
        self.root: Any = None
        self._frames: list[_Frame] = []
        self._anchors: dict[str, tuple[Any, int]] = {}
        self._documents = 0

    def add(self, event: yaml.Event) -> None:
        """Handle one event, or raise `InvalidError`."""
        match event:
            case yaml.DocumentStartEvent():
                self._documents += 1
                if self._documents > 1:
                    raise _refusal(
                        Message(
                            "front_matter.several_documents",
                            "it holds more than one document",
                        ),
                        _line(event),
                    )
            case yaml.MappingStartEvent():
                self._open({}, event)
            case yaml.SequenceStartEvent():
                self._open([], event)
            case yaml.MappingEndEvent() | yaml.SequenceEndEvent():
                frame = self._frames.pop()
                self._place(frame.values, frame.count, frame.anchor)
            case yaml.ScalarEvent():
                self._place_scalar(event)
            case yaml.AliasEvent():
                if event.anchor not in self._anchors:
                    detail = Message(
                        "front_matter.undefined_alias",
                        "it refers to a name that it does not define",
                    )
                    raise _refusal(detail, _line(event))
                self._place(*self._anchors[event.anchor], None)
            case _:
                pass

    def _open(
        self, values: list[Any] | dict[str, Any], event: yaml.CollectionStartEvent
    ) -> None:
        if len(self._frames) == MAX_DEPTH:
            raise _refusal(_TOO_DEEP, _line(event))
        frame = self._frames[-1] if self._frames else None
        if frame and isinstance(frame.values, dict) and frame.name is None:
            raise _refusal(
                Message(
                    "front_matter.name_not_text", "the name of a field is not text"
                ),
                _line(event),
            )
        self._frames.append(_Frame(values, event.anchor))

    def _place_scalar(self, event: yaml.ScalarEvent) -> None:
        frame = self._frames[-1] if self._frames else None
        if frame is None or isinstance(frame.values, list) or frame.name is not None:
            is_quoted = bool(event.style) or event.tag is not None
            value = event.value if is_quoted else _plain_scalar(event.value)
            self._place(value, 1, event.anchor)
        elif event.value in frame.values:
            raise _refusal(
                Message("front_matter.duplicate_field", "it names a field twice"),
                _line(event),
            )
        else:
            frame.name = event.value

    def _place(self, value: Any, count: int, anchor: str | None) -> None:
        if anchor is not None:
            self._anchors[anchor] = (value, count)
        if not self._frames:
            self.root = value
            return
        frame = self._frames[-1]
        frame.count += count
        if frame.count > MAX_VALUES:
            raise _refusal(
                Message("front_matter.too_many_values", "it holds too many values")
            )
        if isinstance(frame.values, list):
            frame.values.append(value)
        elif frame.name is None:
            raise _refusal(
                Message("front_matter.name_not_text", "the name of a field is not text")
            )
        else:
            frame.values[frame.name] = value
            frame.name = None


def _refusal(detail: str, line: int | None = None) -> InvalidError:
    """Return the error for a line of the front matter, the first one being 0."""
    if line is not None:
        # The first line of a note is the one above its front matter.
        detail = Message(
            "front_matter.at_line",
            "line {line}: {reason}",
            line=line + 2,
            reason=detail,
        )
    return InvalidError("front matter", detail)


def _line(event: yaml.Event) -> int | None:
    return None if event.start_mark is None else event.start_mark.line


def _as_text(value: str) -> str | list[str]:
    """Return what stands behind the name of a field: a text, or the items of a list."""
    lines = [line.strip() for line in value.splitlines() if line.strip()]
    items = [line[2:].strip() for line in lines if line.startswith("- ")]
    return items or " ".join(lines)


def _reason(error: yaml.MarkedYAMLError) -> str:
    """Return what is wrong, and what to do about the two usual mistakes."""
    problem = error.problem or Message(
        "front_matter.invalid_yaml", "it is not valid YAML"
    )
    if problem.startswith("mapping values are not allowed"):
        return Message(
            "front_matter.unquoted_colon",
            "a value with a colon and a space in it needs quotes",
        )
    if problem.startswith("found character that cannot start any token"):
        return Message(
            "front_matter.unquoted_sign",
            "a value that begins with a sign such as @ needs quotes",
        )
    if problem == "exceeded maximum nesting depth":
        return _TOO_DEEP
    return problem


def _plain_scalar(text: str) -> str | float | bool | None:
    if text in _WORDS:
        return _WORDS[text]
    if not _NUMBER.fullmatch(text) or len(text) > 32:
        return text
    number = json.loads(text)
    # PyYAML writes 1e+16 as 1.0e+16.
    is_kept = is_plain(number) and json.dumps(number) == text.replace(".0e", "e")
    return number if is_kept else text


class _Dumper(getattr(yaml, "CSafeDumper", yaml.SafeDumper)):  # type: ignore[misc]  # chosen at run time
    """Quotes text that YAML 1.1, YAML 1.2 or `decode` would read as another type."""

    def ignore_aliases(self, data: object) -> bool:
        """Write repeated values in full, without aliases."""
        return True


def _represent_text(dumper: _Dumper, text: str) -> yaml.ScalarNode:
    is_safe = text.isprintable() and _plain_scalar(text) is text
    style = None if is_safe and not text.startswith("[[") else '"'
    node: yaml.ScalarNode = dumper.represent_scalar(
        "tag:yaml.org,2002:str", text, style=style
    )
    return node


_Dumper.add_representer(str, _represent_text)
