"""One connected Yjs client: its queue of outgoing messages, and why it is disconnected.

Rule: nothing here waits for a client. A client that reads too slowly is disconnected,
so that its queue cannot fill the memory. It reconnects and asks for what it lacks.
"""

import asyncio
from collections import deque
from typing import Final

import msgspec

from daemon.sync.live.own_ids import OwnIds

MAX_OUTGOING_BYTES: Final = 16 * 1024 * 1024
MAX_OUTGOING: Final = 4096


class Ending(msgspec.Struct, frozen=True):
    """The reason for a disconnection: a WebSocket close code and a sentence.

    Codes from 4400 to 4499 ask a y-websocket client not to reconnect by itself.
    """

    code: int
    reason: str
    """At most 123 bytes, because a close frame holds no more."""


LEFT: Final = Ending(1000, "")
STOPPING: Final = Ending(1001, "The daemon is stopping. Your text is kept; reconnect.")
NOT_BINARY: Final = Ending(1003, "Messages are binary in the y-websocket protocol.")
FAULT: Final = Ending(1011, "The daemon had an internal error. Reconnect.")
NOT_STORED: Final = Ending(1013, "The last edit could not be stored yet. Reconnect.")
SLOW: Final = Ending(1013, "This client reads too slowly. Reconnect.")
MALFORMED: Final = Ending(4400, "A message does not follow the y-websocket protocol.")
REFUSED: Final = Ending(
    4403, "An edit was refused and not saved. Copy your text, then reload."
)
NO_NODE: Final = Ending(4404, "The node was deleted. Restore it to go on editing.")
RENAMED: Final = Ending(
    4410, "The text was put together anew after a device was removed. Reload."
)
OTHER_ORDER: Final = Ending(
    4410, "This document differs from the stored one, which has what you sent. Reload."
)


class Editor:
    """The state of one client's connection; the WebSocket itself is elsewhere."""

    def __init__(self) -> None:
        self.ending: Ending | None = None
        self.ids = OwnIds()
        self._outgoing: deque[bytes] = deque()
        self._bytes = 0
        self._changed = asyncio.Event()
        self._ended = asyncio.Event()

    def send(self, message: bytes) -> None:
        """Queue a message, or disconnect the client if its queue is too long."""
        if self.ending is not None:
            return
        self._outgoing.append(message)
        self._bytes += len(message)
        # A single message may have any size, because it may hold a whole body.
        bound = MAX_OUTGOING if self._bytes <= MAX_OUTGOING_BYTES else 1
        if len(self._outgoing) > bound:
            self.end(SLOW)
        self._changed.set()

    def end(self, ending: Ending, *last: bytes) -> None:
        """Disconnect the client after sending `last`. Only the first call counts."""
        if self.ending is None:
            self.ending = ending
            self._outgoing = deque(last)
            self._changed.set()
            self._ended.set()

    async def next_message(self) -> bytes | None:
        """Wait for the next message to send; return None when no more will come."""
        while not self._outgoing:
            if self.ending is not None:
                return None
            self._changed.clear()
            await self._changed.wait()
        message = self._outgoing.popleft()
        self._bytes -= len(message)
        return message

    async def wait_ended(self) -> Ending:
        """Wait until the client has to be disconnected, and return the reason."""
        await self._ended.wait()
        return self.ending or LEFT
