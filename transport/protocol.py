"""The protocol number, which programs compare before they exchange anything.

Devices, relays and phones sync only if their numbers are equal. So raise it for every
change that an earlier program would misread or mishandle, and write no code for such a
program. Stored formats have their own versions, and are read for ever.

Specification: docs/protocol/sync.md, "The protocol number".
"""

from typing import Final

from crdt.errors import MalformedError

PROTOCOL: Final = 3
FIRST_PROTOCOL: Final = 1
"""The number that a record implies if it states none."""


class OtherProtocolError(MalformedError):
    """The peer has another protocol number, so one of the two needs an update."""

    def __init__(self, *, is_older: bool) -> None:
        super().__init__("A peer has another protocol number: update the older one.")
        self.is_older: Final = is_older
        """Whether it is the peer that needs the update."""
