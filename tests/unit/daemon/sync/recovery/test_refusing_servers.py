"""A web server before a relay may refuse; the 24 words are not to blame for that."""

import asyncio
from pathlib import Path

import pytest

from crdt.keys.crypto import person_keys
from daemon.sync.recovery import places
from daemon.sync.recovery.source import NothingFoundError


@pytest.mark.parametrize("status", [429, 502, 503, 504])
async def test_the_status_is_named(tmp_path: Path, monkeypatch, status: int) -> None:
    """Also if the place could be a device, which is asked first."""

    async def refuse(
        reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        await reader.readuntil(b"\r\n\r\n")
        writer.write(f"HTTP/1.1 {status} No\r\nContent-Length: 0\r\n\r\n".encode())
        writer.close()

    async def no_device(*_: object) -> None:
        raise NothingFoundError("silent")

    monkeypatch.setattr(places, "ask_device", no_device)
    async with await asyncio.start_server(refuse, "127.0.0.1") as server:
        place = f"127.0.0.1:{server.sockets[0].getsockname()[1]}"
        with pytest.raises(NothingFoundError, match=rf"\(.*{status}.*not checked"):
            await places.source_at(place, tmp_path)(person_keys(bytes(32)), None)
