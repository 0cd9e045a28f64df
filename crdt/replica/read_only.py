"""Decides whether a device refuses to change the graph, and says why."""

from typing import Final

from crdt.roster.rules import Member
from fractality_client.messages import Message

_NOT_ADMITTED: Final = Message(
    "space.not_admitted",
    "This device can write in the space once an admin's device has added it. Nothing"
    " was changed.",
)


def write_refusal(own: Member | None, *, is_shared: bool) -> Message | None:
    """Return why a device is read-only, None if it is not.

    A device that was removed from a personal space goes on writing: it can join again
    and bring its changes along.
    """
    if own is None:
        return _NOT_ADMITTED if is_shared else None
    if own.is_removed and is_shared:
        return Message(
            "space.removed_read_only",
            "This device was removed from the space, so it can only read what it has."
            " Nothing was changed.",
        )
    if not own.role.may_write:
        return Message(
            "space.read_only",
            "You may only read in this space. Nothing was changed. An admin of the"
            " space can make you a writer.",
        )
    return None
