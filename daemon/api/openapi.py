"""Generates the OpenAPI 3.1 document from the routes and the typed structs."""

import asyncio
import re
from collections.abc import Sequence
from http import HTTPStatus
from typing import Any, Final

import msgspec
from aiohttp import web

from daemon.api.problems import CONTENT_TYPE, Problem
from daemon.api.routing import Call, Route, route

_REFERENCE: Final = "#/components/schemas/{name}"
_SPACE: Final = {
    "space": {"anyOf": [{"type": "string"}, {"type": "null"}], "default": None}
}
"""Every route takes it."""
_PATH_NAME: Final = re.compile(r"\{(\w+)\}")


@route(
    "GET /v1/openapi.json",
    "Get this API as an OpenAPI document",
    {200: "application/json"},
    programs="read",
)
async def get_openapi(call: Call) -> web.Response:
    """Return the OpenAPI document."""
    document = await asyncio.to_thread(call.service.openapi)
    return web.Response(body=document, content_type="application/json")


def openapi_document(routes: Sequence[Route], version: str) -> bytes:
    """Return the OpenAPI document of these routes as JSON."""
    kinds = [
        kind
        for route in routes
        for kind in (route.query, route.body, *route.answers.values())
        if kind is not None and not isinstance(kind, str)
    ]
    _, schemas = msgspec.json.schema_components(
        (*kinds, Problem), ref_template=_REFERENCE
    )
    paths: dict[str, dict[str, Any]] = {}
    for each in routes:
        operation = _operation(each, schemas)
        paths.setdefault(each.path, {})[each.method.lower()] = operation
    return msgspec.json.encode(
        {
            "openapi": "3.1.0",
            "info": {
                "title": "Fractality local API",
                "version": version,
                "license": {"name": "Apache-2.0", "identifier": "Apache-2.0"},
            },
            "servers": [{"url": "http://127.0.0.1:7373"}],
            "paths": paths,
            "components": {
                "schemas": schemas,
                "securitySchemes": {
                    "token": {"type": "http", "scheme": "bearer"},
                    "ticket": {"type": "apiKey", "in": "query", "name": "ticket"},
                },
            },
        }
    )


def _operation(route: Route, schemas: dict[str, Any]) -> dict[str, Any]:
    operation: dict[str, Any] = {
        "operationId": route.handler.__name__,
        "summary": route.summary,
        "security": _security(route),
        "parameters": [
            *_path_parameters(route),
            *_query_parameters(schemas[route.query.__name__]),
            *_header_parameters(route),
        ],
        "responses": {
            **{
                str(status): _answer(status, kind)
                for status, kind in route.answers.items()
            },
            "default": {
                "description": "An error (RFC 9457)",
                "content": {CONTENT_TYPE: {"schema": _schema(Problem)}},
            },
        },
    }
    if route.body is not None:
        operation["requestBody"] = {"required": True, "content": _content(route.body)}
    return operation


def _path_parameters(route: Route) -> list[dict[str, Any]]:
    return [
        {"name": name, "in": "path", "required": True, "schema": {"type": "string"}}
        for name in _PATH_NAME.findall(route.path)
    ]


def _query_parameters(schema: dict[str, Any]) -> list[dict[str, Any]]:
    required = schema.get("required", ())
    return [
        {"name": name, "in": "query", "required": name in required, "schema": kind}
        for name, kind in (schema["properties"] | _SPACE).items()
    ]


def _header_parameters(route: Route) -> list[dict[str, Any]]:
    if not route.is_idempotent:
        return []
    return [
        {
            "name": "Idempotency-Key",
            "in": "header",
            "required": False,
            "schema": {"type": "string", "minLength": 1, "maxLength": 255},
        }
    ]


def _security(route: Route) -> list[dict[str, Any]]:
    if not route.needs_token:
        return []
    return [{"token": []}, *([{"ticket": []}] if route.takes_ticket else [])]


def _answer(status: int, kind: Any) -> dict[str, Any]:
    if status == HTTPStatus.SWITCHING_PROTOCOLS:
        # OpenAPI cannot describe WebSocket messages: see docs/protocol/y-websocket.md.
        return {"description": "The WebSocket is open"}
    if kind is None:
        return {"description": "Done"}
    return {"description": "Done", "content": _content(kind)}


def _content(kind: Any) -> dict[str, Any]:
    if isinstance(kind, str):
        return _other_content(kind)
    return {"application/json": {"schema": _schema(kind)}}


def _other_content(media_type: str) -> dict[str, Any]:
    """Describe content without a struct, so that generators of clients can use it.

    Some know only JSON and plain bytes, so these are named, too: no route minds if a
    text is sent as such.
    """
    if media_type == "application/json":
        return {media_type: {"schema": {"type": "object"}}}
    as_bytes = {"schema": {"type": "string", "format": "binary"}}
    is_text = media_type.startswith("text/")
    own = {"schema": {"type": "string"}} if is_text else as_bytes
    return {media_type: own, "application/octet-stream": as_bytes}


def _schema(kind: Any) -> dict[str, Any]:
    (schema,), _ = msgspec.json.schema_components((kind,), ref_template=_REFERENCE)
    return schema
