"""Reports problems with this device's membership of a shared space."""

from collections.abc import Iterator
from typing import Final

from daemon.spaces.following import expelled_devices, wants_to_follow
from daemon.spaces.installing import is_stuck_as_reader
from daemon.spaces.open_space import RunningSpace, is_admitted
from daemon.spaces.person import PersonSpaces
from daemon.spaces.recovering import refusing_relays
from daemon.spaces.revoking import pending_revocations
from daemon.sync.devices.status_messages import NOT_YET_ADDED, WAITS_FOR_ADMIN
from daemon.system.attention import Attention
from fractality_client.messages import Message

_REMOVED: Final = Message(
    "attention.removed", "this device was removed from the space, and gets no changes"
)
_REMOVED_FIX: Final = Message(
    "attention.removed.fix",
    "Its notes are still here. Join again with an invitation, or with 'fractality"
    " space follow SPACE' if another device of yours is a member. Or export it, and run"
    " 'fractality space leave SPACE'.",
)
_REFUSED: Final = Message(
    "attention.relay_says_removed",
    "the relay says that this device was removed; its changes reach nobody",
)
_JOINING_FIX: Final = Message(
    "attention.joining.fix",
    "This waits until one of your devices in the space, and an admin's device, have"
    " synced.",
)
_OFFERED: Final = Message(
    "attention.offered", "another device of yours is in this space, but this one is not"
)
_EXPELLED: Final = Message(
    "attention.expelled",
    "an admin removed it from this space, so your further devices do not follow",
)
_NO_ESCROW: Final = Message(
    "attention.no_escrow",
    "its member list is too large for your recovery phrase alone to restore it",
)


def membership_attention(
    person: PersonSpaces, space_id: str, space: RunningSpace | None
) -> Iterator[Attention]:
    """Yield a space's membership problems; `space` is None if it is not open here."""
    yield from pending_revocations(person, space_id, space)
    if wants_to_follow(person, space_id):
        is_restored = person.personal.mesh.view.is_paused_by_restore
        yield Attention(
            "waiting", "space", "", NOT_YET_ADDED, _JOINING_FIX, is_restored
        )
    elif space is not None:
        yield from _of_open(person, space)
    elif space_id not in person.spaces and person.state.of(space_id).choice is None:
        fix = Message(
            "attention.offered.fix",
            "To join: 'fractality space follow {id}'. To stay out: 'fractality space"
            " leave {id}'.",
            id=space_id,
        )
        if person.others(space_id, "joined"):
            yield Attention("notice", "space", "", _OFFERED, fix)


def is_on_own_devices(person: PersonSpaces, space: RunningSpace) -> bool:
    """Whether a space syncs, and each of the person's devices has all of it."""
    if space.devices.is_paused or space.devices.files_here().missing:
        return False
    joined = person.others(space.space, "joined")
    reports = (
        space.devices.report(joined[each].device) if each in joined else None
        for each in person.personal.mesh.view.other_devices
    )
    return all(each and each.is_safe and not each.is_removed for each in reports)


def _of_open(person: PersonSpaces, space: RunningSpace) -> Iterator[Attention]:
    if space.mesh.view.member(space.identity.device) is None:
        is_restored = space.mesh.view.is_paused_by_restore
        yield Attention(
            "waiting", "space", "", NOT_YET_ADDED, WAITS_FOR_ADMIN, is_restored
        )
        return
    if not is_admitted(space):
        if not is_stuck_as_reader(space):  # that has an entry of its own
            yield Attention("problem", "space", "", _REMOVED, _REMOVED_FIX)
        return
    if refusing_relays(space):
        yield Attention("problem", "space", "", _REFUSED, _REMOVED_FIX)
    for device in sorted({*expelled_devices(person, space).values()}):
        fix = Message(
            "attention.expelled.fix",
            "If it is lost, revoke it in your personal space. If not: fractality space"
            " follow {id}",
            id=space.space,
        )
        yield Attention(
            "notice", "revocation", person.device_name(device), _EXPELLED, fix
        )
    own = person.own(space.space)
    if own is not None and own.state == "joined" and not own.escrow:
        yield Attention("notice", "backup", "", _NO_ESCROW)
