"""The base of all structs that hold secrets; light to import."""

from typing import Any

import msgspec


class Confidential(msgspec.Struct, frozen=True):
    """A record with secrets in it. When printed, it shows only its class name."""

    def __repr__(self) -> str:
        return f"<{type(self).__name__}>"

    def __rich_repr__(self) -> list[tuple[str, Any]]:
        """Hide the secrets in tracebacks in which `rich` shows local variables."""
        return []
