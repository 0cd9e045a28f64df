"""The routes that show the models for search by meaning, and download them."""

import asyncio
from functools import partial
from http import HTTPStatus
from typing import Annotated

import msgspec
from aiohttp import web

from consensus.embedding.published_models import ENGLISH, GRANITE, PublishedModel
from daemon.api.routing import Call, json_response, route
from daemon.api.shapes import Request
from daemon.core.home.config import write_model
from daemon.embeddings.model_downloads import ModelState


class ModelList(msgspec.Struct, frozen=True):
    """The built-in choice of embedding models, with their download states."""

    items: list[ModelState]
    next: str | None = None
    fitting: str = ENGLISH.name
    """The model for the language of the person's notes, browser or system."""


class ModelsQuery(Request, frozen=True):
    """The options for listing embedding models."""

    language: Annotated[str, msgspec.Meta(max_length=64)] = ""
    """The browser's language, such as `de-AT`. It counts while there are few notes."""
    space: str | None = None


class DownloadQuery(Request, frozen=True):
    """The options for downloading an embedding model."""

    use: bool = False
    """Whether to select the model in the settings, too. If the selected one is
    installed, it stays selected until the download has succeeded.
    """
    space: str | None = None


@route(
    "GET /v1/models",
    "List the models for search by meaning, with the progress of downloads",
    {200: ModelList},
)
async def list_models(call: Call, query: ModelsQuery) -> web.Response:
    """List the models, and how much of each is on this machine."""
    models, wanted = call.service.downloads.states(), _wanted(call)
    is_english = await _are_notes_english(call)
    fitting = _fitting(wanted, query.language, is_english=is_english).name
    # A working model gives way only for notes that it reads badly.
    is_suggested = (
        wanted is not None
        and wanted.name != fitting
        and (is_english is False or wanted.state == "absent")
    )
    items = [
        msgspec.structs.replace(e, is_suggested=is_suggested and e.name == fitting)
        for e in models
    ]
    return json_response(ModelList(items, fitting=fitting))


async def fitting_model(call: Call) -> PublishedModel:
    """Return the model for the language of the person's notes, or else system."""
    return _fitting(_wanted(call), "", is_english=await _are_notes_english(call))


def _fitting(
    wanted: ModelState | None, language: str, *, is_english: bool | None
) -> PublishedModel:
    if is_english is None:
        # A new home has chosen its model by the system's language.
        is_english = (wanted is None or wanted.name == ENGLISH.name) and (
            language.lower().partition("-")[0] in {"", "en"}
        )
    return ENGLISH if is_english else GRANITE


def _wanted(call: Call) -> ModelState | None:
    return next((e for e in call.service.downloads.states() if e.is_wanted), None)


async def _are_notes_english(call: Call) -> bool | None:
    return await call.service.read(lambda reader: reader.is_english())


@route(
    "POST /v1/models/{name}/download",
    "Begin to download a model from huggingface.co",
    {202: ModelState},
)
async def download_model(call: Call, query: DownloadQuery) -> web.Response:
    """Begin to download a model; search uses it afterwards if the settings name it."""
    service = call.service.personal or call.service
    name = service.downloads.state(call.path["name"]).name
    select = partial(write_model, service.home, name) if query.use else None
    wanted = _wanted(call)
    if select is not None and (wanted is None or wanted.state != "installed"):
        await asyncio.to_thread(select)
        await service.use_present_model()  # else the status names the former model
    begun = service.downloads.begin(name, select)
    return json_response(begun, HTTPStatus.ACCEPTED)
