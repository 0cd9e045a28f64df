"""The store of a former device: it is read whole, and deleted when nobody needs it."""

import asyncio
import os
import threading
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from functools import partial
from pathlib import Path

import pytest

from crdt.ids import DeviceId, parse_id
from crdt.replica.carrying_over import FormerDevice
from crdt.replica.replica import Replica
from daemon.core.clocks import Clocks
from daemon.core.home.home_exchange import former_stores
from daemon.core.home.old_stores import KEPT_MS, delete_old_stores
from daemon.core.home.setup import open_key
from daemon.core.writer.owner import Owner
from daemon.sync.pairing.carrying_over import CarryingOver
from tests.support.links.inviting import inviting
from tests.support.replicas.homes import NOW_MS, open_home


class Clock:
    """The time of a test, in seconds after now."""

    later = 0

    def __call__(self) -> int:
        """Return it in milliseconds."""
        return int((time.time() + self.later) * 1000)


@asynccontextmanager
async def joined_anew(folder: Path, clock: Clock) -> AsyncIterator[CarryingOver]:
    """Yield what carries over the store of a device that has joined anew."""
    home = folder / "phone"
    async with inviting(folder / "laptop") as inviter:
        for is_again in (False, True):
            code = (await inviter.pairing.open()).code
            await inviter.join(home, code, is_again=is_again)
    key = open_key(home, None, environment={})
    with open_home(home) as (replica, _):
        async with Owner(lambda: replica, lambda: NOW_MS, lambda: 0, print) as owner:
            clocks = Clocks(clock, lambda: 0, lambda: 0, os.urandom, lambda: 1)
            yield CarryingOver(home, key, owner, lambda: True, clocks, resume=None)


async def look_after(carrying: CarryingOver) -> None:
    await carrying.look_after_all()
    delete = partial(delete_old_stores, carrying.home, now_ms=carrying.clocks.wall_ms())
    await carrying.owner.run(lambda replica: replica.read_store(delete))


async def test_a_step_ends_before_the_former_store_is_closed(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Else a daemon that stops meanwhile could hang, or log an error."""
    begun, free = threading.Event(), threading.Event()
    read: list[int] = []

    def carry_over(replica: Replica, former: FormerDevice, *_: object) -> bool:
        begun.set()
        free.wait()
        read.append(len(former.documents))
        return True

    monkeypatch.setattr(Replica, "carry_over", carry_over)
    async with joined_anew(tmp_path, Clock()) as carrying:
        task = asyncio.create_task(carrying.run())
        await asyncio.to_thread(begun.wait)
        task.cancel()
        await asyncio.sleep(0)
        free.set()
        with suppress(asyncio.CancelledError):
            await task

    assert read == [0]
    assert task.cancelled()


async def test_a_former_store_goes_a_month_after_all_of_it_is_here(
    tmp_path: Path,
) -> None:
    """Not sooner if it was written long ago, and never while it cannot be read."""
    clock = Clock()
    async with joined_anew(tmp_path, clock) as carrying:
        (folder,) = former_stores(carrying.home)
        device = DeviceId(parse_id(folder.name))
        os.utime(folder / "store.db", (0, 0))
        check = (folder / "store.check").read_bytes()
        (folder / "store.check").write_bytes(bytes(len(check)))
        clock.later = 2 * KEPT_MS // 1000
        await look_after(carrying)
        assert former_stores(carrying.home) == [folder]

        (folder / "store.check").write_bytes(check)
        clock.later = 0
        await look_after(carrying)
        assert await carrying.owner.run(lambda replica: replica.has_carried(device))
        assert former_stores(carrying.home) == [folder]

        clock.later = KEPT_MS // 1000 + 60
        await look_after(carrying)
        assert not folder.exists()
