"""The ports of a home whose settings name none."""

from pathlib import Path
from typing import Annotated, Final, Self

import msgspec

from crdt.store.private_files import write_private

PORTS_NAME: Final = "ports.json"
_Port = Annotated[int, msgspec.Meta(ge=1, le=65535)]


class KeptPorts(msgspec.Struct, frozen=True):
    """The default ports, or the free ones that were taken in their place."""

    port: _Port = 7373
    peer_port: _Port = 7374
    moved_ms: int = 0
    """When `port` last changed."""

    @classmethod
    def of(cls, home: Path) -> Self:
        """Read a home's ports; the default ones if the file is missing or damaged."""
        try:
            return msgspec.json.decode((home / PORTS_NAME).read_bytes(), type=cls)
        except OSError, ValueError, msgspec.DecodeError:
            return cls()

    def keep(self, home: Path) -> None:
        write_private(home / PORTS_NAME, msgspec.json.encode(self) + b"\n")
