"""Shows and confirms a recovery phrase that was put off at the first start."""

from typing import Final

from daemon.cli.output import hint
from daemon.cli.session import Session

_ROUTE: Final = "/v1/recovery-phrase"


def remind_of_phrase(session: Session) -> None:
    """Warn if the recovery phrase is unconfirmed, since recovery needs it."""
    if _is_unconfirmed(session):
        hint(
            "You have not written down your recovery phrase. Without it, you cannot"
            " recover anything if this device is lost. To see it: fractality words"
            " --show"
        )


def unconfirmed_words(session: Session) -> str:
    """Return the recovery phrase. The daemon refuses once it is confirmed."""
    return " ".join(session.client().call("POST", f"{_ROUTE}/show")["words"])


def confirm_phrase(session: Session) -> None:
    """Let the daemon delete the phrase, which the person has just entered in full."""
    if _is_unconfirmed(session):
        shown = session.client().call("POST", f"{_ROUTE}/show")
        answers = [shown["words"][number - 1] for number in shown["asked"]]
        session.client().call("POST", f"{_ROUTE}/confirm", {"answers": answers})


def _is_unconfirmed(session: Session) -> bool:
    return not session.client().get(_ROUTE)["confirmed"]
