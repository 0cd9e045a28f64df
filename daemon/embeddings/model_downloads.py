"""Downloads models for search by meaning while the daemon runs, when a person asks.

Rule: nothing here asks the hub by itself.
"""

import asyncio
import threading
from collections.abc import Awaitable, Callable, Mapping
from concurrent.futures import Future
from typing import Literal

from consensus.embedding.model_folder import find_model
from consensus.embedding.published_models import PUBLISHED, PublishedModel
from crdt.errors import FractalityError, NotFoundError
from fractality_client.messages import Message, message_of
from fractality_client.shapes import WithMessages


class ModelState(WithMessages, frozen=True):
    """A model for search by meaning, and how much of it is on this machine."""

    name: str
    languages: str
    size: int
    """In bytes."""
    state: Literal["absent", "downloading", "installed"]
    downloaded: int
    """How many bytes are there, while it is being downloaded."""
    is_wanted: bool
    """Whether the settings say that search uses it."""
    cause: str | None
    """Why the last download failed."""
    is_suggested: bool = False
    """Whether it suits the notes' language better than the configured model. Set only
    in the list of all models.
    """


class ModelDownloads:
    """Starts model downloads, and tracks their progress."""

    def __init__(
        self,
        environment: Mapping[str, str],
        wanted: Callable[[], str | None],
        use: Callable[[], Awaitable[object]],
    ) -> None:
        """`wanted` returns the model of the settings; `use` lets search use it."""
        self._environment = environment
        self._wanted = wanted
        self._use = use
        self._running: dict[str, asyncio.Task[None]] = {}
        self._downloaded: dict[str, int] = {}
        self._causes: dict[str, str] = {}
        self._then: dict[str, Callable[[], None]] = {}
        self._closed = threading.Event()

    def states(self) -> list[ModelState]:
        return [self.state(name) for name in PUBLISHED]

    def state(self, name: str) -> ModelState:
        """Return the state of a model, or raise `NotFoundError`."""
        if (model := PUBLISHED.get(name)) is None:
            raise NotFoundError(
                Message(
                    "model.not_found",
                    "There are only the models {names}.",
                    names=", ".join(PUBLISHED),
                )
            )
        is_there = find_model(name) is not None
        is_running = name in self._running
        return ModelState(
            name,
            model.languages,
            model.size,
            "downloading" if is_running else "installed" if is_there else "absent",
            min(self._downloaded.get(name, 0), model.size) if is_running else 0,
            self._wanted() == name,
            self._causes.get(name),
        )

    def begin(self, name: str, then: Callable[[], None] | None = None) -> ModelState:
        """Begin a download unless it runs; return the state. Raises `NotFoundError`.

        `then` runs in a thread, once the model is installed.
        """
        if then is not None:
            self._then[name] = then
        if self.state(name).state != "downloading":
            self._causes.pop(name, None)
            self._downloaded[name] = 0
            self._running[name] = asyncio.create_task(self._run(PUBLISHED[name]))
        return self.state(name)

    async def close(self) -> None:
        """Stop waiting for downloads. A later download resumes the partial files."""
        self._closed.set()
        tasks = list(self._running.values())
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)

    async def _run(self, model: PublishedModel) -> None:
        done: Future[None] = Future()
        done.set_running_or_notify_cancel()
        # Not a thread of the loop: the daemon's end would wait for a silent hub.
        threading.Thread(target=self._download, args=(model, done), daemon=True).start()
        try:
            await asyncio.wrap_future(done)
            if model.name in self._then:
                await asyncio.to_thread(self._then[model.name])
            await self._use()
        except FractalityError as error:
            self._causes[model.name] = message_of(error)
        finally:
            self._then.pop(model.name, None)
            del self._running[model.name]

    def _download(self, model: PublishedModel, done: Future[None]) -> None:
        from consensus.embedding.model_download import download_model

        def count(more: int) -> None:
            self._downloaded[model.name] += more

        try:
            download_model(model, self._environment, count, wait=self._closed.wait)
        except Exception as error:  # noqa: BLE001  # raised again in `_run`
            done.set_exception(error)
        else:
            done.set_result(None)
