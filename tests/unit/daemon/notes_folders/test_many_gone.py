"""The question about many files that are gone, while marks of some of them change.

On a disk that notes times only to the second, a mark changes when its file gets old.
"""

import os
from collections.abc import Iterator

import pytest

from tests.support.replicas.mirrored import Mirrored, exchange, with_folders

LONG_AGO = 1_000_000_000


@pytest.fixture(params=["md", "png"])
def asked(request: pytest.FixtureRequest) -> Iterator[Mirrored]:
    """Yield a device that asks about twelve files, which another one has deleted."""
    with with_folders(2) as (laptop, phone):
        for number in range(12):
            laptop.write(f"{number}.{request.param}", f"{number}")
        exchange(laptop, phone)
        _change_marks(phone, 12, LONG_AGO // 2)  # so that none gets old by itself
        phone.settle()
        for path in laptop.folder.iterdir():
            path.unlink()
        exchange(laptop, phone)
        _answer(laptop, are_deleted=True)
        exchange(laptop, phone)
        assert _gone(phone) == 12
        yield phone


def _gone(one: Mirrored) -> int:
    return len(one.cycle.gone.paths) if one.cycle.gone else 0


def _answer(one: Mirrored, *, are_deleted: bool) -> None:
    one.cycle.answer(are_deleted=are_deleted)


def _change_marks(one: Mirrored, count: int, seconds: int = LONG_AGO) -> None:
    for path in sorted(one.folder.glob("[0-9]*"))[:count]:
        os.utime(path, (seconds, seconds))


def test_nothing_is_removed_without_an_answer(asked: Mirrored) -> None:
    """The nine other files alone would be too few to ask about."""
    _change_marks(asked, 3)
    for _ in range(3):
        asked.look()
        assert (_gone(asked), len(asked.read())) == (12, 12)


@pytest.mark.parametrize(("are_deleted", "left"), [(True, 0), (False, 12)])
@pytest.mark.parametrize("count", [2, 12])
def test_the_answer_holds_for_all_files(
    asked: Mirrored, left: int, count: int, *, are_deleted: bool
) -> None:
    """Also for those that settle after the others."""
    _change_marks(asked, count)
    _answer(asked, are_deleted=are_deleted)
    asked.settle()
    assert (_gone(asked), len(asked.read()), len(asked.labels())) == (0, left, left)


def test_the_answer_holds_for_a_removal_that_is_tried_again(
    asked: Mirrored,
) -> None:
    """The marks change when two files are left."""

    def watch() -> None:
        if len(asked.read()) == 2:
            _change_marks(asked, 2)
        else:
            asked.intruder = 0, watch

    _answer(asked, are_deleted=True)
    asked.disturbed(0, watch)
    assert (_gone(asked), asked.read()) == (0, {})
