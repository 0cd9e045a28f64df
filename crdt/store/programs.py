"""Stores the programs that may use the API, and what they did."""

from collections import Counter
from collections.abc import Iterable, Sequence
from typing import Any, Final

import apsw
import msgspec

from crdt.graph.scope import NodeScope

MAX_USES: Final = 1_000
"""Number of recent requests that are logged per program."""
_COLUMNS: Final = (
    "token_hash, name, can_write, types, networks, folders, created_ms, can_replace,"
    " sees_matches, origin"
)


class Program(msgspec.Struct, frozen=True):
    """An API client's rights in the graph. Only its token's hash is stored."""

    token_hash: bytes
    """SHA-256 of the token that the program sends."""
    name: str
    can_write: bool
    scope: NodeScope
    created_ms: int
    can_replace: bool = False
    """Whether its small edits may replace text, and not only add some."""
    sees_matches: bool = False
    """Whether it may read the posts of circles that match its notes."""
    origin: str | None = None
    """The only web origin from which the token works, if it is bound to one."""

    @property
    def id(self) -> str:
        """The program's id in the API."""
        return self.token_hash[:8].hex()


class ProgramUse(msgspec.Struct, frozen=True):
    """One request of a program."""

    program: str
    """Id of the program."""
    time_ms: int
    request: str
    """The method and route, without the request's content."""
    is_refused: bool
    keys: Sequence[str]
    """The first of the nodes that the request named or returned."""
    more: int
    """How many further nodes the request concerned, beyond `keys`."""


def read_programs(connection: apsw.Connection) -> list[Program]:
    """Return the stored programs, by name."""
    rows = connection.execute(f"SELECT {_COLUMNS} FROM program ORDER BY name")
    return [_program(*row) for row in rows]


def _program(*row: Any) -> Program:
    token_hash, name, can_write, types, networks, folders, created_ms, *later = row
    can_replace, sees_matches, origin = later
    return Program(
        token_hash,
        name,
        bool(can_write),
        NodeScope(_names(types), _names(networks), _names(folders)),
        created_ms,
        bool(can_replace),
        bool(sees_matches),
        origin,
    )


def write_programs(connection: apsw.Connection, programs: Iterable[Program]) -> None:
    """Replace the stored programs, in the caller's transaction.

    What removed programs did is forgotten.
    """
    held = list(programs)
    connection.execute("DELETE FROM program")
    connection.executemany(
        f"INSERT INTO program ({_COLUMNS}) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
        [
            (
                each.token_hash,
                each.name,
                each.can_write,
                msgspec.msgpack.encode(each.scope.types),
                msgspec.msgpack.encode(each.scope.networks),
                msgspec.msgpack.encode(each.scope.folders),
                each.created_ms,
                each.can_replace,
                each.sees_matches,
                each.origin,
            )
            for each in held
        ],
    )
    connection.execute(
        "DELETE FROM program_use WHERE program NOT IN (SELECT value FROM json_each(?))",
        (msgspec.json.encode([each.id for each in held]).decode(),),
    )


def add_uses(connection: apsw.Connection, uses: Iterable[ProgramUse]) -> None:
    """Log requests of programs and drop the oldest, in the caller's transaction."""
    count = Counter[str]()
    for use in uses:
        count[use.program] += 1
        connection.execute(
            "INSERT INTO program_use"
            " (program, time_ms, request, is_refused, keys, more)"
            " VALUES (?, ?, ?, ?, ?, ?)",
            (
                use.program,
                use.time_ms,
                use.request,
                use.is_refused,
                msgspec.msgpack.encode(use.keys),
                use.more,
            ),
        )
    for program in count:
        connection.execute(
            "DELETE FROM program_use WHERE program = ?1 AND id <="
            " (SELECT id FROM program_use WHERE program = ?1"
            " ORDER BY id DESC LIMIT 1 OFFSET ?2)",
            (program, MAX_USES),
        )


def read_uses(
    connection: apsw.Connection, program: str, before: int, limit: int
) -> list[tuple[int, ProgramUse]]:
    """Return (number, use) of a program's requests below `before`, newest first."""
    rows: list[tuple[Any, ...]] = connection.execute(
        "SELECT id, program, time_ms, request, is_refused, keys, more FROM program_use"
        " WHERE program = ? AND id < ? ORDER BY id DESC LIMIT ?",
        (program, before, limit),
    ).fetchall()
    return [
        (
            number,
            ProgramUse(program, time_ms, request, bool(refused), _names(keys), more),
        )
        for number, program, time_ms, request, refused, keys, more in rows
    ]


def _names(encoded: Any) -> tuple[str, ...]:
    return msgspec.msgpack.decode(encoded, type=tuple[str, ...])
