"""The texts that tell a person how a pairing goes, or why it failed."""

from typing import Final

from crdt.errors import ConflictError
from fractality_client.messages import Message, join_messages
from transport.pairing.inviter import MAX_TRIES, DeviceInvitation, InvitationState
from transport.pairing.messages import PairingFault


class PairingError(ConflictError):
    """The pairing failed, and this device kept nothing."""

    def __init__(self, cause: PairingFault) -> None:
        super().__init__(
            Message(
                "pairing.failed",
                "{reason} Nothing was kept on this device.",
                reason=_TO_JOINER[cause],
            )
        )
        self.cause = cause


_NEW_CODE: Final = Message(
    "pairing.new_code.fix",
    "run 'fractality pair' on the other device again and type its code.",
)
_TO_JOINER: Final = {
    PairingFault.WRONG_CODE: Message(
        "pairing.wrong_code",
        "The code is not the one that the other device shows. Check it and try again."
        " If you typed it correctly, somebody on the network tried to get between the"
        " two devices; they learned nothing.",
    ),
    PairingFault.SPENT: Message(
        "pairing.too_many_tries",
        "After too many tries the code is no longer valid for this device: {advice}",
        advice=_NEW_CODE,
    ),
    PairingFault.EXPIRED: Message(
        "pairing.code_expired",
        "The code has expired after ten minutes: {advice}",
        advice=_NEW_CODE,
    ),
    PairingFault.CANCELLED: Message(
        "pairing.cancelled",
        "The invitation was cancelled on the other device: {advice}",
        advice=_NEW_CODE,
    ),
    PairingFault.TAKEN: Message(
        "pairing.code_taken",
        "Another device has joined with this code: {advice}",
        advice=_NEW_CODE,
    ),
    PairingFault.CLASH: Message(
        "pairing.not_added",
        "The other device could not add this one to its devices: {advice}",
        advice=_NEW_CODE,
    ),
    PairingFault.FAILED: Message(
        "pairing.not_stored",
        "The other device could not store the addition; its log says why. After that,"
        " {advice}",
        advice=_NEW_CODE,
    ),
    PairingFault.OLDER: Message(
        "pairing.older_version",
        "The other device runs an older version: update Fractality there.",
    ),
    PairingFault.NEWER: Message(
        "pairing.newer_version",
        "The other device runs a newer version: update Fractality on this device.",
    ),
}
_WHILE_OPEN: Final = {
    PairingFault.WRONG_CODE: Message(
        "invitation.wrong_code", "A device tried a wrong code."
    ),
    PairingFault.CLASH: Message("invitation.not_added", "A device could not be added."),
    PairingFault.FAILED: Message(
        "invitation.not_stored", "A device could not be stored; the log says why."
    ),
    PairingFault.OLDER: Message(
        "invitation.older_version",
        "A device with an older version tried to join: update Fractality there.",
    ),
    PairingFault.NEWER: Message(
        "invitation.newer_version",
        "A device with a newer version tried to join: update Fractality on this"
        " device.",
    ),
}
_ALL_BEGUN: Final = Message(
    "invitation.all_tries_begun",
    "All {limit} tries have begun. If no device is joining now, somebody on your"
    " network may be guessing codes: open another invitation.",
    limit=MAX_TRIES,
)
_AT_THE_END: Final = {
    PairingFault.SPENT: Message(
        "invitation.too_many_tries",
        "The code was tried {limit} times and is no longer valid. Open another"
        " invitation. If nobody mistyped it, somebody on your network is guessing"
        " codes.",
        limit=MAX_TRIES,
    ),
    PairingFault.EXPIRED: Message(
        "invitation.expired", "Ten minutes have passed, so the code is no longer valid."
    ),
    PairingFault.CANCELLED: Message(
        "invitation.cancelled", "The invitation was cancelled."
    ),
    PairingFault.FAILED: Message(
        "invitation.not_confirmed",
        "The device was added but did not confirm its keys, so it was removed again."
        " It kept nothing. Open another invitation.",
    ),
}


def describe_invitation(invitation: DeviceInvitation) -> str:
    """Return a sentence about the state of an invitation, for the inviting person."""
    cause = invitation.cause
    match invitation.state:
        case InvitationState.OPEN:
            left = invitation.tries_left
            if not left:
                return _ALL_BEGUN
            waiting = Message(
                "invitation.waiting",
                "Waiting for a device; tries left: {count}.",
                count=left,
            )
            if cause in _WHILE_OPEN:
                return join_messages((_WHILE_OPEN[cause], waiting))
            return waiting
        case InvitationState.ADDED:
            return Message(
                "invitation.sending_keys",
                "A device was added and is receiving its keys.",
            )
        case InvitationState.JOINED:
            return Message("invitation.joined", "The device has joined.")
        case InvitationState.ENDED:
            return _AT_THE_END.get(
                cause or PairingFault.CANCELLED,
                Message("invitation.over", "The invitation is over."),
            )
