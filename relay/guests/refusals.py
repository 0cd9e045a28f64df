"""The reasons for which a relay refuses a guest's request."""

from enum import Enum
from http import HTTPStatus

from crdt.errors import RefusedError


class GuestFault(Enum):
    """A reason, with its status and explanation. Its name is the code in an answer."""

    UNKNOWN = HTTPStatus.NOT_FOUND, "There is no round at this link."
    CLOSED = HTTPStatus.FORBIDDEN, "This round is closed."
    CODE_NEEDED = HTTPStatus.FORBIDDEN, "This round needs a one-time code."
    WRONG_CODE = HTTPStatus.FORBIDDEN, "This is not a code of this round."
    USED_CODE = HTTPStatus.CONFLICT, "This code was used in another browser."
    PRIVATE_REPORT = HTTPStatus.FORBIDDEN, "The report of this round is not public."
    INVALID = HTTPStatus.BAD_REQUEST, "The request is malformed, or wrongly signed."
    INVALID_TEXT = (
        HTTPStatus.BAD_REQUEST,
        "A text is one line of up to 280 Latin characters, without control characters.",
    )
    TOO_MANY_PROPOSALS = HTTPStatus.CONFLICT, "You cannot propose more texts."
    FULL = HTTPStatus.CONFLICT, "This round has reached its limit."
    TOO_FAST = HTTPStatus.TOO_MANY_REQUESTS, "Too many requests. Send it again later."
    BUSY = HTTPStatus.SERVICE_UNAVAILABLE, "The relay is busy. Send it again later."


class GuestRefusedError(RefusedError):
    """A guest's request was refused; nothing was stored."""

    def __init__(self, fault: GuestFault) -> None:
        self.status, detail = fault.value
        super().__init__(detail)
        self.fault = fault
