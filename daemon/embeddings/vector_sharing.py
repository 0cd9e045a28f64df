"""Exchanges vectors with the person's other devices, and decides which one computes.

Specification: docs/protocol/vectors.md. Rules of this file:
1. A device gets only the vectors that it requests, for texts that it already has.
2. Every wait for another device has a time limit.
"""

import asyncio
import logging
from collections import defaultdict
from collections.abc import Awaitable, Callable, Mapping, Sequence
from contextlib import suppress
from typing import Final, Protocol

import msgspec

from crdt.ids import DeviceId
from daemon.core.clocks import Clocks
from daemon.embeddings.vector_samples import VectorSamples
from daemon.sync.connections.mesh_listener import MeshListener
from transport.link import LinkClosedError
from transport.space_sync.frames import (
    EmbeddingState,
    SideFrame,
    VectorsGiven,
    VectorsWanted,
)

logger = logging.getLogger(__name__)

PATIENCE_MS: Final = 120_000
"""The longest wait for a response, or for any vector from a device that computes."""
SILENT_MS: Final = 600_000
"""How long a device is skipped after it failed to respond in time."""
CONNECT_MS: Final = 10_000
"""How long a device waits for its connections after starting."""
_OFF: Final = EmbeddingState(None, is_computing=False, computed=0)

type Embed = Callable[[Mapping[bytes, str]], Awaitable[Mapping[bytes, bytes]]]
"""Computes the vectors of texts; input and result are keyed by the text's hash."""
type LookUp = Callable[[bytes, Sequence[bytes]], Awaitable[list[bytes]]]
"""Given a model's hash and text hashes, returns each stored vector, or empty bytes."""


class VectorLinks(Protocol):
    """The connections to the other devices."""

    def tell(self, peer: DeviceId, news: EmbeddingState | VectorsWanted, /) -> None:
        """Send a small frame."""

    async def give_piece(self, peer: DeviceId, piece: VectorsGiven, /) -> None:
        """Send vectors at a lower priority than texts. Raises `LinkClosedError`."""


class _Peer(msgspec.Struct):
    """A connected device that shares vectors."""

    state: EmbeddingState
    silent_until_ms: int = 0
    awaited: tuple[int, asyncio.Future[Sequence[bytes] | None]] | None = None
    """The number of our request, and its response: None if there will be none."""
    wanted: VectorsWanted | None = None
    """Its latest request, until the lookup begins."""
    is_served: bool = False

    def end_request(self, vectors: Sequence[bytes] | None) -> None:
        if self.awaited is not None and not self.awaited[1].done():
            self.awaited[1].set_result(vectors)


