"""Tells the person at the desktop that sync waits for an answer.

Rule: the text is constant. A notification is shown on a locked screen, and is logged.
"""

import asyncio
import subprocess
from collections.abc import Callable
from contextlib import suppress
from typing import Final

from fractality_client import platform

_TEXT: Final = "Sync is waiting for your answer. Open Fractality to see the question."
_LOOK_SECONDS: Final = 5.0
_SHOW_SECONDS: Final = 30


async def announce_questions(
    has_question: Callable[[], bool], seconds: float = _LOOK_SECONDS
) -> None:
    """Poll `has_question`, and show a desktop notification whenever it turns true."""
    was_asked = False
    while True:
        is_asked = has_question()
        if is_asked and not was_asked:
            await asyncio.to_thread(_show)
        was_asked = is_asked
        await asyncio.sleep(seconds)


def _show() -> None:
    for command in platform.notification_commands("Fractality", _TEXT):
        with suppress(OSError, subprocess.SubprocessError):  # there may be no desktop
            subprocess.run(  # noqa: S603  # the system's own
                command,
                capture_output=True,
                timeout=_SHOW_SECONDS,
                check=True,
                **platform.DETACHED,  # else Windows opens a console
            )
            return
