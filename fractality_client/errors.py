"""The errors that the client shares with the rest of the project (`crdt.errors`)."""


class FractalityError(Exception):
    """The base of all errors that this project raises on purpose."""


class RefusedError(FractalityError):
    """The request cannot be carried out; nothing was changed."""


class InvalidError(RefusedError):
    """A value breaks the rules of its field."""

    def __init__(self, field: str, detail: str) -> None:
        super().__init__(f"{field}: {detail}")
        self.field = field
        """Name of the invalid field, as in the API."""
        self.detail = detail


class StoreError(FractalityError):
    """The store cannot serve until a person acts."""


class KeyUnavailableError(StoreError):
    """The key of the store is missing or cannot be read."""
