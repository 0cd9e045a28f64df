"""Downloads a published model, when a person asks for it.

Rules of this file:
1. A model is used only when all its files have their digests.
2. What was downloaded before a failure is not downloaded again.
"""

import errno
import re
import shutil
import time
import urllib.request
from collections.abc import Callable, Mapping
from contextlib import suppress
from email.utils import mktime_tz, parsedate_tz
from http import HTTPStatus
from http.client import HTTPException, HTTPResponse
from pathlib import Path
from typing import Final
from urllib.error import HTTPError, URLError

from consensus.embedding import model_folder
from consensus.embedding.model_folder import is_whole, published_folder
from consensus.embedding.published_models import PublishedFile, PublishedModel
from crdt.errors import FractalityError
from fractality_client import platform
from fractality_client.messages import Message, message_of
from fractality_client.platform.tls import client_context

HUB: Final = "https://huggingface.co"
HUB_VARIABLE: Final = "HF_ENDPOINT"
"""The environment variable that selects another model hub, as in other programs."""
_CHUNK_BYTES: Final = 1024 * 1024
_TIMEOUT_SECONDS: Final = 30
_NOT_WRITABLE: Final = {errno.EACCES, errno.EDQUOT, errno.ENOSPC, errno.EROFS}
_BUSY: Final = {HTTPStatus.TOO_MANY_REQUESTS, HTTPStatus.SERVICE_UNAVAILABLE}
_RESET: Final = re.compile(r";\s*t=(\d{1,9})")
_MAX_RETRIES: Final = 4
_MAX_WAIT_SECONDS: Final = 300
"""The maximum total wait over all retries of one file."""

type Wait = Callable[[float], bool | None]
"""Sleeps for the given seconds; returns True if the download was
cancelled meanwhile.
"""


class DownloadError(FractalityError):
    """A model could not be downloaded; existing files are unchanged."""


def download_model(
    model: PublishedModel,
    environment: Mapping[str, str],
    progress: Callable[[int], None],
    place: Path | None = None,
    wait: Wait = time.sleep,
) -> Path:
    """Download a model's missing files, and return its folder.

    `progress` is called with each count of further bytes. `place` overrides the user's
    models folder. A busy hub is retried after the delay that it names. Raises
    `DownloadError`.
    """
    hub = (environment.get(HUB_VARIABLE) or HUB).rstrip("/")
    found = published_folder(model) if place is None else place / model.name
    folder = (place or model_folder.MODELS) / model.name
    try:
        if _is_complete(found, model):
            return found
        if not hub.startswith(("https://", "http://")):
            raise DownloadError(
                Message(
                    "model.hub_invalid",
                    "{variable} must begin with https:// or http://.",
                    variable=HUB_VARIABLE,
                )
            )
        folder.parent.mkdir(parents=True, exist_ok=True)
        with folder.with_name(f"{model.name}.lock").open("wb") as lock:
            # A command and the daemon may both download.
            platform.lock(lock.fileno(), wait=True)
            if not _is_complete(folder, model):
                _complete(folder, model, hub, progress, wait)
    except (OSError, HTTPException, ValueError) as error:
        message = Message(
            "model.download_failed",
            "The model '{name}' could not be downloaded from {hub}: {reason}. Search"
            " by meaning needs it; all else works. {advice}: fractality model"
            " --download {name}",
            name=model.name,
            hub=hub,
            reason=_reason(error),
            advice=_advice(error, folder),
        )
        raise DownloadError(message) from error
    return folder


def _reason(error: Exception) -> str:
    if isinstance(error, URLError) and isinstance(error.reason, OSError):
        error = error.reason
    return getattr(error, "strerror", None) or message_of(error)


def _advice(error: Exception, folder: Path) -> str:
    if isinstance(error, HTTPError):
        return Message(
            "model.download_refused", "The hub refuses it now, so try again later"
        )
    if isinstance(error, OSError) and error.errno in _NOT_WRITABLE:
        return Message(
            "model.download_unwritable",
            "Try again when {folder} is writable and has free space",
            folder=folder.parent,
        )
    return Message("model.download_offline", "Try again when this computer is online")


