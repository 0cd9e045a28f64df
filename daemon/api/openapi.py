"""Generates the OpenAPI 3.1 document from the routes and the typed structs."""

import asyncio
import inspect
import re
from collections.abc import Iterator, Sequence
from http import HTTPStatus
from typing import Any, Final

import msgspec
from aiohttp import web

from daemon.api import openapi_texts as texts
from daemon.api.field_docs import field_docs, structs_in
from daemon.api.problems import CONTENT_TYPE, Problem
from daemon.api.routing import Route, ScopedCall, route
from daemon.core.writer.event_log import EventsLost
from fractality_client.events import Event

_REFERENCE: Final = "#/components/schemas/{name}"
_SPACE: Final = {
    "space": {"anyOf": [{"type": "string"}, {"type": "null"}], "default": None}
}
"""The query parameter `space`, which every route accepts."""
_PATH_NAME: Final = re.compile(r"([^/]*)/\{(\w+)\}")
_STRING: Final = {"type": "string"}
_FIRST_TAG: Final = "default"
"""openapi-python-client names a module after the first tag. Programs that were written
when there were no tags import `api.default`."""


class EventData(Event, frozen=True, kw_only=True):
    """The `data` of a server-sent event, with the fields that its type needs."""

    space: str
    """The id of the space."""


@route(
    "GET /v1/openapi.json",
    "Get this API as an OpenAPI document",
    {200: "application/json"},
    programs="read",
)
async def get_openapi(call: ScopedCall) -> web.Response:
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
    schemas = _components([*kinds, Problem, EventData, EventsLost])
    paths: dict[str, dict[str, Any]] = {}
    for each in routes:
        operation = _operation(each, schemas)
        paths.setdefault(each.path, {})[each.method.lower()] = operation
    return msgspec.json.encode(
        {
            "openapi": "3.1.0",
            "info": {
                "title": "Fractality local API",
                "description": texts.INTRODUCTION,
                "version": version,
                "license": {"name": "Apache-2.0", "identifier": "Apache-2.0"},
            },
            "servers": [{"url": "http://127.0.0.1:7373"}],
            "tags": [
                {"name": _FIRST_TAG, "description": "All operations."},
                *({"name": e, "description": of[0]} for e, of in texts.TAGS.items()),
            ],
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


def _components(kinds: Sequence[Any]) -> dict[str, Any]:
    """Return the schemas of some types by name, with the docstrings of their fields."""
    _, schemas = msgspec.json.schema_components(kinds, ref_template=_REFERENCE)
    for kind in structs_in(kinds):
        fields = schemas[kind.__name__].get("properties", {})
        for name in fields.keys() & (docs := field_docs(kind)).keys():
            fields[name]["description"] = docs[name]
    for schema in schemas.values():
        _open_maps(schema)
    return schemas


def _open_maps(schema: dict[str, Any]) -> None:
    """Mark object schemas without listed fields as open: generators assume closed."""
    if schema.get("type") == "object" and "properties" not in schema:
        schema.setdefault("additionalProperties", True)
    for inner in (
        *schema.get("properties", {}).values(),
        *schema.get("anyOf", ()),
        *schema.get("prefixItems", ()),
        schema.get("items"),
        schema.get("additionalProperties"),
    ):
        if isinstance(inner, dict):
            _open_maps(inner)


def _operation(route: Route, schemas: dict[str, Any]) -> dict[str, Any]:
    operation: dict[str, Any] = {
        "operationId": route.handler.__name__,
        "summary": route.summary,
        "description": _description(route),
        "tags": [_FIRST_TAG, _tag(route)],
        "x-program-right": route.programs,
        "x-phone": route.phones,
        "x-scope": route.scope,
        "security": _security(route),
        "parameters": [
            *_path_parameters(route),
            *_query_parameters(schemas[route.query.__name__]),
            *_header_parameters(route),
        ],
        "responses": {
            **{
                str(status): _answer(status, kind) | _answer_headers(route)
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
    if route.body == "text/plain":
        operation["requestBody"]["description"] = texts.TEXT_BODY
    return operation


def _description(route: Route) -> str:
    """Return the docstring of a route, and who may call it."""
    callers = [
        "No program may call this."
        if route.programs is None
        else f"A program needs the right `{route.programs}`.",
        "A phone may call it." if route.phones else "A phone may not call it.",
    ]
    who = " ".join(callers) if route.needs_token else "It needs no token."
    if route.scope == "personal":
        who += " It is refused in a shared space."
    return f"{inspect.getdoc(route.handler) or route.summary}\n\n{who}"


def _tag(route: Route) -> str:
    for part in route.handler.__module__.split(".")[2:]:
        for tag, (_, modules) in texts.TAGS.items():
            if part in modules.split():
                return tag
    return texts.OTHER_TAG


def _path_parameters(route: Route) -> Iterator[dict[str, Any]]:
    known = texts.PATH_PARAMETERS
    for collection, name in _PATH_NAME.findall(route.path):
        text = known.get(f"{collection}/{name}") or known.get(name)
        text = (text or texts.OTHER_PATH_PARAMETER).format(collection=collection)
        yield _parameter(name, "path", _STRING, text) | {"required": True}


def _query_parameters(schema: dict[str, Any]) -> Iterator[dict[str, Any]]:
    required = schema.get("required", ())
    for name, field in (schema["properties"] | _SPACE).items():
        kind = dict(field)
        text = kind.pop("description", None) or texts.QUERY_PARAMETERS.get(name)
        text = text or schema.get("description")
        yield _parameter(name, "query", kind, text) | {"required": name in required}


def _header_parameters(route: Route) -> Iterator[dict[str, Any]]:
    if route.is_idempotent:
        kind = {**_STRING, "minLength": 1, "maxLength": 255}
        yield _parameter("Idempotency-Key", "header", kind, texts.IDEMPOTENCY_KEY)
    for name, text in texts.REQUEST_HEADERS.get(route.handler.__name__, {}).items():
        yield _parameter(name, "header", _STRING, text)


def _parameter(
    name: str, place: str, schema: dict[str, Any], description: str | None
) -> dict[str, Any]:
    described = {"description": description} if description else {}
    return {"name": name, "in": place, "required": False, "schema": schema, **described}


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
    if kind == "text/event-stream":
        # OpenAPI 3.1 has no keyword for the items of a stream.
        content = _content(kind)
        content[kind]["x-data-schema"] = {
            "anyOf": [_schema(EventData), _schema(EventsLost)]
        }
        return {"description": texts.EVENT_STREAM, "content": content}
    return {"description": "Done", "content": _content(kind)}


def _answer_headers(route: Route) -> dict[str, Any]:
    text = texts.ETAGS.get(route.handler.__name__)
    return (
        {"headers": {"ETag": {"description": text, "schema": _STRING}}} if text else {}
    )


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
        return {
            media_type: {"schema": {"type": "object", "additionalProperties": True}}
        }
    as_bytes = {"schema": {"type": "string", "format": "binary"}}
    is_text = media_type.startswith("text/")
    own = {"schema": {"type": "string"}} if is_text else as_bytes
    return {media_type: own, "application/octet-stream": as_bytes}


def _schema(kind: Any) -> dict[str, Any]:
    (schema,), _ = msgspec.json.schema_components((kind,), ref_template=_REFERENCE)
    return schema
