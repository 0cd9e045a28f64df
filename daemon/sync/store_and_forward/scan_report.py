"""The progress of a notes folder's scan, for callers that wait to hand changes over."""

import msgspec


class ScanReport(msgspec.Struct, frozen=True):
    """Whether all that was saved in a notes folder is in the graph."""

    path: str
    is_read: bool
    is_busy: bool = False
    """Whether it is still being read."""
    trouble: tuple[str | None, str | None] = (None, None)
    """The cause and the remedy, if something was not read."""