def _is_complete(folder: Path, model: PublishedModel) -> bool:
    return all(is_whole(folder / name, file) for name, file in model.files.items())


def _complete(
    folder: Path,
    model: PublishedModel,
    hub: str,
    progress: Callable[[int], None],
    wait: Wait,
) -> None:
    unfinished = folder.with_name(f"{folder.name}.unfinished")
    if folder.exists():
        shutil.rmtree(unfinished, ignore_errors=True)
        folder.rename(unfinished)
        _remove_damaged(unfinished, model)
    for name, file in model.files.items():
        url = f"{hub}/{model.repository}/resolve/{model.revision}/{name}"
        _download(url, unfinished / name, file, progress, wait)
    platform.patiently(lambda: unfinished.rename(folder))


def _remove_damaged(folder: Path, model: PublishedModel) -> None:
    for name, file in model.files.items():
        if not is_whole(folder / name, file):
            (folder / name).unlink(missing_ok=True)


def _download(
    url: str,
    path: Path,
    file: PublishedFile,
    progress: Callable[[int], None],
    wait: Wait,
) -> None:
    """Download a file, or the rest of it. Raises `OSError` or `HTTPException`."""
    path.parent.mkdir(parents=True, exist_ok=True)
    size = path.stat().st_size if path.exists() else 0
    progress(size)
    if size < file.size:
        request = urllib.request.Request(  # noqa: S310  # a person named this hub
            url, headers={"Range": f"bytes={size}-"}
        )
        with _open_with_retries(request, wait) as response:
            _refuse_page(response)
            is_rest = response.status == HTTPStatus.PARTIAL_CONTENT
            progress(0 if is_rest else -size)
            with path.open("ab" if is_rest else "wb") as written:
                while written.tell() < file.size and (
                    chunk := response.read(_CHUNK_BYTES)
                ):
                    written.write(chunk)
                    progress(len(chunk))
    if path.stat().st_size < file.size:
        message = Message("model.download_truncated", "the connection ended too early")
        raise OSError(message)
    if not is_whole(path, file):
        path.unlink()
        message = Message(
            "model.download_mismatch",
            "{name} is not the file that was published",
            name=path.name,
        )
        raise OSError(message)


def _open_with_retries(request: urllib.request.Request, wait: Wait) -> HTTPResponse:
    retries, waited = 0, 0.0
    while True:
        try:
            response: HTTPResponse = urllib.request.urlopen(  # noqa: S310  # the hub
                request, timeout=_TIMEOUT_SECONDS, context=client_context()
            )
        except HTTPError as error:
            error.close()
            seconds = _retry_seconds(error)
            if seconds is None:
                raise
            retries, waited = retries + 1, waited + seconds
            if retries > _MAX_RETRIES or waited > _MAX_WAIT_SECONDS or wait(seconds):
                raise
        else:
            return response


def _retry_seconds(error: HTTPError) -> float | None:
    """Return the delay in a busy hub's `Retry-After` or `RateLimit`, if it has one."""
    if error.code not in _BUSY:
        return None
    given = error.headers.get("Retry-After", "").strip()
    if given.isdecimal():
        return max(float(given), 1)
    if (then := _http_time(given)) is None:
        resets = _RESET.findall(error.headers.get("RateLimit", ""))
        return max(1, *map(int, resets)) if resets else None
    # This computer's clock may differ from the hub's.
    now = _http_time(error.headers.get("Date", "")) or time.time()
    return max(then - now, 1)


def _http_time(date: str) -> int | None:
    with suppress(ValueError, OverflowError):
        if parts := parsedate_tz(date):
            return mktime_tz(parts)
    return None


def _refuse_page(response: HTTPResponse) -> None:
    """Refuse a captive portal's login page, which would overwrite a
    partial download.
    """
    if response.headers.get_content_type() == "text/html":
        message = Message(
            "model.download_web_page", "a web page came instead of the file"
        )
        raise OSError(message)
