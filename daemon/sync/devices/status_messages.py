"""Gives the cause and the remedy, in plain words, for each `Trouble` of a device."""

from collections.abc import Mapping
from typing import Final, assert_never

from daemon.sync.devices.obstacles import Apart, explain_apart
from daemon.sync.devices.status import (
    AtRelay,
    BrokenOff,
    Carried,
    DigestsDiffer,
    DiskFull,
    Forked,
    HeldBack,
    KeyMissing,
    MassDeletion,
    Misbehaved,
    NotBrought,
    OtherProtocol,
    Removed,
    Stopped,
    Stuck,
    SyncPaused,
    Trouble,
    UnknownRelay,
    Unlinked,
)
from fractality_client import platform
from fractality_client.messages import Message, join_messages
from transport.dialing.reasons import explained
from transport.space_sync.actions import EndCause, StallCause

NOT_YET_ADDED: Final = Message(
    "attention.joining", "this device is not in the space yet"
)
WAITS_FOR_ADMIN: Final = Message(
    "attention.waits_for_admin.fix",
    "This waits until an admin's device has synced."
    " In different networks, both need “Connect over the internet” or a relay.",
)
UPDATE_HERE: Final = Message(
    "sync.update_here.fix",
    "Update Fractality on this device. Changes wait until then; nothing is lost.",
)


def explain(trouble: Trouble) -> tuple[str, str | None]:
    """Return the cause in plain words, and what a person can do about it."""
    match trouble:
        case Unlinked(reason):
            words = explained(reason)
            return words.text, words.fix
        case Apart():
            return explain_apart(trouble)
        case Stopped():
            return Message("sync.stopped_there", "it was stopped"), Message(
                "sync.stopped_there.fix", "Start Fractality there; nothing is lost."
            )
        case Carried(folder):
            return Message(
                "sync.through_folder",
                "changes are on their way through the transfer folder {folder}",
                folder=folder,
            ), _CARRIED
        case AtRelay() | NotBrought() | UnknownRelay():
            return _of_relay(trouble)
        case Stuck(cause):
            fix = _WITHHELD if cause is StallCause.WITHHELD else _STUCK
            return Message("sync.stalled", "stalled: {reason}", reason=cause), fix
        case BrokenOff(cause):
            return (
                Message("sync.failed", "sync failed: {reason}", reason=cause),
                Message(
                    "sync.failed.fix",
                    "It is retried automatically. If this persists, 'fractality doctor'"
                    " looks for faults.",
                ),
            )
        case Misbehaved() | MassDeletion() | HeldBack() | DigestsDiffer():
            return _of_strange_changes(trouble)
        case OtherProtocol():
            return _of_protocol(trouble)
        case Removed() | KeyMissing() | SyncPaused() | DiskFull() | Forked():
            return _of_one_side(trouble)
        case _:
            assert_never(trouble)


def _of_protocol(trouble: OtherProtocol) -> tuple[str, str]:
    if not trouble.is_older:
        return EndCause.PEER_NEWER, UPDATE_HERE
    update = Message(
        "sync.update_there.fix",
        "Update Fractality on {name}. Changes wait until then; nothing is lost.",
        name=trouble.name,
    )
    if trouble.unreached is None:
        return EndCause.PEER_OLDER, update
    was_older = Message("sync.was_older", "it last ran an older version of Fractality")
    cause, fix = explain(trouble.unreached)
    fixes = [update, fix] if fix else [update]
    return join_messages((was_older, cause), "; "), join_messages(fixes)


def _of_relay(
    trouble: AtRelay | NotBrought | UnknownRelay,
) -> tuple[str, str]:
    match trouble:
        case AtRelay(relay):
            return Message(
                "sync.at_relay",
                "not connected; the relay {relay} has all changes for it",
                relay=relay,
            ), _AT_RELAY
        case NotBrought(relay):
            return (
                Message(
                    "sync.not_relayed_yet",
                    "it has changes that the relay {relay} has not delivered yet",
                    relay=relay,
                ),
                Message(
                    "sync.not_relayed_yet.fix",
                    "If this persists, run 'fractality sync' on that device.",
                ),
            )
        case UnknownRelay(relay):
            return (
                Message(
                    "sync.relay_unknown_there",
                    "it has not said yet that it knows the relay {relay}",
                    relay=relay,
                ),
                Message(
                    "sync.relay_unknown_there.fix",
                    "It learns of it at the next connection. If it is away, run there:"
                    " fractality relay add {relay}",
                    relay=platform.quote(relay),
                ),
            )


def _of_strange_changes(
    trouble: Misbehaved | MassDeletion | HeldBack | DigestsDiffer,
) -> tuple[str, str]:
    match trouble:
        case Misbehaved():
            return (
                Message(
                    "sync.invalid_changes",
                    "it sent changes that build on more than they declare; they are"
                    " refused",
                ),
                Message(
                    "sync.invalid_changes.fix",
                    "An interrupted first sync can cause this. It ends when both"
                    " devices are connected to each other. If not, somebody else may"
                    " control it: 'fractality revoke' removes it.",
                ),
            )
        case MassDeletion():
            return (
                _mass_deletion(trouble),
                Message(
                    "sync.mass_deletion.fix",
                    "Confirm or reject the deletion: fractality deletions",
                ),
            )
        case HeldBack():
            return (
                Message(
                    "sync.held_back",
                    "it holds back the changes of this device, as after a mass"
                    " deletion",
                ),
                Message(
                    "sync.held_back.fix",
                    "Nothing is lost. Answer the question there: fractality deletions",
                ),
            )
        case DigestsDiffer():
            return (
                Message(
                    "sync.digests_differ",
                    "both hold the same changes and show different graphs",
                ),
                Message(
                    "sync.digests_differ.fix",
                    "Nothing is lost. If one of them is still receiving the graph from"
                    " a third device, let it finish."
                    " If one of them joined through a device that you"
                    " have since removed, let it join again: fractality join CODE"
                    " --again. Otherwise this is a bug: report it.",
                ),
            )


