"""The question about many files that are gone, while marks of some of them change.

On a disk that notes times only to the second, a mark changes when its file gets old.
"""

import os
import shutil
from collections.abc import Iterator

import pytest

from daemon.notes.folders.plan.guard import GoneFiles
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


def _vault(two, **counts):
    for name, count in counts.items():
        folder, ending = name.split("_")
        for number in range(count):
            two[0].write(f"{folder}/{number}.{ending}", f"{name} {number}\n")
    (two[0].folder / "trip/empty").mkdir(parents=True)
    exchange(*two)
    return two[0].read(), two[0].folders()


@pytest.mark.parametrize("are_deleted", [True, False])
@pytest.mark.parametrize("pause_ms", [0, 600])
def test_one_question_names_notes_and_pictures(two, are_deleted, pause_ms):
    """Neither kind alone would be enough, and nothing leaves before the answer."""
    laptop, phone = two
    before = _vault(two, keep_md=10, trip_md=6, trip_png=6)
    for path in laptop.folder.glob("trip/*.png"):
        path.unlink()
    laptop.look(pause_ms)
    shutil.rmtree(laptop.folder / "trip")
    laptop.look(pause_ms)
    exchange(*two)
    assert laptop.cycle.gone == GoneFiles(
        sorted(e for e in before[0] if "trip" in e), 22
    )
    assert (phone.read(), phone.folders(), phone.cycle.gone) == (*before, None)

    wanted = (laptop.read(), laptop.folders()) if are_deleted else before
    phone.is_sure = True
    laptop.cycle.answer(are_deleted=are_deleted)
    exchange(*two)
    assert [(each.read(), each.folders()) for each in two] == [wanted] * 2


def test_the_only_pictures_are_not_all_files(two):
    """The threshold counts the whole folder."""
    _vault(two, keep_md=5, trip_png=2)
    shutil.rmtree(two[0].folder / "trip")
    exchange(*two)
    assert len(two[1].read()) == 5


@pytest.mark.parametrize("is_copied", [False, True])
def test_renaming_equal_pictures_deletes_none(two, is_copied):
    """Also with new inodes, while the worker takes long to hash them."""
    laptop, phone = two
    for number in range(14):
        laptop.write(f"old/{number}/logo.png", "equal")
    exchange(*two)
    keys, laptop.jobs = {*laptop.labels()}, []
    (shutil.copytree if is_copied else os.rename)(
        laptop.folder / "old", laptop.folder / "new"
    )
    shutil.rmtree(laptop.folder / "old", ignore_errors=True)
    exchange(*two)
    assert (phone.read(), phone.folders()) == (laptop.read(), laptop.folders())
    assert ({*phone.labels()}, laptop.cycle.gone) == (keys, None)


def test_files_are_restored_after_their_trash_has_expired(asked):
    """The folder has the last copies."""
    before = asked.read()
    asked.pass_days(40)
    asked.replica.erasures.empty_trash(asked.device.now_ms, asked.device.now_ms)
    _answer(asked, are_deleted=False)
    asked.settle()
    assert (asked.read(), len(asked.labels()), _gone(asked)) == (before, 12, 0)
