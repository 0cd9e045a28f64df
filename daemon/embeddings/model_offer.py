"""Offers the model for search by meaning in the terminal of the daemon.

Rules of this file:

1. The daemon serves meanwhile; nobody has to answer.
2. Only a "y" that is typed after the question begins the download.
"""

import asyncio
import logging
import sys
from contextlib import suppress
from typing import Final

from daemon.core.terminal import lines_heard
from daemon.embeddings.meaning import not_installed
from daemon.embeddings.model_downloads import ModelDownloads, ModelState
from fractality_client import platform

logger = logging.getLogger(__name__)

_REDRAW_SECONDS: Final = 0.2
_OFFER: Final = """\
Search by meaning is off: it needs the model '{name}' ({size} MB, from huggingface.co).
To download it now, type y and Enter. Later: fractality model --download {name}
"""


async def offer_model(downloads: ModelDownloads) -> None:
    """If the embedding model is missing, offer to download it."""
    model = next((each for each in downloads.states() if each.is_wanted), None)
    if model is None or model.state != "absent":
        return
    if not _has_terminal():
        logger.warning("%s", not_installed(model.name))
        return
    yes = asyncio.Event()

    def heard(line: bytes) -> None:
        if line.strip().lower() in {b"y", b"yes"}:
            yes.set()

    while model.state == "absent":
        platform.drop_typed()
        yes.clear()
        _write(_OFFER.format(name=model.name, size=_megabytes(model.size)))
        with lines_heard(heard):
            await yes.wait()
        model = await _shown(downloads, downloads.begin(model.name))
        _write(f"{model.cause or 'Search by meaning is on.'}\n")
        if not _has_terminal():
            return


async def _shown(downloads: ModelDownloads, model: ModelState) -> ModelState:
    """Show the progress of a download on one line; return the state at its end."""
    while model.state == "downloading":
        done, size = _megabytes(model.downloaded), _megabytes(model.size)
        _write(f"\rDownloading the model: {done} of {size} MB")
        await asyncio.sleep(_REDRAW_SECONDS)
        model = downloads.state(model.name)
    _write("\r\x1b[K")
    return model


def _has_terminal() -> bool:
    """Whether a person can answer: the process is not in the background."""
    return sys.stdout.isatty() and platform.is_foreground()


def _megabytes(count: int) -> int:
    return round(count / 1e6)


def _write(text: str) -> None:
    with suppress(OSError):  # the terminal may be gone; the daemon goes on
        sys.stdout.write(text)
        sys.stdout.flush()
