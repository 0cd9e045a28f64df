"""What is served in place of files that are not there."""

from pathlib import Path

from aiohttp import web
from aiohttp.test_utils import TestClient, TestServer

from daemon.api.page import add_page


async def test_without_files_it_says_how_to_build_them(tmp_path: Path) -> None:
    """A person who opens the address learns what to do, and that all else works."""
    application = web.Application()
    add_page(application.router, tmp_path)

    async with TestClient(TestServer(application)) as client:
        answer = await client.get("/")
        text = await answer.text()

    assert answer.status == 503
    assert "To get it, run: make -C" in text
    assert "Everything else works" in text


async def test_a_name_that_no_file_can_have_is_not_found(tmp_path: Path) -> None:
    """Whoever asks for it causes no error, and so no line in the log."""
    (tmp_path / "files").mkdir()
    application = web.Application()
    add_page(application.router, tmp_path)

    async with TestClient(TestServer(application)) as client:
        for name in ("x" * 300, "ä" * 150):
            assert (await client.get(f"/files/{name}.js")).status == 404
