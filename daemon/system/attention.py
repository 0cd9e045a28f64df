"""An entry in the list of items that need the person's attention."""

from typing import Literal

import msgspec

type AttentionLevel = Literal["question", "problem", "waiting", "notice"]
"""An item's effect on sync: it awaits the person's answer (`question`), is broken
(`problem`), is incomplete (`waiting`), or is unaffected (`notice`).
"""
type AttentionKind = Literal[
    "space",
    "device",
    "relay",
    "shared_folder",
    "notes_folder",
    "circle",
    "revocation",
    "deletion",
    "erasure",
    "conflict",
    "backup",
    "recovery_phrase",
    "upgrade",
    "program",
]


class Attention(msgspec.Struct, frozen=True):
    """One item in one space that needs the person's attention."""

    level: AttentionLevel
    kind: AttentionKind
    subject: str
    """The name of a device, a path, or nothing."""
    cause: str
    fix: str | None = None
    after_restore: bool = False
    """Whether it exists only because a restore left something paused."""
