"""Texts for people that also have a stable code, so that programs need not parse them.

    raise NotFoundError(Message("node.not_found", "There is no note '{key}'.", key=key))

The web app translates by the code (`page/README.md`). A released code keeps its meaning
and the names of its values; its English may be reworded.
"""

from collections.abc import Mapping, Sequence
from enum import ReprEnum
from typing import Any, Self

type MessageValue = str | int | Message


class Message(str):
    """An English text with its code, and the values that were put into it.

    It is a `str`, so it passes wherever a text does. Joining or formatting it gives a
    plain `str`: to keep the code, make it a value of another message.
    """

    __slots__ = ("code", "values")
    code: str
    values: Mapping[str, MessageValue]

    def __new__(cls, code: str, template: str, /, **values: object) -> Self:
        """Fill in a template of `str.format`; values become texts or whole numbers."""
        kept = {
            name: value
            if isinstance(value, Message) or type(value) is int
            else f"{value}"
            for name, value in values.items()
        }
        message: Self = _restored(cls, template.format_map(kept), code, kept)
        return message

    def __reduce__(self) -> tuple[Any, ...]:
        return _restored, (type(self), str(self), self.code, self.values)


def _restored(
    kind: Any, text: str, code: str, values: Mapping[str, MessageValue]
) -> Any:
    message = str.__new__(kind, text)
    message.code, message.values = code, values
    return message


class MessageEnum(Message, ReprEnum):
    """Like a `StrEnum`, but each member is a `Message`."""

    def __new__(cls, message: Message) -> Self:
        """Make a member; its `value` is the plain text."""
        member: Self = _restored(cls, message, message.code, message.values)
        member._value_ = str(message)
        return member


def join_messages(texts: Sequence[str], separator: str = " ") -> str:
    """Return `separator.join(texts)`, but keep the codes of the texts."""
    if len(texts) <= 1:
        return texts[0] if texts else ""
    middle = len(texts) // 2
    return Message(
        "text.joined",
        "{first}{separator}{second}",
        first=join_messages(texts[:middle], separator),
        separator=separator,
        second=join_messages(texts[middle:], separator),
    )


def message_of(error: BaseException) -> str:
    """Return `str(error)`; a `Message`, if the error was raised with one."""
    text = str(error)
    first = error.args[0] if error.args else None
    return first if isinstance(first, Message) and first == text else text


def message_enc_hook(value: object) -> str:
    """Return a message as a plain `str`. msgspec needs this as its `enc_hook`."""
    if not isinstance(value, Message):
        text = f"Encoding objects of type {type(value).__name__} is unsupported"
        raise TypeError(text)
    return str(value)
