"""A space that fails while it runs closes alone, after its requests have ended."""

import asyncio
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path

import pytest

from crdt.errors import DamagedError, DiskFullError, StoreError
from daemon.spaces.spaces import SharedSpaces
from transport.lifetime import run_with

BROKEN, WHOLE = "a" * 26, "b" * 26


async def test_a_fault_in_one_part_closes_only_its_space(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    """The log has no text of the error, and an unfinished folder is deleted."""
    fails, happened = asyncio.Event(), []

    async def part(name: str) -> None:
        await (fails if name == BROKEN else asyncio.Event()).wait()
        raise ValueError(name.upper())

    @asynccontextmanager
    async def opening(folder: Path):
        async with AsyncExitStack() as parts:
            parts.callback(happened.append, f"closed {folder.name}")
            await run_with(parts, part(folder.name))
            yield folder.name

    async def request(space) -> None:
        with space.using():
            try:
                fails.set()
                await asyncio.Event().wait()
            finally:
                happened.append("request ended")

    for name in (BROKEN, WHOLE, "unfinished-1"):
        (tmp_path / "spaces" / name).mkdir(parents=True)
    async with asyncio.timeout(60), SharedSpaces(tmp_path, b"", opening) as spaces:
        broken = await spaces.get(BROKEN)
        with pytest.raises(StoreError, match="is closed"):
            await asyncio.create_task(request(broken))
        while not caplog.text:  # noqa: ASYNC110
            await asyncio.sleep(0)

        assert happened == ["request ended", f"closed {BROKEN}"]
        assert spaces.opened == [WHOLE]
        with pytest.raises(StoreError, match="internal error"), broken.using():
            pass
    assert BROKEN.upper() not in caplog.text
    assert {x.name for x in (tmp_path / "spaces").iterdir()} == {BROKEN, WHOLE}


async def test_a_space_opens_once_its_disk_has_room(tmp_path, monkeypatch) -> None:
    """A damaged one is not tried again."""
    monkeypatch.setattr("daemon.spaces.spaces._FIRST_RETRY_SECONDS", 0)
    errors = {BROKEN: [DamagedError("")], WHOLE: [StoreError(""), DiskFullError("")]}

    @asynccontextmanager
    async def opening(folder: Path):
        if errors[folder.name]:
            raise errors[folder.name].pop()
        yield folder.name

    for name in errors:
        (tmp_path / "spaces" / name).mkdir(parents=True)
    async with asyncio.timeout(60), SharedSpaces(tmp_path, b"", opening) as spaces:
        while not spaces.opened:  # noqa: ASYNC110
            await asyncio.sleep(0)

        assert spaces.opened == [WHOLE]


async def test_notes_folders_wait_only_for_spaces_that_open_or_close(tmp_path):
    """Neither a damaged space nor one that could not be deleted holds them up."""
    may_open = asyncio.Event()

    @asynccontextmanager
    async def opening(folder: Path):
        await may_open.wait()
        if folder.name == BROKEN:
            raise DamagedError("")
        yield folder.name

    for name in (BROKEN, WHOLE):
        (tmp_path / "spaces" / name).mkdir(parents=True)
    spaces = SharedSpaces(tmp_path, b"", opening)
    states = [spaces.are_settled()]
    async with asyncio.timeout(60), spaces:
        states.append(spaces.are_settled())
        may_open.set()
        await spaces.all()
        states.append(spaces.are_settled())
        (tmp_path / "spaces" / WHOLE).rmdir()
        with pytest.raises(FileNotFoundError):
            await spaces.delete(await spaces.get(WHOLE))
        states.append(spaces.are_settled())

    assert [*states, spaces.are_settled()] == [False, False, True, True, False]
