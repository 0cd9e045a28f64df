"""The errors that the client shares with the rest of the project (`crdt.errors`)."""

from collections.abc import Mapping
from functools import cached_property
from typing import Any

from fractality_client.messages import Message


class FractalityError(Exception):
    """The base of all errors that this project raises on purpose."""

    # Unlike `property`, this lets a program's subclass assign these names.
    @cached_property
    def code(self) -> str | None:
        """A stable name for what happened, such as `node.not_found`, if it has one."""
        text = self._text()
        return text.code if isinstance(text, Message) else None

    @cached_property
    def values(self) -> Mapping[str, Any]:
        """The values that were substituted into the message, by name."""
        text = self._text()
        return text.values if isinstance(text, Message) else {}

    def _text(self) -> object:
        return self.args[0] if self.args else None


class RefusedError(FractalityError):
    """The request cannot be carried out; nothing was changed."""


class InvalidError(RefusedError):
    """A value breaks the rules of its field."""

    def __init__(self, field: str, detail: str) -> None:
        super().__init__(
            Message("value.invalid", "{field}: {detail}", field=field, detail=detail)
        )
        self.field = field
        """Name of the invalid field, as in the API."""
        self.detail = detail

    def _text(self) -> object:
        return self.detail


class StoreError(FractalityError):
    """The store is unusable until the user intervenes."""


class KeyUnavailableError(StoreError):
    """The key of the store is missing or cannot be read."""
