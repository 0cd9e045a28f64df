"""A model comes complete and unchanged, or not at all."""

import asyncio
import hashlib
import socket
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Final

import pytest

from consensus.embedding import model_folder
from consensus.embedding.model_download import DownloadError, download_model
from consensus.embedding.published_models import (
    PUBLISHED,
    TOKENIZER,
    WEIGHTS,
    PublishedFile,
    PublishedModel,
)
from daemon.embeddings.model_downloads import ModelDownloads
from tests.support.daemons.daemons import wait_until

CONFIG: Final = "config.json"
CONTENT: Final = {
    WEIGHTS: bytes(range(250)) * 40,
    TOKENIZER: b"a tokenizer",
    CONFIG: b"a form",
}
MODEL: Final = PublishedModel(
    "small",
    "no language",
    "someone/small",
    "c0ffee",
    {
        name: PublishedFile(len(content), hashlib.sha256(content).hexdigest())
        for name, content in CONTENT.items()
    },
)


class Hub(ThreadingHTTPServer):
    """Serves the files, and notes what was asked."""

    content = CONTENT
    ends_after: int | None = None
    """So many bytes of a file are sent before the connection breaks."""
    page_status: int | None = None
    """If set, a web page with this status is the answer to everything."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), HubHandler)
        self.asked: list[tuple[str, str | None]] = []
        self.refusals: list[tuple[int, str]] = []
        """The status and `Retry-After` of the next answers."""

    @property
    def environment(self) -> dict[str, str]:
        return {"HF_ENDPOINT": f"http://127.0.0.1:{self.server_port}"}


class HubHandler(BaseHTTPRequestHandler):
    """Answers a request for a file, or for the rest of one."""

    server: Hub

    def do_GET(self) -> None:
        asked_range = self.headers["Range"]
        self.server.asked.append((self.requestline.split()[1], asked_range))
        if self.server.refusals:
            status, retry_after = self.server.refusals.pop(0)
            self.send_response_only(status)
            self.send_header("Date", "Sun, 06 Nov 1994 08:49:00 GMT")
            self.send_header(
                "RateLimit" if ";t=" in retry_after else "Retry-After", retry_after
            )
            self.end_headers()
            return
        if self.server.page_status is not None:
            self.send_response(self.server.page_status)
            self.send_header("Content-Type", "text/html")
            self.end_headers()
            self.wfile.write(b"<p>Please sign in.")
            return
        content = self.server.content[self.path.rpartition("/")[2]]
        rest = content[int(asked_range.removeprefix("bytes=").removesuffix("-")) :]
        self.send_response(206)
        self.send_header("Content-Length", str(len(rest)))
        self.end_headers()
        self.wfile.write(rest[: self.server.ends_after])

    def log_message(self, format: str, *args: object) -> None:
        pass


@pytest.fixture
def hub(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Hub]:
    monkeypatch.setattr(model_folder, "MODELS", tmp_path)
    monkeypatch.setattr(model_folder, "BESIDE_PROGRAM", tmp_path / "beside")
    with Hub() as server:
        thread = threading.Thread(target=server.serve_forever)
        thread.start()
        yield server
        server.shutdown()
        thread.join()


def test_a_model_is_downloaded_once(hub: Hub, tmp_path: Path) -> None:
    """All files come from one revision; then nobody is asked any more."""
    told: list[int] = []

    for _ in range(2):
        assert download_model(MODEL, hub.environment, told.append) == tmp_path / "small"

    assert model_folder.folder_tag(tmp_path / "small") == MODEL.tag
    assert sum(told) == MODEL.size
    assert [path for path, _ in hub.asked] == [
        f"/someone/small/resolve/c0ffee/{name}" for name in CONTENT
    ]


def test_a_broken_download_goes_on(hub: Hub, tmp_path: Path) -> None:
    """What had come is kept, but no unfinished model is used."""
    hub.ends_after = 1_000
    with pytest.raises(DownloadError, match="fractality model --download small"):
        download_model(MODEL, hub.environment, lambda _: None)
    assert not (tmp_path / "small").exists()

    hub.ends_after = None
    download_model(MODEL, hub.environment, lambda _: None)

    assert (f"/someone/small/resolve/c0ffee/{WEIGHTS}", "bytes=1000-") in hub.asked
    assert model_folder.folder_tag(tmp_path / "small") == MODEL.tag


def test_a_hub_out_of_reach_is_explained_in_words(hub):
    """The message has the system's reason, without Python's wrapping of it."""
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        address = f"http://127.0.0.1:{closed.getsockname()[1]}"
        with pytest.raises(DownloadError, match="computer is online") as raised:
            download_model(MODEL, {"HF_ENDPOINT": address}, lambda _: None)

    assert not {*"<["} & {*str(raised.value)}


def test_other_content_is_refused(hub: Hub, tmp_path: Path) -> None:
    """A hub cannot give a device other weights than all others have."""
    hub.content = {**CONTENT, WEIGHTS: bytes(10_000)}

    with pytest.raises(DownloadError, match="not the file that was published"):
        download_model(MODEL, hub.environment, lambda _: None)

    assert not (tmp_path / "small").exists()


@pytest.mark.parametrize("name", [WEIGHTS, CONFIG])
def test_a_damaged_model_is_replaced(name: str, hub: Hub, tmp_path: Path) -> None:
    """Only the damaged file is downloaded again."""
    download_model(MODEL, hub.environment, lambda _: None)
    (tmp_path / "small" / name).write_bytes(b"cut")
    hub.asked.clear()

    download_model(MODEL, hub.environment, lambda _: None)

    assert (tmp_path / "small" / name).read_bytes() == CONTENT[name]
    assert {path.rpartition("/")[2] for path, _ in hub.asked} == {name}


def test_a_model_beside_the_program_is_found(hub, tmp_path):
    """Nothing is downloaded for it; if it is damaged, the person gets their own."""
    beside = download_model(MODEL, hub.environment, lambda _: None, tmp_path / "beside")
    hub.asked.clear()

    assert download_model(MODEL, hub.environment, lambda _: None) == beside
    assert (model_folder.published_folder(MODEL), hub.asked) == (beside, [])

    (beside / WEIGHTS).write_bytes(b"cut")
    download_model(MODEL, hub.environment, lambda _: None)

    assert model_folder.published_folder(MODEL) == tmp_path / "small"


@pytest.mark.parametrize(
    ("status", "said"), [(200, "a web page came"), (429, "try again later")]
)
def test_a_page_instead_of_the_file_spoils_nothing(hub, status, said):
    """The next try goes on where the file ended, and its progress begins there."""
    hub.ends_after = 1_000
    with pytest.raises(DownloadError):
        download_model(MODEL, hub.environment, lambda _: None)
    hub.page_status = status
    with pytest.raises(DownloadError, match=said):
        download_model(MODEL, hub.environment, lambda _: None)
    hub.page_status = hub.ends_after = None
    hub.asked.clear()
    told = []

    download_model(MODEL, hub.environment, told.append)

    assert hub.asked[0][1] == "bytes=1000-"
    assert (told[0], sum(told)) == (1_000, MODEL.size)


@pytest.mark.parametrize(
    ("refusals", "seconds"),
    [
        ([(429, "7"), (503, "0")], [7, 1]),
        ([(503, "Sun, 06 Nov 1994 08:49:37 GMT")], [37]),
        ([(429, "Sunday, 06-Nov-94 08:50:00 GMT")], [60]),
        ([(429, '"resolvers";r=0;t=12')], [12]),
        ([(429, "Sun Nov  6 08:49:05 1994")], [5]),
        ([(429, "Sat, 05 Nov 1994 08:49:37 GMT")], [1]),
    ],
)
def test_a_busy_hub_is_asked_again(hub, refusals, seconds):
    """After the time that it names, by its own clock; no byte counts twice."""
    hub.ends_after = 1_000
    with pytest.raises(DownloadError):
        download_model(MODEL, hub.environment, lambda _: None)
    hub.ends_after, hub.refusals, told, waits = None, [*refusals], [], []

    folder = download_model(MODEL, hub.environment, told.append, wait=waits.append)

    assert (waits, sum(told)) == (seconds, MODEL.size)
    assert model_folder.folder_tag(folder) == MODEL.tag


@pytest.mark.parametrize(
    ("refusal", "seconds"),
    [
        ((429, "2"), [2] * 4),
        ((429, "200"), [200]),
        ((429, "9" * 5000), []),
        ((429, "-1"), []),
        ((503, "Sun, 06 Nov 99999 08:49:37 GMT"), []),
        ((403, "2"), []),
    ],
)
def test_retries_are_bounded(hub, refusal, seconds):
    """In number and in time; other errors and unreadable delays get none."""
    hub.refusals, waits = [refusal] * 9, []

    with pytest.raises(DownloadError, match="try again later"):
        download_model(MODEL, hub.environment, lambda _: None, wait=waits.append)

    assert (waits, len(hub.asked)) == (seconds, len(seconds) + 1)


def test_the_end_of_the_daemon_cancels_a_retry(hub, monkeypatch):
    """The download's thread ends without asking the hub again."""
    monkeypatch.setitem(PUBLISHED, MODEL.name, MODEL)
    hub.refusals = [(429, "250")]

    async def begin_and_close():
        downloads = ModelDownloads(hub.environment, lambda: None, asyncio.Event().wait)
        downloads.begin(MODEL.name)
        await asyncio.to_thread(wait_until, lambda: hub.asked)
        await downloads.close()

    before = set(threading.enumerate())
    asyncio.run(begin_and_close())

    wait_until(lambda: set(threading.enumerate()) <= before)
    assert len(hub.asked) == 1


def test_the_address_of_another_hub_is_checked(hub):
    """It needs a scheme, and may end in a slash."""
    address = hub.environment["HF_ENDPOINT"]
    with pytest.raises(DownloadError, match="HF_ENDPOINT must begin with"):
        download_model(MODEL, {"HF_ENDPOINT": address[7:]}, lambda _: None)

    download_model(MODEL, {"HF_ENDPOINT": f"{address}/"}, lambda _: None)

    assert hub.asked[0][0].startswith("/someone/")
