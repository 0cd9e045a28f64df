"""Homes that have no device yet, and the ways in which a browser gives them one."""

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any, Final

from tests.support.daemons.daemons import Answer, Api, Daemon, environment
from tests.support.daemons.device_groups import peer_port

KEY: Final = {"key_source": "key-file", "name": "desk"}
"""What each way is asked for here."""
_DYING: Final = Path(__file__).with_name("dying.py")


@contextmanager
def beginning(home: Path, dies_at: str = "") -> Iterator[Daemon]:
    """Start a daemon in a home without a device, and end it with the block.

    `dies_at` is the name of a file: about to give it this name, the daemon is killed.
    """
    daemon = Daemon(home, variables=environment(FRACTALITY_DISCOVERY="false"))
    if dies_at:
        daemon.program = (sys.executable, str(_DYING), dies_at)
        daemon.is_forked = False
    process = daemon.spawn("--browser")
    assert process.stdout is not None
    try:
        line = next(line for line in process.stdout if "http://" in line)
        token = (home / "token").read_text()
        daemon.process, daemon.api = process, Api(int(line.rpartition(":")[2]), token)
        yield daemon
    finally:
        process.kill()
        process.wait()
        process.stdout.close()


def ask(api: Api, way: str, **content: Any) -> Answer:
    """Ask for a device in one of the ways."""
    return api.request("POST", f"/v1/setup/{way}", {**KEY, **content})


def answers(shown: Any) -> dict[str, Any]:
    """Return what a person says who has written the words down."""
    given = [shown["words"][number - 1] for number in shown["asked"]]
    return {"shown": shown["shown"], "answers": given}


def found(api: Api, **wishes: Any) -> tuple[Answer, str]:
    """Make a new person; return the last answer and the words."""
    shown = api.request("POST", "/v1/setup/words").document
    made = ask(api, "confirm", **answers(shown), **wishes)
    return made, " ".join(shown["words"])


def join(api: Api, inviter: Daemon) -> Answer:
    """Join the devices of the person of a running daemon."""
    code = inviter.api.request("POST", "/v1/pairing").document["code"]
    return ask(api, "join", code=code, endpoint=f"127.0.0.1:{peer_port(inviter)}")


def confirm_phrase(daemon):
    """Answer the questions about a recovery phrase that was put off."""
    shown = daemon.api.request("POST", "/v1/recovery-phrase/show").document
    answers = [shown["words"][number - 1] for number in shown["asked"]]
    daemon.api.request("POST", "/v1/recovery-phrase/confirm", {"answers": answers})
