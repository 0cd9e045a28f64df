"""The error for a failed relay connection, and the meaning of a relay's refusals."""

from typing import Final

from crdt.errors import FractalityError
from transport.dialing.reasons import RelayFailure
from transport.relay.greeting import RefusalCause


class RelayError(FractalityError):
    """A request to a relay failed; its connection is closed."""

    def __init__(self, failure: RelayFailure) -> None:
        super().__init__(f"No link with the relay: {failure}.")
        self.failure = failure


REFUSALS: Final = {
    RefusalCause.UNKNOWN: RelayFailure.UNKNOWN_HERE,
    RefusalCause.WRONG_CODE: RelayFailure.WRONG_CODE,
    RefusalCause.REMOVED: RelayFailure.REMOVED,
    RefusalCause.BUSY: RelayFailure.BUSY,
    RefusalCause.MALFORMED: RelayFailure.MALFORMED,
    RefusalCause.FULL: RelayFailure.FULL,
}
