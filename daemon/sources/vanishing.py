"""Tells a deletion of notes from an accident: a folder that is emptied or replaced."""

from collections import deque
from collections.abc import Callable, Set
from typing import Final

import msgspec
from msgspec.structs import replace

from crdt.ids import NodeKey

_RECENT_MS: Final = 60_000


class GoneNotes(msgspec.Struct, frozen=True):
    """Notes that are gone on one side, and the person must say what that means."""

    gone: int
    known: int
    """How many notes there were."""
    is_in_graph: bool = False
    """Whether the thoughts are gone and the files are there, not the other way."""


class LossLimits(msgspec.Struct, frozen=True):
    """From when on items that are gone wait for an answer of the person."""

    share: int
    """More than one in so many,"""
    at_least: int
    """and at least so many; or all of several."""

    def is_accident(self, gone: int, known: int, before: int = 0) -> bool:
        """Whether `gone` of the `known` items may not have been deleted on purpose.

        `before` is how many others were deleted a moment ago.
        """
        together, everything = gone + before, known + before
        is_all = gone == known and everything > 1
        is_many = together >= self.at_least and together * self.share > everything
        return gone > 0 and (is_all or is_many)


IN_IMPORTS: Final = LossLimits(share=2, at_least=1)
IN_FOLDERS: Final = LossLimits(share=4, at_least=10)
"""Nobody has asked for these deletions just now, and they count for a minute."""


class Question:
    """Asks the person before many files of a kept folder are taken for deleted.

    A question and its answer hold for each node that was asked about, also for one
    whose file settles later than the others, or whose removal is tried again.
    """

    def __init__(
        self, awake_ms: Callable[[], int], is_waiting: Callable[[NodeKey], bool]
    ) -> None:
        """`is_waiting` says whether the file of a node has still to settle."""
        self._awake_ms = awake_ms
        self._is_waiting = is_waiting
        self._removed_ms: deque[int] = deque()
        self._asked: set[NodeKey] = set()
        self._are_deleted: bool | None = None
        self._is_just_answered = False
        self.gone: GoneNotes | None = None
        """What is asked now."""

    def answer(self, *, are_deleted: bool) -> None:
        """Say what `gone` means; without a question it means nothing."""
        if self.gone is not None:
            self._are_deleted, self.gone = are_deleted, None
            self._is_just_answered = True

    def are_deleted(
        self, nodes: Set[NodeKey], known: int, *, is_in_graph: bool
    ) -> bool | None:
        """Whether to pass on what is gone, or to bring it back; None: wait."""
        waiting = set(filter(self._is_waiting, self._asked - nodes))
        self._asked = (self._asked & nodes) | waiting
        if not self._asked:
            self._are_deleted = None
        is_answered = self._is_just_answered or nodes <= self._asked
        self._is_just_answered &= not nodes
        gone = GoneNotes(len(nodes), known, is_in_graph)
        if self.gone is not None and waiting:
            gone = replace(gone if nodes else self.gone, gone=len(nodes | waiting))
        self.gone, now_ms = None, self._awake_ms()
        while self._removed_ms and self._removed_ms[0] < now_ms - _RECENT_MS:
            self._removed_ms.popleft()
        if self._are_deleted is False and nodes:
            self._asked = waiting
            return False
        is_accident = IN_FOLDERS.is_accident(gone.gone, known, len(self._removed_ms))
        if is_accident and not (self._are_deleted and is_answered):
            self.gone, self._are_deleted = gone, None
            self._asked = waiting | nodes
            return None
        self._removed_ms.extend([now_ms] * len(nodes))
        return True
