"""Decides which file pieces to request from which device: a state machine.

Specification: docs/protocol/files.md.

1. Each piece is requested from one device at a time. If that device is silent for
   `SILENT_MS`, or its link ends, others are asked.
2. At most `WINDOW` pieces per device are in flight or unstored, which bounds memory.
   The same number may be overdue; a device that owes them gets no further requests. An
   unrequested piece is a protocol violation.
3. Files that are being read come first, starting at the read position. Of the others,
   `AT_ONCE` are fetched concurrently, round-robin.
"""

from collections import Counter
from collections.abc import Collection, Iterable, Iterator
from itertools import islice
from typing import Final

import msgspec

from crdt.errors import MalformedError
from crdt.ids import DeviceId
from transport.file_sync.frames import (
    FileHash,
    FilesDropped,
    FilesHeld,
    PieceGiven,
    PiecesWanted,
)
from transport.file_sync.piece_tree import PIECE_BYTES, piece_bytes, piece_count

WINDOW: Final = 32
"""Pieces of one device that are under way: 8 MiB, enough for a fast link."""
RUN: Final = 8
"""Pieces that one frame asks for."""
AT_ONCE: Final = 4
MAX_OPEN: Final = 64
"""The limit on partly downloaded files that are open on disk."""
SILENT_MS: Final = 60_000
REST_MS: Final = 10_000
"""A silent device is asked again after this time, and a full disk is tried again."""
MAX_HELD: Final = 250_000
"""The most files that are tracked per device; further ones count as unavailable."""

_MISSING: Final = 0
_ASKED: Final = 1
_KEPT: Final = 2


class WantedFile(msgspec.Struct, frozen=True):
    """A file that this device wants to hold, as the graph describes it."""

    hash: FileHash
    size: int
    root: bytes
    """The Merkle root of the file's pieces."""


class Prepare(msgspec.Struct, frozen=True):
    """Look which pieces of a file are here already; then call `Fetching.prepared`."""

    file: WantedFile


class Suspend(msgspec.Struct, frozen=True):
    """Close a file that no connected device has, to free its slot."""

    file: FileHash


class Ask(msgspec.Struct, frozen=True):
    """Ask a device for pieces."""

    peer: DeviceId
    wanted: PiecesWanted


class Store(msgspec.Struct, frozen=True):
    """Verify and store a piece; then call `stored`, `full` or `unfit` of `Fetching`."""

    peer: DeviceId
    file: WantedFile
    piece: PieceGiven


type FetchAction = Prepare | Suspend | Ask | Store
type _Place = tuple[FileHash, int]


class _File(msgspec.Struct):
    wanted: WantedFile
    pieces: bytearray | None = None
    """For each piece, whether it is missing, asked for or kept. None until the first
    device can be asked: most files that are wanted are not open."""
    is_preparing: bool = False
    place: int = 0
    """The index at which the search for a missing piece begins."""

    @property
    def lacks_more(self) -> bool:
        """Whether the file has pieces that can be requested now."""
        if self.pieces is None:
            return not self.is_preparing
        return _MISSING in self.pieces

    def take_run(self) -> tuple[int, int]:
        """Return (first, count) of the next missing pieces; they count as asked for."""
        assert self.pieces is not None  # noqa: S101  # for the type checker
        first = self.pieces.find(_MISSING, self.place)
        if first < 0:
            first = self.pieces.index(_MISSING)
        end = first
        while end < first + RUN and self.pieces[end : end + 1] == b"\0":
            self.pieces[end] = _ASKED
            end += 1
        return first, end - first


class _Peer(msgspec.Struct):
    heard_ms: int
    """When the peer last sent a piece, or got a request while none was pending."""
    held: set[FileHash] = set()
    unfit: set[FileHash] = set()
    """Wanted files of which the peer sent an invalid piece; its claim is ignored."""
    keeps_all: bool = False
    useful: dict[FileHash, None] = {}
    """Wanted files that the peer has, and that are not open yet."""
    begun: dict[FileHash, None] = {}
    """Open files that the peer has, with pieces left to request."""
    asked: set[_Place] = set()
    storing: set[_Place] = set()
    """Pieces that came and are not stored yet."""
    late: Counter[_Place] = msgspec.field(default_factory=Counter)
    """Pieces in flight that are no longer awaited, counted once per request. They count
    against the window.
    """
    given_up: Counter[_Place] = msgspec.field(default_factory=Counter)
    """Requested pieces that may have been lost, but may still arrive."""
    rests_until_ms: int = 0
    turn: int = 0


