"""Turns errors into HTTP statuses and problem documents (RFC 9457).

Rule: a problem says what happened and what to do. It never holds a secret, the content
of a node or a traceback.
"""

from contextvars import ContextVar
from http import HTTPStatus
from typing import Final

import msgspec
from aiohttp import web

from consensus.errors import EmbeddingError
from crdt.errors import (
    ConflictError,
    DiskFullError,
    FractalityError,
    InvalidError,
    NotFoundError,
    OutOfScopeError,
    ReadOnlyError,
    RefusedError,
    SearchBudgetError,
    StoreError,
)
from crdt.replica.commands.preconditions import PreconditionError
from daemon.access.programs import NotGrantedError
from daemon.core.faults import NotJsonError
from daemon.core.home.space_commands import with_space
from daemon.notes.imports.importing import UnclearSourceError
from daemon.sync.store_and_forward.disk import FolderFault, FolderFaultError
from fractality_client.messages import Message, message_of
from fractality_client.shapes import CodedMessage

CONTENT_TYPE: Final = "application/problem+json"
_RETRY_SECONDS: Final = 5
NAMED_SPACE: Final = ContextVar[str | None]("space", default=None)
"""The shared space of the present request. Commands in its answer name that space."""


class Problem(msgspec.Struct, frozen=True, omit_defaults=True):
    """An error, as described in RFC 9457."""

    type: str
    title: str
    status: int
    detail: str
    field: str | None = None
    """Name of the wrong field, or of the one that allows it, if there is one."""
    sources: tuple[str, ...] = ()
    """The candidate sources of an imported folder or file, if the user must choose."""
    new_source: str | None = None
    """The `source` to send for a new source instead of one of `sources`."""
    code: str | msgspec.UnsetType = msgspec.UNSET
    """A stable name for what `detail` says, such as `node.not_found`."""
    values: dict[str, str | int | CodedMessage] | msgspec.UnsetType = msgspec.UNSET
    """The values that were substituted into `detail`, by name."""


class ProblemError(FractalityError):
    """A request that ends with a problem document."""

    def __init__(
        self,
        status: HTTPStatus,
        detail: str,
        *,
        field: str | None = None,
        headers: dict[str, str] | None = None,
    ) -> None:
        super().__init__(detail)
        self.problem = problem(status, detail, field)
        self.headers = headers or {}


def problem(status: HTTPStatus, detail: str, field: str | None = None) -> Problem:
    """Return a problem document for a status."""
    name = status.phrase.lower().replace(" ", "-")
    text = str(with_space(detail, NAMED_SPACE.get()))
    document = Problem(
        f"urn:fractality:problem:{name}", status.phrase, status, text, field
    )
    if not isinstance(detail, Message):
        return document
    coded = CodedMessage.of(detail)
    return msgspec.structs.replace(document, code=coded.code, values=coded.values)


def problem_of(error: Exception) -> Problem:
    """Return the problem document of an error; an unexpected one reveals no details."""
    match error:
        case ProblemError():
            return error.problem
        case InvalidError():
            return problem(HTTPStatus.UNPROCESSABLE_ENTITY, error.detail, error.field)
        case NotJsonError():
            return problem(HTTPStatus.BAD_REQUEST, message_of(error))
        case NotFoundError():
            return problem(HTTPStatus.NOT_FOUND, message_of(error))
        case NotGrantedError() | OutOfScopeError() | ReadOnlyError():
            return problem(HTTPStatus.FORBIDDEN, message_of(error))
        case UnclearSourceError():
            return msgspec.structs.replace(
                problem(HTTPStatus.CONFLICT, message_of(error)),
                sources=tuple(error.sources),
                new_source=error.new_source,
            )
        case PreconditionError():
            return problem(HTTPStatus.PRECONDITION_FAILED, message_of(error))
        case ConflictError():
            return problem(HTTPStatus.CONFLICT, message_of(error), error.field)
        case SearchBudgetError():
            return problem(HTTPStatus.SERVICE_UNAVAILABLE, message_of(error))
        case DiskFullError():
            return problem(HTTPStatus.INSUFFICIENT_STORAGE, message_of(error))
        case FolderFaultError(fault=FolderFault.FULL):
            return problem(HTTPStatus.INSUFFICIENT_STORAGE, message_of(error))
        case EmbeddingError() | FolderFaultError():
            return problem(HTTPStatus.SERVICE_UNAVAILABLE, message_of(error))
        case StoreError():
            return problem(HTTPStatus.SERVICE_UNAVAILABLE, message_of(error))
        case RefusedError():
            # The error's own message explains what was wrong with the request or the
            # file.
            return problem(HTTPStatus.UNPROCESSABLE_ENTITY, message_of(error))
        case _:
            detail = Message(
                "daemon.internal_error",
                "Fractality had an internal error. A part of this request may have been"
                " carried out. The log says where the error happened.",
            )
            return problem(HTTPStatus.INTERNAL_SERVER_ERROR, detail)


def problem_response(error: Exception) -> web.Response:
    """Return the response that carries the problem document of an error."""
    document = problem_of(error)
    headers = dict(error.headers) if isinstance(error, ProblemError) else {}
    if document.status == HTTPStatus.SERVICE_UNAVAILABLE:
        headers.setdefault("Retry-After", str(_RETRY_SECONDS))
    return web.Response(
        body=msgspec.json.encode(document),
        status=document.status,
        content_type=CONTENT_TYPE,
        headers=headers,
    )