def _of_one_side(
    trouble: Removed | KeyMissing | SyncPaused | DiskFull | Forked,
) -> tuple[str, str]:
    if isinstance(trouble, Removed) and trouble.awaits_addition:
        return NOT_YET_ADDED, WAITS_FOR_ADMIN
    here, there = _SIDES[type(trouble)]
    return here if trouble.is_here else there


_STUCK: Final = Message(
    "sync.stalled.fix",
    "'fractality sync' reconnects; 'fractality doctor' looks for faults.",
)
_WITHHELD: Final = Message(
    "sync.withheld.fix",
    "'fractality sync' reconnects. If the device joined through one that you have"
    " since removed, let it join again: fractality join CODE --again",
)
_CARRIED: Final = Message(
    "sync.through_folder.fix",
    "Nothing to do, if the folder is synced or moved there and the other device is on.",
)
_AT_RELAY: Final = Message(
    "sync.at_relay.fix", "Nothing to do: it gets its changes there as soon as it is on."
)
_SIDES: Final[Mapping[type, tuple[tuple[str, str], tuple[str, str]]]] = {
    Removed: (
        (
            Message("sync.removed_here", "this device was removed from the space"),
            Message(
                "sync.removed_here.fix",
                "Its notes are still here. To take part again with it: fractality"
                " join CODE --again",
            ),
        ),
        (
            Message("sync.removed_there", "revoked"),
            Message(
                "sync.removed_there.fix", "Nothing to do: it gets no more changes."
            ),
        ),
    ),
    KeyMissing: (
        (
            Message(
                "sync.key_missing_here", "an encryption key is missing on this device"
            ),
            Message(
                "sync.key_missing_here.fix",
                "Connect this device to one that has the key; it then receives it.",
            ),
        ),
        (
            Message("sync.key_missing_there", "an encryption key is missing there"),
            Message(
                "sync.key_missing_there.fix",
                "It receives the key as soon as it connects to an admin device.",
            ),
        ),
    ),
    SyncPaused: (
        (
            Message("sync.paused_here", "paused on this device"),
            Message("sync.paused_here.fix", "To resume: 'fractality sync --resume'."),
        ),
        (
            Message("sync.paused_there", "paused there"),
            Message(
                "sync.paused_there.fix",
                "To resume, run 'fractality sync --resume' on that device.",
            ),
        ),
    ),
    DiskFull: (
        (
            Message("sync.disk_full_here", "disk full on this device"),
            Message(
                "sync.disk_full_here.fix",
                "Free some space here; syncing then continues.",
            ),
        ),
        (
            Message("sync.disk_full_there", "disk full there"),
            Message(
                "sync.disk_full_there.fix",
                "Free some space on that device; syncing then continues.",
            ),
        ),
    ),
    Forked: (
        (
            Message(
                "sync.copied_here",
                "this home was copied: two devices use its identity",
            ),
            Message(
                "sync.copied_here.fix",
                "Stop one of them. It can join again and keep its notes:"
                " fractality join CODE --again",
            ),
        ),
        (
            Message(
                "sync.copied_there",
                "its home was copied: two devices use its identity",
            ),
            Message(
                "sync.copied_there.fix",
                "'fractality revoke' it. Then both can join again and keep their"
                " notes: fractality join CODE --again",
            ),
        ),
    ),
}


def explain_removal(removers: str) -> tuple[str, str]:
    """Return who has removed this personal device, and the ways back."""
    return (
        Message("sync.removed_by", "{names} removed this device", names=removers),
        Message(
            "sync.removed_by.fix",
            "Its notes are still here. If you did that, pair it again: fractality join"
            " CODE --again. If a thief did, remove that device with your recovery"
            " phrase: fractality revoke NAME --phrase",
        ),
    )


def explain_ignored_removal(removed: str, member: str) -> tuple[str, str]:
    """Return that a removed device has itself removed a member, and what to do."""
    return (
        Message(
            "sync.removal_ignored",
            "it was removed, but has itself removed {member}. This device keeps syncing"
            " with {member}",
            member=member,
        ),
        Message(
            "sync.removal_ignored.fix",
            "If {removed} is the stolen one, all is well. If {member} is, remove it on"
            " {removed} with your recovery phrase: fractality revoke NAME --phrase",
            removed=removed,
            member=member,
        ),
    )


def explain_dispute(removers: str) -> tuple[str, str]:
    """Return why a peer may ignore this device, after a removal that is void here."""
    return (
        Message(
            "sync.removal_disputed",
            "{names} removed this device too, and the other side may have heard of that"
            " first",
            names=removers,
        ),
        Message(
            "sync.removal_disputed.fix",
            "If {names} is stolen, remove it again with your recovery phrase:"
            " fractality revoke NAME --phrase",
            names=removers,
        ),
    )


def _mass_deletion(held: MassDeletion) -> Message:
    if held.are_moved:
        return Message(
            "sync.mass_move",
            "it moved {count:,} of {total:,} notes out at once; here they stay",
            count=held.nodes,
            total=held.all_nodes,
        )
    return Message(
        "sync.mass_deletion",
        "it deleted {count:,} of {total:,} notes at once; here they stay",
        count=held.nodes,
        total=held.all_nodes,
    )
