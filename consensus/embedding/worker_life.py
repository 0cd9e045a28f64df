"""The state machine of the embedding process: when it may start, and when it stops.

Rules of this file:
1. `now_ms` is passed in; nothing here waits or acts.
2. A process is started only for texts that wait, and not before `may_start_ms`.
3. Exponential backoff: each failure in a row doubles the pause, up to a maximum. A
   successful batch resets it. After a first crash the process is restarted at once.
"""

from enum import StrEnum
from typing import Final

import msgspec

from consensus.embedding.worker_messages import ModelUnusable
from consensus.model_tag import MAX_DIMENSION
from fractality_client.messages import Message

FIRST_PAUSE_MS: Final = 1_000
LONGEST_PAUSE_MS: Final = 10 * 60 * 1_000
UNUSABLE_PAUSE_MS: Final = 60_000
"""The first pause after an unusable model: a person has to act before it works."""
LOAD_MS: Final = 600_000
"""How long loading the model may take before the process is killed."""
BATCH_MS: Final = 300_000
"""How long one batch may take before the process is killed."""
_MOST_DOUBLINGS: Final = 20


class WorkerState(StrEnum):
    """The state of the embedding worker process."""

    IDLE = "idle"
    LOADING = "loading"
    READY = "ready"
    WAITING = "waiting"
    """It failed, and may be started again after a pause."""


class WorkerLife(msgspec.Struct):
    """The state of the embedding worker process, and its restart backoff."""

    idle_ms: int
    state: WorkerState = WorkerState.IDLE
    cause: str | None = None
    """The reason why there are no vectors now, in words for a person."""
    tag: bytes | None = None
    """The hash that identifies the embedding model that was loaded last."""
    may_start_ms: int = 0
    failures: int = 0
    _used_ms: int = 0

    def start(self, now_ms: int) -> bool:
        """Return whether a process may be started now; if so, note that it starts."""
        if now_ms < self.may_start_ms:
            return False
        self.state = WorkerState.LOADING
        self._used_ms = now_ms
        return True

    def opened(self, tag: bytes, now_ms: int) -> None:
        """Note that the model is loaded."""
        self.state, self.tag, self._used_ms = WorkerState.READY, tag, now_ms

    def served(self, now_ms: int) -> None:
        """Note that a batch was embedded."""
        self.cause, self.failures, self._used_ms = None, 0, now_ms

    def ended(self, now_ms: int, unusable: ModelUnusable | None = None) -> None:
        """Note that the process failed: it crashed, was killed, or has no model."""
        self.state = WorkerState.WAITING
        if unusable is not None:
            pause = UNUSABLE_PAUSE_MS << self.failures
        elif self.failures:
            pause = FIRST_PAUSE_MS << (self.failures - 1)
        else:
            pause = 0
        pause = min(pause, LONGEST_PAUSE_MS)
        self.failures = min(self.failures + 1, _MOST_DOUBLINGS)
        self.may_start_ms = now_ms + pause
        self.cause = _LOST if unusable is None else _explain(unusable)

    def stopped(self) -> None:
        """Note that the process was stopped because there was nothing to embed."""
        self.state = WorkerState.IDLE

    def idle_left_ms(self, now_ms: int) -> int:
        """Return how much longer, in ms, an idle process is kept."""
        return max(0, self._used_ms + self.idle_ms - now_ms)


_LOST: Final = Message(
    "model.process_crashed",
    "The embedding process ended unexpectedly; it is started again. If this happens"
    " again and again, check whether this computer has enough free memory.",
)
_FAULTS: Final = {
    "libraries": Message(
        "model.needs_library",
        "Only the library sentence-transformers can load this model, and it is not"
        " installed. Install Fractality with its extra 'meaning': see"
        " 'fractality manual reference/installation'.",
    ),
    "files": Message(
        "model.files_missing",
        "The folder of the model lacks model.safetensors or tokenizer.json.",
    ),
    "damaged": Message(
        "model.files_damaged",
        "The files of the model are damaged. To replace them, run 'fractality model"
        " --download' and its name.",
    ),
    "pooling": Message(
        "model.no_mean_pooling",
        "The model does not use mean pooling; choose another one.",
    ),
    "model": Message(
        "model.unloadable",
        "The model cannot be loaded: its folder is damaged or has an unknown format."
        " Replace it by a complete copy, or remove the setting 'model'.",
    ),
}


def _explain(unusable: ModelUnusable) -> str:
    if unusable.fault == "dimension":
        return Message(
            "model.too_many_dimensions",
            "The model makes vectors of {dimensions:,} numbers, but this program takes"
            " at most {limit:,}. Name another model, or remove the setting 'model'.",
            dimensions=unusable.detail,
            limit=MAX_DIMENSION,
        )
    return _FAULTS[unusable.fault]
