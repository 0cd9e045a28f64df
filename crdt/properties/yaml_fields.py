"""Reads and writes front matter with PyYAML, by the rules of `front_matter`."""

import re
from typing import Any, Final

import msgspec
import yaml

from crdt.errors import InvalidError
from crdt.properties.plain_values import MAX_DEPTH, plain_scalar
from fractality_client.messages import Message

MAX_VALUES: Final = 100_000
_TOO_DEEP: Final = Message("front_matter.nested_too_deeply", "it is nested too deeply")
_ITEM: Final = re.compile("^- ", re.MULTILINE)
LOADER: Final = getattr(yaml, "CSafeLoader", yaml.SafeLoader)


def decode(front: str) -> dict[str, Any]:
    """Return the fields of a front matter, or raise `InvalidError`."""
    builder = _Builder()
    try:
        for event in yaml.parse(front, Loader=LOADER):
            builder.add(event)
    except yaml.MarkedYAMLError as error:
        # Report an unclosed bracket or quote at its start, other errors where they
        # occur.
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


def encode(fields: dict[str, Any]) -> str:
    """Return `fields` as the lines of a front matter."""
    text: str = yaml.dump(
        fields, Dumper=_Dumper, allow_unicode=True, sort_keys=False, width=1_000_000
    )
    return text


def property_text(name: str, value: Any) -> str:
    """Return one property as Obsidian writes it: items on lines of their own."""
    text = encode({name: value})
    is_flat = isinstance(value, list) and not any(
        isinstance(item, dict | list) for item in value
    )
    return _ITEM.sub("  - ", text) if is_flat else text


class _Frame(msgspec.Struct):
    """A YAML list or mapping that is still being parsed."""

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
            value = event.value if is_quoted else plain_scalar(event.value)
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


class _Dumper(getattr(yaml, "CSafeDumper", yaml.SafeDumper)):  # type: ignore[misc]  # chosen at run time
    """Quotes text that YAML 1.1, YAML 1.2 or `decode` would read as another type."""

    def ignore_aliases(self, data: object) -> bool:
        """Write repeated values in full, without aliases."""
        return True


def _represent_text(dumper: _Dumper, text: str) -> yaml.ScalarNode:
    is_safe = text.isprintable() and plain_scalar(text) is text
    style = None if is_safe and not text.startswith("[[") else '"'
    node: yaml.ScalarNode = dumper.represent_scalar(
        "tag:yaml.org,2002:str", text, style=style
    )
    return node


_Dumper.add_representer(str, _represent_text)
