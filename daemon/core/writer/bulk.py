"""Decodes and applies the lines of a bulk request in the owner's thread.

The event loop only passes bytes on. Decoding there would delay its other work, and both
threads would compete for the interpreter lock at every row that is written.
"""

import re
from collections.abc import Sequence
from contextlib import nullcontext
from functools import partial
from typing import Final

import msgspec

from crdt.errors import RefusedError
from crdt.graph.commands import (
    AddNode,
    AnyCommand,
    MergeNode,
    PatchNode,
    PutBody,
    PutNode,
    RestoreNode,
)
from crdt.graph.limits import check_asked
from crdt.ids import NodeKey
from crdt.properties.front_matter import may_have_front
from crdt.replica.replica import Replica
from daemon.core.faults import decoding_fault
from daemon.core.memory import uncollected
from daemon.core.writer.named_keys import real_key, with_real_keys

MAX_LINE_BYTES: Final = 1024 * 1024
GROUP_BYTES: Final = 256 * 1024
"""Bytes of a bulk request per commit while other clients write, since they wait."""
LONE_GROUP_BYTES: Final = 2 * 1024 * 1024
"""Bytes of a bulk request per commit without other writers; more cost less per line."""
MAX_GROUP_LINES: Final = 10_000
"""Lines per commit: a short line costs as much as a long one, and a commit cannot be
interrupted.
"""
_FEW_LINES: Final = 100
"""Up to this many lines, turning off the garbage collector is not worthwhile."""

_RESTORE_OR_MERGE: Final = re.compile(rb'"(?:restore|merge)_node"')
_decoder = msgspec.json.Decoder(AnyCommand)


class FailedCommand(msgspec.Struct, frozen=True):
    """A refused line of a bulk request: its number and the error."""

    line: int
    error: RefusedError


class Applied(msgspec.Struct, frozen=True):
    """The result of applying a group of a bulk request's lines in one commit."""

    count: int
    refusals: Sequence[FailedCommand]


def apply_lines(
    replica: Replica,
    lines: Sequence[bytes],
    first_line: int,
    now_ms: int,
    request: bytes | None = None,
) -> Applied:
    """Carry out lines of `POST /v1/batch` in order, in one commit.

    Lines with the same `request` are undone together.
    """
    numbers = [number for number, line in enumerate(lines, first_line) if line.strip()]
    with uncollected() if len(numbers) > _FEW_LINES else nullcontext():
        asked = [_decoded(replica, line) for line in lines if line.strip()]
        commands = [each for each in asked if not isinstance(each, RefusedError)]
        outcomes = iter(replica.apply(commands, now_ms, request))
    answers = [
        each if isinstance(each, RefusedError) else next(outcomes) for each in asked
    ]
    refusals = [
        FailedCommand(number, answer)
        for number, answer in zip(numbers, answers, strict=True)
        if isinstance(answer, RefusedError)
    ]
    return Applied(len(answers) - len(refusals), refusals)


def written_keys(replica: Replica, lines: Sequence[bytes]) -> dict[NodeKey, bool]:
    """Return the keys of the nodes whose label, metadata or text `lines` write.

    Each maps to whether the node gets a body that begins like front matter.
    """
    keys: dict[NodeKey, bool] = {}
    for each in (_decoded(replica, line) for line in lines if line.strip()):
        if isinstance(each, PutBody):
            keys[NodeKey(each.key)] = may_have_front(each.text)
        elif isinstance(each, PutNode | AddNode | PatchNode):
            keys.setdefault(NodeKey(each.key), False)
    return keys


def may_restore_or_merge(lines: Sequence[bytes]) -> bool:
    """Whether `restores_and_merges` may find any; much faster than decoding."""
    return _RESTORE_OR_MERGE.search(b"".join(lines)) is not None


def restores_and_merges(
    replica: Replica, lines: Sequence[bytes]
) -> list[RestoreNode | MergeNode]:
    """Return the commands among `lines` that change what a link may mean."""
    found = (_decoded(replica, e) for e in lines if _RESTORE_OR_MERGE.search(e))
    return [each for each in found if isinstance(each, RestoreNode | MergeNode)]


def _decoded(replica: Replica, line: bytes) -> AnyCommand | RefusedError:
    try:
        command: AnyCommand = _decoder.decode(line)
        check_asked(command)
    except RefusedError as error:
        return error
    except (msgspec.MsgspecError, UnicodeError, RecursionError) as error:
        return decoding_fault(error)
    if replica.is_shared:
        return with_real_keys(command, partial(real_key, replica.index))
    return command