class Fetching:
    """Schedules downloads from the wanted files, peers' files and pending requests."""

    def __init__(self) -> None:
        self._files: dict[FileHash, _File] = {}
        self._peers: dict[DeviceId, _Peer] = {}
        self._hurried: dict[FileHash, None] = {}
        """Files that are being read, and so have priority."""
        self._open: set[FileHash] = set()
        self._preparing = 0

    def want(self, file: WantedFile, now_ms: int) -> list[FetchAction]:
        """Fetch a file as soon as a linked device holds it."""
        if file.hash in self._files:
            return []
        self._files[file.hash] = _File(file)
        self._note_missing(file.hash)
        return self._ask(now_ms)

    def prepared(
        self, file: FileHash, kept: Iterable[int], now_ms: int
    ) -> list[FetchAction]:
        """Handle the result of `Prepare`: request the pieces not in the
        indexes `kept`.
        """
        self._preparing -= 1
        known = self._files.get(file)
        if known is None or not known.is_preparing:
            return []  # it was forgotten, and perhaps wanted and prepared once more
        known.is_preparing = False
        known.pieces = bytearray(piece_count(known.wanted.size))
        for index in kept:
            known.pieces[index] = _KEPT
        self._note_missing(file)
        return self._ask(now_ms)

    def forget(self, file: FileHash) -> None:
        """Stop fetching a file."""
        self._files.pop(file, None)
        self._hurried.pop(file, None)
        self._open.discard(file)
        self._rest(file)
        for peer in self._peers.values():
            if file in peer.unfit:  # the description may have been wrong
                peer.unfit.remove(file)
                peer.held.add(file)
            dropped = {each for each in peer.asked if each[0] == file}
            peer.asked -= dropped
            peer.late.update(dropped)

    def hurry(self, file: FileHash, index: int, now_ms: int) -> list[FetchAction]:
        """Prioritise a file from piece `index` on, because a reader waits for it."""
        known = self._files.get(file)
        if known is None:
            return []
        known.place = index
        self._hurried[file] = None
        return self._ask(now_ms)

    def calm(self, file: FileHash) -> None:
        """End the priority that `hurry` gave to a file."""
        self._hurried.pop(file, None)

    def is_wanted(self, file: FileHash) -> bool:
        """Whether a file is being fetched, or waits for a device that holds it."""
        return file in self._files

    def is_complete(self, file: FileHash) -> bool:
        """Whether all pieces of a wanted file are kept."""
        known = self._files.get(file)
        if known is None or known.pieces is None:
            return False
        return known.pieces.count(_KEPT) == len(known.pieces)

    def kept_bytes(self, file: FileHash) -> int:
        """Return how many bytes of a wanted file are kept."""
        known = self._files.get(file)
        if known is None or known.pieces is None:
            return 0
        return min(known.pieces.count(_KEPT) * PIECE_BYTES, known.wanted.size)

    def has_piece(self, file: FileHash, index: int) -> bool:
        """Whether a piece of a wanted file is kept."""
        known = self._files.get(file)
        pieces = None if known is None else known.pieces
        return pieces is not None and pieces[index] == _KEPT

    @property
    def is_busy(self) -> bool:
        """Whether a connected device has wanted pieces, so `expire` must be called."""
        return any(
            peer.asked or peer.storing or peer.useful or peer.begun
            for peer in self._peers.values()
        )

    def has_holder(self, file: FileHash, besides: Collection[DeviceId] = ()) -> bool:
        """Whether a connected device outside `besides` has the file."""
        return any(
            file in peer.held
            for device, peer in self._peers.items()
            if device not in besides
        )

    def linked(self, peer: DeviceId, now_ms: int) -> None:
        """Register a newly connected peer, which will then report its files."""
        self.unlinked(peer, now_ms)
        self._peers[peer] = _Peer(now_ms)

    def unlinked(self, peer: DeviceId, now_ms: int) -> list[FetchAction]:
        """Remove a disconnected peer, and request its pending pieces from others."""
        gone = self._peers.pop(peer, None)
        if gone is None:
            return []
        self._release(gone.asked)
        return self._ask(now_ms)

    def told_held(
        self, peer: DeviceId, frame: FilesHeld, now_ms: int
    ) -> list[FetchAction]:
        """Note which files a device holds."""
        known = self._peers[peer]
        if frame.is_first:
            known.held.clear()
            known.useful.clear()
            known.begun.clear()
        known.keeps_all = frame.keeps_all
        for file in frame.files[: MAX_HELD - len(known.held)]:
            if file not in known.unfit:
                known.held.add(file)
                self._note_missing(file)
        return self._ask(now_ms)

    def told_dropped(
        self, peer: DeviceId, frame: FilesDropped, now_ms: int
    ) -> list[FetchAction]:
        """Note which files a device does not hold any more."""
        known = self._peers[peer]
        for file in frame.files:
            known.held.discard(file)
            known.useful.pop(file, None)
            known.begun.pop(file, None)
        lost = {each for each in known.asked if each[0] in frame.files}
        known.asked -= lost
        known.given_up.update(lost)
        for place in [each for each in known.late if each[0] in frame.files]:
            known.given_up[place] += known.late.pop(place)
        self._release(lost)
        return self._ask(now_ms)

    def receive(
        self, peer: DeviceId, piece: PieceGiven, now_ms: int
    ) -> list[FetchAction]:
        """Handle a received piece; raise `MalformedError` if it was not requested."""
        known, place = self._peers[peer], (piece.file, piece.index)
        known.heard_ms = now_ms
        if place in known.asked:
            known.asked.remove(place)
            known.storing.add(place)
            wanted = self._files[piece.file].wanted
            if len(piece.content) != piece_bytes(wanted.size, piece.index):
                return self.unfit(peer, piece, now_ms)
            return [Store(peer, wanted, piece)]
        for expected in (known.late, known.given_up):
            if place in expected:
                expected[place] -= 1
                if not expected[place]:
                    del expected[place]
                return self._ask(now_ms)
        detail = "A device sent a piece of a file that nobody asked it for."
        raise MalformedError(detail)

    def stored(
        self, peer: DeviceId, piece: PieceGiven, now_ms: int
    ) -> list[FetchAction]:
        """Note that a piece is stored; ask for more."""
        self._take_out(peer, piece)
        file = self._files.get(piece.file)
        if file is not None and file.pieces is not None:
            file.pieces[piece.index] = _KEPT
        return self._ask(now_ms)

    def full(self, peer: DeviceId, piece: PieceGiven, now_ms: int) -> None:
        """Record that a piece did not fit on the disk; pause downloads briefly."""
        self._take_out(peer, piece)
        self._release([(piece.file, piece.index)])
        for each in self._peers.values():
            each.rests_until_ms = now_ms + REST_MS

    def unfit(
        self, peer: DeviceId, piece: PieceGiven, now_ms: int
    ) -> list[FetchAction]:
        """Note that a piece is not of the file that the graph describes.

        The device is not asked for this file again. It need not be at fault: somebody
        may have described the file wrongly.
        """
        self._take_out(peer, piece)
        self._release([(piece.file, piece.index)])
        known = self._peers.get(peer)
        if known is None:
            return []
        if piece.file in self._files:
            known.unfit.add(piece.file)
        return self.told_dropped(peer, FilesDropped((piece.file,)), now_ms)

    def _take_out(self, peer: DeviceId, piece: PieceGiven) -> None:
        """Free a processed piece's slot in its sender's flow-control window."""
        if peer in self._peers:
            self._peers[peer].storing.discard((piece.file, piece.index))

    def pipe_ended(self, peer: DeviceId, now_ms: int) -> list[FetchAction]:
        """Request pending pieces again, which a closed TCP pipe may have lost."""
        known = self._peers.get(peer)
        if known is None:
            return []
        lost, known.asked = known.asked, set()
        known.given_up += known.late + Counter(lost)
        known.late.clear()
        self._release(lost)
        return self._ask(now_ms)

    def expire(self, now_ms: int) -> list[FetchAction]:
        """Request the pending pieces of silent devices from other devices.

        Call this each second while this `is_busy`.
        """
        for peer in self._peers.values():
            if peer.asked and now_ms - peer.heard_ms >= SILENT_MS:
                lost, peer.asked = peer.asked, set()
                peer.late.update(lost)
                peer.rests_until_ms = now_ms + REST_MS
                self._release(lost)
        return self._ask(now_ms)

    def _note_missing(self, file: FileHash) -> None:
        """Queue a file with missing pieces at each peer that has it."""
        known = self._files.get(file)
        if known is not None and known.lacks_more:
            for peer in self._peers.values():
                if file in peer.held:
                    place = peer.useful if known.pieces is None else peer.begun
                    place.setdefault(file)

    def _release(self, places: Iterable[_Place]) -> None:
        """Mark requested pieces as missing, so that they are requested again."""
        for file, index in places:
            known = self._files.get(file)
            pieces = None if known is None else known.pieces
            if pieces is not None and pieces[index] == _ASKED:
                pieces[index] = _MISSING
                self._note_missing(file)

    def _ask(self, now_ms: int) -> list[FetchAction]:
        actions: list[FetchAction] = []
        for name, peer in self._peers.items():
            if peer.rests_until_ms <= now_ms:
                actions += self._ask_one(name, peer, now_ms)
        return actions

    def _ask_one(
        self, name: DeviceId, peer: _Peer, now_ms: int
    ) -> Iterator[FetchAction]:
        """Yield requests for pieces to a device, as far as its window allows."""
        while (
            len(peer.asked) + len(peer.storing) <= WINDOW - RUN
            and peer.late.total() < WINDOW
        ):
            file = self._next_file(peer)
            if file is None:
                return
            if file.pieces is None:
                yield from self._open_file(file)
                continue
            if not peer.asked:
                peer.heard_ms = now_ms
            hash_ = file.wanted.hash
            first, count = file.take_run()
            peer.asked |= {(hash_, first + each) for each in range(count)}
            if not file.lacks_more:
                self._rest(hash_)
            yield Ask(name, PiecesWanted(hash_, first, count))

    def _open_file(self, file: _File) -> Iterator[FetchAction]:
        """Yield `Prepare` for a download, first suspending an idle one
        at `MAX_OPEN`.
        """
        if len(self._open) >= MAX_OPEN and (idle := self._idle()) is not None:
            self._open.remove(idle.wanted.hash)
            idle.pieces = None
            yield Suspend(idle.wanted.hash)
        file.is_preparing = True
        self._preparing += 1
        self._open.add(file.wanted.hash)
        self._rest(file.wanted.hash)
        yield Prepare(file.wanted)

    def _rest(self, file: FileHash) -> None:
        """Remove a file from the request queues of all peers."""
        for peer in self._peers.values():
            peer.useful.pop(file, None)
            peer.begun.pop(file, None)

    def _next_file(self, peer: _Peer) -> _File | None:
        """Return the file to ask a device for next, None if there is none now."""
        can_open = self._can_open()
        for hurried in self._hurried:
            if hurried in peer.begun or (can_open and hurried in peer.useful):
                return self._files[hurried]
        if can_open and peer.useful and len(peer.begun) + self._preparing < AT_ONCE:
            return self._files[next(iter(peer.useful))]
        if not peer.begun:
            return None
        peer.turn = (peer.turn + 1) % min(AT_ONCE, len(peer.begun))
        return self._files[next(islice(peer.begun, peer.turn, None))]

    def _can_open(self) -> bool:
        """Whether there is room for another open file, or one can be closed for it."""
        return len(self._open) < MAX_OPEN or self._idle() is not None

    def _idle(self) -> _File | None:
        """Return an open file that no linked device holds."""
        files = (self._files[each] for each in self._open if not self.has_holder(each))
        return next((each for each in files if not each.is_preparing), None)
