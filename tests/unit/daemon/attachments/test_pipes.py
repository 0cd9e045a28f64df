"""Pipes: pieces over TCP, for the device that announced it and nobody else."""

import asyncio
import os
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import pytest

from crdt.errors import ForgedError, MalformedError
from daemon.attachments.pipes import GivingPipe, open_pipe
from tests.support.waiting import until
from transport.addresses import Address
from transport.dialing.endpoint import Endpoint, Stream
from transport.file_sync.frames import MAX_FRAME_BYTES
from transport.file_sync.pipe import PipeSeal, record_size
from transport.link import LinkClosedError

KEY = bytes(range(32))
NAME = b"name of the pipe"


@asynccontextmanager
async def giving() -> AsyncIterator[tuple[GivingPipe, list[Address]]]:
    """Yield a pipe that waits at an endpoint, and addresses; the second is right."""
    pipe = GivingPipe(KEY)

    def pipe_of(name: bytes) -> Stream | None:
        return pipe.use if name == NAME else None

    async with asyncio.timeout(20), Endpoint(0, {}, streams={"files": pipe_of}) as end:
        yield pipe, [Address("127.0.0.1", 1), Address("127.0.0.1", end.port)]


async def test_frames_arrive_in_order_and_end_with_the_pipe() -> None:
    """What is sent arrives; an address where nobody listens is passed over."""
    frames = [os.urandom(size) for size in (1, 70_000, MAX_FRAME_BYTES)]
    async with giving() as (pipe, places), asyncio.TaskGroup() as tasks:
        assert await open_pipe(places, b"another name", KEY) is None

        taken: list[bytes] = []
        coming = await open_pipe(places, NAME, KEY)
        assert coming is not None

        async def give() -> None:
            for each in frames:
                await pipe.send(each)

        tasks.create_task(give())
        async for frame in coming:
            taken.append(frame)
            if len(taken) == len(frames):
                pipe.close()
        assert taken == frames
        with pytest.raises(LinkClosedError):
            await pipe.send(b"x")


async def test_nothing_is_given_to_who_has_gone() -> None:
    """A piece that went into a closed connection would be missed for a minute."""
    async with giving() as (pipe, places):
        coming = await open_pipe(places, NAME, KEY)
        assert coming is not None
        await pipe.send(b"a piece")
        assert await anext(coming) == b"a piece"
        assert pipe.is_quick

        await coming.aclose()
        await until(lambda: not pipe.is_quick)

        with pytest.raises(LinkClosedError):
            await pipe.send(b"another piece")
        assert not pipe.is_waiting


def test_a_record_opens_only_in_its_place() -> None:
    """Nobody can change, repeat, drop or swap records."""
    sender, receiver = PipeSeal(KEY), PipeSeal(KEY)
    first, second = (sender.seal(each)[4:] for each in (b"first", b"second"))

    with pytest.raises(ForgedError):
        receiver.open(second)
    assert receiver.open(second) == b"second"
    with pytest.raises(ForgedError):
        receiver.open(first)


@pytest.mark.parametrize("size", [0, 16, MAX_FRAME_BYTES + 17, 2**32 - 1])
def test_an_impossible_size_is_refused(size: int) -> None:
    """Nobody makes a device wait for gigabytes."""
    with pytest.raises(MalformedError):
        record_size(size.to_bytes(4))
