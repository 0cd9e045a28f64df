"""Memory is released only when there is much: it stops every thread."""

import gc
import weakref
from typing import Final

from daemon.core.memory import GROWN_BYTES, MemoryWatch

_MOST_TRIES: Final = 100


class Knot:
    """An object that only the garbage collector can free."""

    def __init__(self) -> None:
        self.itself = self


def release_grown(watch: MemoryWatch) -> None:
    """Take memory until the watch releases some, then give it back."""
    grown: list[bytes] = []
    released: list[bool] = []
    # The first of it may still have room in memory that was freed before.
    while not released and len(grown) < _MOST_TRIES:
        grown.append(b"x" * GROWN_BYTES)
        watch.release(lambda: released.append(True))
    assert released


def test_memory_is_released_after_it_has_grown() -> None:
    """A little garbage stays; it goes with what was worth a collection."""
    watch = MemoryWatch()
    watch.release()
    gc.disable()  # it may not collect by itself meanwhile
    try:
        knot = weakref.ref(Knot())
        watch.release()
        assert knot() is not None
    finally:
        gc.enable()

    release_grown(watch)
    assert knot() is None


def test_what_remained_is_examined_again_when_there_is_twice_as_much() -> None:
    """All threads stand still meanwhile, and little of it becomes garbage."""
    watch = MemoryWatch()
    release_grown(watch)
    kept = Knot()
    knot = weakref.ref(kept)
    release_grown(watch)
    del kept
    release_grown(watch)
    assert knot() is not None

    more: list[list[int]] = [[] for _ in range(2 * gc.get_freeze_count())]
    release_grown(watch)  # these remain
    release_grown(watch)
    assert knot() is None
    assert more
