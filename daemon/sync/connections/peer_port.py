"""Shares the port for peers among the spaces of a daemon.

A request does not say which space it is for. Each space tries to open it, in turn.
"""

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from functools import partial

import msgspec

from transport.dialing.endpoint import Handler, Stream


class PortHandlers(msgspec.Struct, frozen=True, eq=False):
    """One space's request and stream handlers for the peer port, by name."""

    handlers: Mapping[str, Handler]
    streams: Mapping[str, Callable[[bytes], Stream | None]]


class PeerPort:
    """Passes requests that the personal space does not answer to the shared spaces."""

    def __init__(self) -> None:
        self._shared: list[PortHandlers] = []

    def with_shared(self, personal: PortHandlers) -> PortHandlers:
        """Return handlers that try the personal space first, then each shared space."""
        return PortHandlers(
            {name: partial(self._answer, personal, name) for name in personal.handlers},
            {name: partial(self._stream, personal, name) for name in personal.streams},
        )

    @contextmanager
    def serving(self, space: PortHandlers) -> Iterator[None]:
        """Let a shared space answer until the block ends."""
        self._shared.append(space)
        try:
            yield
        finally:
            self._shared.remove(space)

    async def _answer(
        self, personal: PortHandlers, name: str, body: bytes, source: str
    ) -> bytes | None:
        for each in (personal, *self._shared):
            handler = each.handlers.get(name)
            if handler and (answer := await handler(body, source)) is not None:
                return answer
        return None

    def _stream(self, personal: PortHandlers, name: str, body: bytes) -> Stream | None:
        spaces = (each for each in (personal, *self._shared) if name in each.streams)
        found = (each.streams[name](body) for each in spaces)
        return next(filter(None, found), None)
