"""The routes that show the models for search by meaning, and download them."""

from http import HTTPStatus

import msgspec
from aiohttp import web

from daemon.api.routing import Call, json_response, route
from daemon.meaning.model_downloads import ModelState


class ModelList(msgspec.Struct, frozen=True):
    """The models that have a name."""

    items: list[ModelState]
    next: str | None = None


@route(
    "GET /v1/models",
    "List the models for search by meaning, with the progress of downloads",
    {200: ModelList},
)
async def list_models(call: Call) -> web.Response:
    """List the models, and how much of each is on this machine."""
    return json_response(ModelList(call.service.downloads.states()))


@route(
    "POST /v1/models/{name}/download",
    "Begin to download a model from huggingface.co",
    {202: ModelState},
)
async def download_model(call: Call) -> web.Response:
    """Begin to download a model; search uses it afterwards if the settings name it."""
    begun = call.service.downloads.begin(call.path["name"])
    return json_response(begun, HTTPStatus.ACCEPTED)
