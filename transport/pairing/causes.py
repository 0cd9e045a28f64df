"""The texts that tell a person how a pairing goes, or why it failed."""

from typing import Final

from crdt.errors import ConflictError
from transport.pairing.inviter import MAX_TRIES, DeviceInvitation, InvitationState
from transport.pairing.messages import PairingFault


class PairingError(ConflictError):
    """The pairing failed, and this device kept nothing."""

    def __init__(self, cause: PairingFault) -> None:
        super().__init__(f"{_TO_JOINER[cause]} Nothing was kept on this device.")
        self.cause = cause
        """The reason."""


_NEW_CODE: Final = "run 'fractality pair' on the other device again and type its code."
_TO_JOINER: Final = {
    PairingFault.WRONG_CODE: (
        "The code is not the one that the other device shows. Check it and try"
        " again. If you typed it correctly, somebody on the network tried to get"
        " between the two devices; they learned nothing."
    ),
    PairingFault.SPENT: (
        f"After too many tries the code is no longer valid for this device: {_NEW_CODE}"
    ),
    PairingFault.EXPIRED: f"The code has expired after ten minutes: {_NEW_CODE}",
    PairingFault.CANCELLED: (
        f"The invitation was cancelled on the other device: {_NEW_CODE}"
    ),
    PairingFault.TAKEN: f"Another device has joined with this code: {_NEW_CODE}",
    PairingFault.CLASH: (
        f"The other device could not add this one to its devices: {_NEW_CODE}"
    ),
    PairingFault.FAILED: (
        "The other device could not store the addition; its log says why. After that,"
        f" {_NEW_CODE}"
    ),
    PairingFault.VERSION: (
        "The devices run different versions of Fractality: update both."
    ),
}
_WHILE_OPEN: Final = {
    PairingFault.WRONG_CODE: "A device tried a wrong code.",
    PairingFault.CLASH: "A device could not be added.",
    PairingFault.FAILED: "A device could not be stored; the log says why.",
    PairingFault.VERSION: "A device runs another version of Fractality: update both.",
}
_ALL_BEGUN: Final = (
    f"All {MAX_TRIES} tries have begun. If no device is joining now, somebody on your"
    " network may be guessing codes: open another invitation."
)
_AT_THE_END: Final = {
    PairingFault.SPENT: (
        f"The code was tried {MAX_TRIES} times and is no longer valid."
        " Open another invitation. If nobody mistyped it, somebody on your network is"
        " guessing codes."
    ),
    PairingFault.EXPIRED: ("Ten minutes have passed, so the code is no longer valid."),
    PairingFault.CANCELLED: "The invitation was cancelled.",
    PairingFault.FAILED: (
        "The device was added but did not confirm its keys, so it was removed again."
        " It kept nothing. Open another invitation."
    ),
}


def too_old(name: str) -> str:
    """Return the sentence for a device whose program cannot pair with this one."""
    return f"The other device is too old for this one: update Fractality on {name}."


def describe_invitation(invitation: DeviceInvitation) -> str:
    """Return a sentence about the state of an invitation, for the inviting person."""
    cause = invitation.cause
    match invitation.state:
        case InvitationState.OPEN:
            happened = "" if cause is None else f"{_WHILE_OPEN.get(cause, '')} "
            if invitation.outdated is not None:
                happened = f"{too_old(invitation.outdated)} "
            left = invitation.tries_left
            if not left:
                return _ALL_BEGUN
            return f"{happened}Waiting for a device; tries left: {left}.".strip()
        case InvitationState.ADDED:
            return "A device was added and is receiving its keys."
        case InvitationState.JOINED:
            return "The device has joined."
        case InvitationState.ENDED:
            return _AT_THE_END.get(
                cause or PairingFault.CANCELLED, "The invitation is over."
            )
