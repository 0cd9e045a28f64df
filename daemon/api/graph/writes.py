"""Executes the command of a request, at most once for each idempotency key."""

import hashlib
from http import HTTPStatus
from typing import Final

from crdt.graph.commands import (
    AnyCommand,
    EditText,
    EditTree,
    Once,
)
from crdt.graph.limits import check_asked
from crdt.graph.records import pack_record
from crdt.replica.commands.outcome import Outcome
from crdt.store.programs import Program
from daemon.api.problems import ProblemError
from daemon.api.routing import ScopedCall
from fractality_client.messages import Message

_IDEMPOTENCY_KEY: Final = "Idempotency-Key"
_MAX_IDEMPOTENCY_KEY: Final = 255
type _Asked = AnyCommand | EditTree | EditText


async def write(call: ScopedCall, command: _Asked) -> Outcome:
    """Execute a command durably, at most once for each idempotency key."""
    return await call.service.owner.write(asked(call, command))


def asked(call: ScopedCall, command: _Asked) -> _Asked | Once:
    """Validate a command, and wrap it in `Once` if the request has an idempotency key.

    Keys are namespaced by program, so one program cannot use up the keys of another.
    """
    check_asked(command)
    key = call.request.headers.get(_IDEMPOTENCY_KEY)
    if key is None:
        return command
    if not 0 < len(key) <= _MAX_IDEMPOTENCY_KEY:
        raise ProblemError(
            HTTPStatus.BAD_REQUEST,
            Message(
                "request.invalid_idempotency_key",
                "An Idempotency-Key must have 1 to {limit} characters.",
                limit=_MAX_IDEMPOTENCY_KEY,
            ),
        )
    if isinstance(call.holder, Program):
        key = f"{call.holder.id}\0{key}"
    return Once(
        receipt=hashlib.sha256(key.encode(errors="replace")).digest(),
        request=hashlib.sha256(pack_record(command)).digest(),
        command=command,
    )
