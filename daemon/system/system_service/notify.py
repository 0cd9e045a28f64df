"""Tells systemd, or else the `supervisor`, the state of this process.

Specification: sd_notify(3), sd_watchdog_enabled(3).

Rule: this never waits and never raises. Outside a service it does nothing.
"""

import os
import socket
from collections.abc import Mapping
from typing import Final

READY: Final = "READY=1"
STOPPING: Final = "STOPPING=1"
ALIVE: Final = "WATCHDOG=1"
SUPERVISOR_VARIABLE: Final = "FRACTALITY_NOTIFY_KEEPER"
"""The environment variable that the supervisor sets for its daemon. Never rename it: a
running older supervisor starts the upgraded daemon.
"""
SUPERVISOR_MARK: Final = "\x1e"
"""The prefix of a state line in the daemon's output, which the supervisor reads."""
_SUPERVISOR_SECONDS: Final = 5.0


def ready() -> tuple[str, str]:
    """Return the sd_notify states of a process that has started and can be stopped."""
    return f"MAINPID={os.getpid()}", READY


def has_supervisor(environment: Mapping[str, str]) -> bool:
    """Whether the supervisor has started this process."""
    return SUPERVISOR_VARIABLE in environment


def status(text: str) -> str:
    """Return the sd_notify state that shows a line in `systemctl status`."""
    return "STATUS=" + " ".join(text.split())


def patience(seconds: int) -> str:
    """Return the sd_notify state that extends systemd's timeout to `seconds`."""
    return f"EXTEND_TIMEOUT_USEC={seconds * 1_000_000}"


def notify(environment: Mapping[str, str], *states: str) -> bool:
    """Send `states` to the service manager; return whether they were sent."""
    if has_supervisor(environment):
        lines = "".join(f"{SUPERVISOR_MARK}{each}\n" for each in states)
        try:
            return os.write(1, lines.encode(errors="replace")) > 0
        except OSError:
            return False
    address = environment.get("NOTIFY_SOCKET", "")
    if not address.startswith(("/", "@")):
        return False
    if address.startswith("@"):  # abstract: a name that is no file
        address = "\0" + address[1:]
    message = "\n".join(states).encode()
    try:
        with socket.socket(
            socket.AddressFamily["AF_UNIX"], socket.SOCK_DGRAM
        ) as channel:
            channel.settimeout(0)
            channel.connect(address)
            return channel.send(message) == len(message)
    except OSError:
        return False


def watchdog_interval(environment: Mapping[str, str], process_id: int) -> float | None:
    """Return every how many seconds to send `ALIVE`; None means never.

    It is half of systemd's limit, so that one delay of the event loop does no harm.
    """
    if has_supervisor(environment):
        return _SUPERVISOR_SECONDS
    microseconds = environment.get("WATCHDOG_USEC", "")
    if environment.get("WATCHDOG_PID", str(process_id)) != str(process_id):
        return None  # meant for the process that started this one
    if not (microseconds.isascii() and microseconds.isdecimal()):
        return None
    return int(microseconds) / 2_000_000 or None


def is_service(environment: Mapping[str, str], descriptor: int) -> bool:
    """Whether a service manager runs this process, whose output is `descriptor`."""
    return has_supervisor(environment) or writes_to_journal(environment, descriptor)


def writes_to_journal(environment: Mapping[str, str], descriptor: int) -> bool:
    """Whether output to `descriptor` goes to systemd's journal.

    Specification: systemd.exec(5), `$JOURNAL_STREAM`.
    """
    stream = os.fstat(descriptor)
    return environment.get("JOURNAL_STREAM") == f"{stream.st_dev}:{stream.st_ino}"
