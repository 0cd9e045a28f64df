"""The document of an entry in the list of what needs attention."""

import msgspec

from daemon.core.home.space_commands import with_space
from daemon.system.attention import Attention, AttentionKind, AttentionLevel
from fractality_client.shapes import WithMessages


class AttentionDocument(WithMessages, frozen=True):
    """Something that needs attention."""

    space: str | None
    """The id of a shared space; null for the personal one."""
    space_name: str | None
    level: AttentionLevel
    """`question`: sync waits for an answer. `problem`: it is stopped or unsafe.
    `waiting`: it is not complete yet. `notice`: it is not affected."""
    kind: AttentionKind
    subject: str
    """The name of a device, a path, or empty."""
    cause: str
    fix: str | None
    """Advice for the user; commands in it name the affected space."""
    after_restore: bool = False
    """Whether it exists only because a restore left something paused, which
    `POST /v1/restore/resume` resumes."""


def attention_document(
    found: Attention, space: str | None = None, name: str | None = None
) -> AttentionDocument:
    """Return the API form of an item that needs attention; `space` and `name` are None
    for the personal space.
    """
    document = AttentionDocument(space, name, *msgspec.structs.astuple(found))
    if found.fix is not None:  # afterwards, so that `messages` has its code
        msgspec.structs.force_setattr(document, "fix", with_space(found.fix, space))
    return document
