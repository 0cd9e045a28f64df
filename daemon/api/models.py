"""The routes that show the models for search by meaning, and download them."""

import asyncio
from http import HTTPStatus

import msgspec
from aiohttp import web

from consensus.embedding.published_models import ENGLISH, MULTILINGUAL
from daemon.api.routing import Call, json_response, route
from daemon.api.shapes import Request
from daemon.core.home.config import write_model
from daemon.embeddings.model_downloads import ModelState


class ModelList(msgspec.Struct, frozen=True):
    """The built-in choice of embedding models, with their download states."""

    items: list[ModelState]
    next: str | None = None


class DownloadQuery(Request, frozen=True):
    """The options for downloading an embedding model."""

    use: bool = False
    """Whether to select the model in the settings, too."""
    space: str | None = None


@route(
    "GET /v1/models",
    "List the models for search by meaning, with the progress of downloads",
    {200: ModelList},
)
async def list_models(call: Call) -> web.Response:
    """List the models, and how much of each is on this machine."""
    models = call.service.downloads.states()
    suggested = await _suggested(call, next((e for e in models if e.is_wanted), None))
    items = [
        msgspec.structs.replace(e, is_suggested=e.name == suggested) for e in models
    ]
    return json_response(ModelList(items))


async def _suggested(call: Call, wanted: ModelState | None) -> str | None:
    """Return the model for the notes' language; None if `wanted`, the configured model,
    is that one or an installed multilingual one.
    """
    if wanted is None or (
        wanted.name == MULTILINGUAL.name and wanted.state != "absent"
    ):
        return None
    is_english = await call.service.read(lambda reader: reader.is_english())
    fitting = ENGLISH if is_english else MULTILINGUAL
    return None if is_english is None or fitting.name == wanted.name else fitting.name


@route(
    "POST /v1/models/{name}/download",
    "Begin to download a model from huggingface.co",
    {202: ModelState},
)
async def download_model(call: Call, query: DownloadQuery) -> web.Response:
    """Begin to download a model; search uses it afterwards if the settings name it."""
    service = call.service.personal or call.service
    name = service.downloads.state(call.path["name"]).name
    if query.use:
        await asyncio.to_thread(write_model, service.home, name)
    begun = service.downloads.begin(name)
    return json_response(begun, HTTPStatus.ACCEPTED)