class VectorSharing(MeshListener):
    """Requests and serves vectors on the connections of a space."""

    def __init__(
        self,
        device: DeviceId,
        links: VectorLinks,
        look_up: LookUp,
        clocks: Clocks,
        *,
        has_others: Callable[[], bool],
    ) -> None:
        """Nothing is shared until `announce` names a model."""
        self.on_news: Callable[[], None] = lambda: None
        """Called when a device comes, leaves, or starts or stops computing."""
        self._device = device
        self._links = links
        self._look_up = look_up
        self._clocks = clocks
        self._has_others = has_others
        self._state = _OFF
        self._is_paused = False
        self._peers: dict[DeviceId, _Peer] = {}
        self._unconfirmed: set[DeviceId] = set()
        """Devices that may have dropped our state, as they did not know us yet."""
        self._samples = defaultdict[tuple[DeviceId, bytes], VectorSamples](
            VectorSamples
        )
        self._requests = 0
        self._started_ms = clocks.awake_ms()
        self._waiting_since_ms: int | None = None

    def announce(
        self, tag: bytes | None, *, is_computing: bool, computed: int = 0
    ) -> None:
        """Send peers this device's embedding state, if it changed. `tag` identifies the
        model, and `computed` is added to its count of embedded texts.
        """
        before = self._state.computed if tag == self._state.tag else 0
        state = EmbeddingState(tag, is_computing, before + computed)
        if state != self._state:
            self._state = state
            self._tell_all()

    @property
    def has_sources(self) -> bool:
        """Whether any connected device may be asked for vectors."""
        return bool(self._sources())

    @property
    def is_computed_elsewhere(self) -> bool:
        """Whether a device that may be asked is computing vectors."""
        return any(peer.state.is_computing for peer in self._sources().values())

    @property
    def is_connecting(self) -> bool:
        """Whether the daemon has just started, and still awaits its first peer."""
        is_early = self._clocks.awake_ms() < self._started_ms + CONNECT_MS
        return is_early and not self._peers and self._has_others()

    def should_wait(self) -> bool:
        """Whether to leave the backlog to another device for now."""
        own = (self._state.computed, self._device)
        if not any(
            peer.state.is_computing
            and (not self._state.is_computing or (peer.state.computed, device) > own)
            for device, peer in self._sources().items()
        ):
            self.stop_waiting()
            return False
        now_ms = self._clocks.awake_ms()
        if self._waiting_since_ms is None:
            self._waiting_since_ms = now_ms
        return now_ms < self._waiting_since_ms + PATIENCE_MS

    def stop_waiting(self) -> None:
        """Reset the timeout for waiting on another device to compute vectors."""
        self._waiting_since_ms = None

    async def fetch(
        self, texts: Mapping[bytes, str], embed: Embed
    ) -> dict[bytes, bytes]:
        """Return the vectors that other devices have for texts; both are by hash.

        `embed` recomputes a sample, and its errors are passed on.
        """
        found: dict[bytes, bytes] = {}
        tag = self._state.tag
        if tag is None:
            return found
        for device in self._sources():
            hashes = [each for each in texts if each not in found]
            samples = self._samples[device, tag]
            received = await self._request(device, tag, hashes) if hashes else {}
            if received:
                chosen = samples.choose([*received], self._clocks.dice)
                own = await embed({each: texts[each] for each in chosen})
                if samples.accepts(received, own):
                    found |= received
                    self.stop_waiting()
            if samples.has_failed:
                logger.warning(
                    "vectors from another device failed the check; until the next"
                    " start, none of its vectors are used"
                )
        return found

    def greeted(self, peer: DeviceId, /) -> None:
        """Send our state on a new connection."""
        self.left(peer)
        self._unconfirmed.add(peer)
        self._tell(peer)

    def agreed(self, peer: DeviceId, /) -> None:
        """Send our state once more, now that the device surely knows us."""
        if peer in self._unconfirmed:
            self._unconfirmed.remove(peer)
            self._tell(peer)

    def left(self, peer: DeviceId, /) -> None:
        """Stop waiting for a device."""
        self._unconfirmed.discard(peer)
        if (known := self._peers.pop(peer, None)) is not None:
            known.end_request(None)
            self.on_news()

    def pause(self, *, is_paused: bool) -> None:
        """Share nothing while sync is paused."""
        self._is_paused = is_paused
        self._tell_all()
        for peer in self._peers.values() if is_paused else ():
            peer.end_request(None)
        self.on_news()

    def receive(self, peer: DeviceId, frame: SideFrame, /) -> Awaitable[None] | None:
        """Handle a frame about vectors; return the job that serves a request."""
        known = self._peers.get(peer)
        if isinstance(frame, EmbeddingState):
            self._receive_state(peer, frame)
        elif isinstance(frame, VectorsGiven) and known is not None:
            known.silent_until_ms = 0
            if known.awaited is not None and known.awaited[0] == frame.number:
                known.end_request(frame.vectors)
        elif isinstance(frame, VectorsWanted) and known is not None:
            known.wanted = frame
            if not known.is_served:
                known.is_served = True
                return self._serve(peer, known)
        return None

    def _receive_state(self, device: DeviceId, state: EmbeddingState) -> None:
        if device not in self._peers:
            self._peers[device] = _Peer(_OFF)
            self._tell(device)
        peer = self._peers[device]
        before, peer.state = peer.state, state
        if state.tag != before.tag:
            peer.end_request(None)
        if (state.tag, state.is_computing) != (before.tag, before.is_computing):
            self.on_news()

    async def _serve(self, device: DeviceId, peer: _Peer) -> None:
        """Respond to a device's requests, one at a time; a newer replaces an older."""
        try:
            with suppress(LinkClosedError):
                while (wanted := peer.wanted) is not None:
                    peer.wanted = None
                    vectors = await self._look_up(wanted.tag, wanted.hashes)
                    given = VectorsGiven(wanted.number, tuple(vectors))
                    await self._links.give_piece(device, given)
        finally:
            peer.is_served = False

    async def _request(
        self, device: DeviceId, tag: bytes, hashes: Sequence[bytes]
    ) -> dict[bytes, bytes]:
        """Return the vectors that a device sends for these hashes, still unchecked."""
        peer = self._sources().get(device)
        if peer is None:
            return {}
        self._requests += 1
        peer.awaited = self._requests, asyncio.get_running_loop().create_future()
        wanted = VectorsWanted(self._requests, tag, tuple(hashes))
        self._links.tell(device, wanted)
        try:
            async with asyncio.timeout(PATIENCE_MS / 1000):
                vectors = await peer.awaited[1]
        except TimeoutError:
            peer.silent_until_ms = self._clocks.awake_ms() + SILENT_MS
            return {}
        finally:
            peer.awaited = None
        if vectors is None:
            return {}
        if len(vectors) != len(hashes):
            self._samples[device, tag].has_failed = True
            return {}
        return {each: v for each, v in zip(hashes, vectors, strict=True) if v}

    def _sources(self) -> dict[DeviceId, _Peer]:
        """Return the devices that have our model, respond, and passed all checks."""
        tag, now_ms = self._state.tag, self._clocks.awake_ms()
        if self._is_paused or tag is None:
            return {}
        return {
            device: peer
            for device, peer in self._peers.items()
            if peer.state.tag == tag
            and peer.silent_until_ms <= now_ms
            and not self._samples[device, tag].has_failed
        }

    def _tell_all(self) -> None:
        for device in self._peers:
            self._tell(device)

    def _tell(self, device: DeviceId) -> None:
        self._links.tell(device, _OFF if self._is_paused else self._state)
