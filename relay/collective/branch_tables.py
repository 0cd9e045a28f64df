"""Stores the branches (inner nodes) of the trees that index the collective map's cells
by their centres. Each embedding model has one tree.

Lock a branch's row before changing it, and lock a parent before its child.
"""

import secrets
from collections.abc import Collection, Mapping
from typing import Any, Final

import msgspec

from relay.collective.cell_tables import possible_ids
from relay.database.connecting import PostgresConnection

_COLUMNS: Final = "branch_id, parent_id, model, height, is_split, edition, children"
_DECODER: Final = msgspec.msgpack.Decoder(dict[int, bytes])


class StoredBranch(msgspec.Struct, frozen=True):
    """An inner node of the tree that indexes the collective map's cells."""

    branch_id: int
    parent_id: int | None
    model: bytes
    height: int
    """The branch's level in its tree; 1 if its children are cells."""
    is_split: bool
    edition: int
    children: dict[int, bytes]
    """The centre of each child, by its id."""


async def read_editions(
    connection: PostgresConnection, ids: Collection[int]
) -> dict[int, int]:
    """Return the edition (version tag) of each branch in `ids` that exists."""
    rows = await connection.fetch(
        "SELECT branch_id, edition FROM branch WHERE branch_id = ANY($1::integer[])",
        ids,
    )
    return {row[0]: row[1] for row in rows}


async def read_branches(
    connection: PostgresConnection, ids: Collection[int]
) -> list[StoredBranch]:
    """Return the branches in `ids` that exist, ordered by id."""
    rows = await connection.fetch(
        f"SELECT {_COLUMNS} FROM branch WHERE branch_id = ANY($1::integer[])"
        " ORDER BY branch_id",
        ids,
    )
    return [_stored(row) for row in rows]


async def lock_branch(connection: PostgresConnection, branch: int) -> StoredBranch:
    """Return a branch, which nobody else changes until the transaction ends."""
    (row,) = await connection.fetch(
        f"SELECT {_COLUMNS} FROM branch WHERE branch_id = $1 FOR UPDATE", branch
    )
    return _stored(row)


async def try_adding(connection: PostgresConnection, branch: StoredBranch) -> bool:
    """Add a branch; return False if its id is taken."""
    is_added = await connection.fetchval(
        f"INSERT INTO branch ({_COLUMNS}) VALUES ($1, $2, $3, $4, false, $5, $6)"
        " ON CONFLICT DO NOTHING RETURNING true",
        *(branch.branch_id, branch.parent_id, branch.model, branch.height),
        _new_edition(),
        msgspec.msgpack.encode(branch.children),
    )
    return bool(is_added)


async def add_part(
    connection: PostgresConnection,
    whole: StoredBranch,
    parent: int,
    centre: bytes,
    children: dict[int, bytes],
) -> StoredBranch:
    """Add a branch under `parent` that takes over `children` from `whole`."""
    for branch in possible_ids(centre):
        part = msgspec.structs.replace(
            whole, branch_id=branch, parent_id=parent, children=children
        )
        if await try_adding(connection, part):
            break
    await adopt(connection, part)
    return part


async def adopt(connection: PostgresConnection, branch: StoredBranch) -> None:
    """Set `branch` as the parent in the rows of its children."""
    await connection.execute(
        "UPDATE cell SET branch_id = $2 WHERE cell_id = ANY($1::integer[])"
        if branch.height == 1
        else "UPDATE branch SET parent_id = $2 WHERE branch_id = ANY($1::integer[])",
        [*branch.children],
        branch.branch_id,
    )


async def set_children(
    connection: PostgresConnection,
    branch: int,
    height: int,
    children: Mapping[int, bytes],
) -> None:
    await connection.execute(
        "UPDATE branch SET height = $2, edition = $3, children = $4"
        " WHERE branch_id = $1",
        *(branch, height, _new_edition(), msgspec.msgpack.encode(children)),
    )


async def replace_child(
    connection: PostgresConnection,
    branch: StoredBranch,
    child: int,
    successors: Mapping[int, bytes],
) -> None:
    """Replace a split cell or branch by its successors among a branch's children."""
    kept = {each: centre for each, centre in branch.children.items() if each != child}
    await set_children(
        connection, branch.branch_id, branch.height, {**kept, **successors}
    )
    if branch.height > 1:
        await connection.execute(
            "UPDATE branch SET is_split = true, summary = NULL WHERE branch_id = $1",
            child,
        )


def _stored(row: Any) -> StoredBranch:
    branch, parent, model, height, is_split, edition, packed = row
    children = _DECODER.decode(packed)
    return StoredBranch(branch, parent, model, height, is_split, edition, children)


def _new_edition() -> int:
    """Return a random number: after a restore, a counter would repeat itself."""
    return secrets.randbits(63)
