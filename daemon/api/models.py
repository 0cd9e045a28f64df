"""The routes that show the models for search by meaning, and download them."""

from http import HTTPMethod, HTTPStatus
from typing import Final

import msgspec
from aiohttp import web

from daemon.api.routing import Call, Route, json_response
from daemon.api.shapes import NoQuery
from daemon.meaning.model_downloads import ModelState


class ModelList(msgspec.Struct, frozen=True):
    """The models that have a name."""

    items: list[ModelState]
    next: str | None = None


async def list_models(call: Call) -> web.Response:
    """List the models, and how much of each is on this machine."""
    return json_response(ModelList(call.service.downloads.states()))


async def download_model(call: Call) -> web.Response:
    """Begin to download a model; search uses it afterwards if the settings name it."""
    begun = call.service.downloads.begin(call.path["name"])
    return json_response(begun, HTTPStatus.ACCEPTED)


MODEL_ROUTES: Final = (
    Route(
        HTTPMethod.GET,
        "/v1/models",
        "List the models for search by meaning, with the progress of downloads",
        list_models,
        NoQuery,
        {200: ModelList},
    ),
    Route(
        HTTPMethod.POST,
        "/v1/models/{name}/download",
        "Begin to download a model from huggingface.co",
        download_model,
        NoQuery,
        {202: ModelState},
    ),
)
