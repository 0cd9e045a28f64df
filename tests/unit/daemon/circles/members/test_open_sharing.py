"""A device brings an open circle to its relay."""

from pathlib import Path

import pytest

from crdt.roster.circle_roster import ReadingRelay
from daemon.circles.members import open_sharing
from daemon.circles.members.open_sharing import OpenSharing, SharingDeps
from daemon.circles.members.visit_pace import VisitPace
from tests.support.circles.clocks import clocks_of
from tests.support.circles.people import Circle
from tests.support.circles.records import DirectStore, Keeper
from tests.support.waiting import until


async def test_whatever_fails_is_told(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A founder can name an address that is none. The device goes on, and says so."""
    reader = ReadingRelay("no address", bytes(32))
    monkeypatch.setattr(open_sharing, "PACE", VisitPace(gather=0))
    ada = Keeper(tmp_path / "ada", Circle.of("ada"), "ada")
    async with ada.running() as records:
        store = DirectStore(ada.database.writer)
        deps = SharingDeps(store, clocks_of(lambda: 0), lambda: False)
        sharing = OpenSharing(records, reader, deps)
        async with sharing:
            await until(lambda: sharing.cause is not None)

            assert not sharing.has_everything


async def test_the_timer_outlasts_a_pause(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Not every end of a pause causes a visit."""
    monkeypatch.setattr(open_sharing, "PACE", VisitPace(gather=0, rests=(0.01, 0.01)))
    pauses = [False, True, True]
    ada = Keeper(tmp_path / "ada", Circle.of("ada"), "ada")
    async with ada.running() as records:
        store = DirectStore(ada.database.writer)
        deps = SharingDeps(store, clocks_of(lambda: 0), pauses.pop)
        async with OpenSharing(records, ReadingRelay("no address", bytes(32)), deps):
            await until(lambda: not pauses)
