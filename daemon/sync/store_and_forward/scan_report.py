"""Tells those who wait to hand changes over how far a notes folder was read."""

import msgspec


class ScanReport(msgspec.Struct, frozen=True):
    """Whether all that was saved in a notes folder is in the graph."""

    path: str
    is_read: bool
    is_busy: bool = False
    """Whether it is still being read."""
    trouble: tuple[str | None, str | None] = (None, None)
    """The cause and the remedy, if something was not read."""
