"""Grows the tree of centres like a B-tree: full branches are split bottom-up.

A split locks one branch and its parent. It blocks neither searching nor placing.
"""

import asyncio
from collections.abc import Mapping

from consensus.collective.cells import grouped
from consensus.collective.centre_tree import root_of
from relay.collective import branch_tables, cell_tables
from relay.collective.branch_tables import StoredBranch
from relay.collective.cell_tables import work_keys
from relay.collective.summaries import summarise
from relay.database.connecting import PostgresConnection
from relay.open_circles.work import WorkKind, ask_for


async def add_root(
    connection: PostgresConnection, model: bytes, cells: Mapping[int, bytes]
) -> bool:
    """Create an embedding model's root branch over `cells` (centres by id); return
    False if it exists. Call this in a transaction.
    """
    root = StoredBranch(root_of(model), None, model, 1, False, 0, {**cells})  # noqa: FBT003  # a row
    if not await branch_tables.try_adding(connection, root):
        return False
    await branch_tables.adopt(connection, root)
    await ask_for(connection, WorkKind.BRANCH, work_keys([root.branch_id]))
    return True


async def add_first_cell(
    connection: PostgresConnection, model: bytes, centre: bytes
) -> None:
    """Create a model's tree with one cell, unless the tree exists."""
    async with connection.transaction():
        # The root first: of two workers, the second waits here and adds no cell.
        if await add_root(connection, model, {}):
            root = root_of(model)
            cells = await cell_tables.add_cells(connection, model, [centre], root)
            await branch_tables.set_children(connection, root, 1, cells)


async def lock_branch_of(connection: PostgresConnection, cell: int) -> StoredBranch:
    """Return the branch of an unsplit cell, locked until the transaction ends."""
    while True:
        branch_id = (await cell_tables.read_cells(connection, [cell]))[cell].branch_id
        branch = await branch_tables.lock_branch(connection, branch_id or 0)
        if not branch.is_split and branch.height == 1:  # else it was split meanwhile
            return branch


async def tend_branch(
    max_children: int, connection: PostgresConnection, key: bytes
) -> None:
    """Split the branch with queue key `key` if it is full, or else update
    its summary.
    """
    for branch in await branch_tables.read_branches(connection, [int.from_bytes(key)]):
        if len(branch.children) > max_children:
            await split_upwards(connection, branch.branch_id, max_children)
        elif not branch.is_split:
            async with connection.transaction():
                if parent := await summarise(connection, branch):
                    await ask_for(connection, WorkKind.BRANCH, work_keys([parent]))


async def split_upwards(
    connection: PostgresConnection, branch_id: int, max_children: int
) -> None:
    """Split a branch if it is full, and then each ancestor that becomes full."""
    while True:
        (seen,) = await branch_tables.read_branches(connection, [branch_id])
        if seen.is_split or len(seen.children) <= max_children:
            return
        async with connection.transaction():
            above = await branch_tables.lock_branch(
                connection, seen.parent_id or branch_id
            )
            branch = await branch_tables.lock_branch(connection, branch_id)
            is_full = not branch.is_split and len(branch.children) > max_children
            if is_full and branch.parent_id == seen.parent_id:
                await _split(connection, branch, above, max_children)
                branch_id = above.branch_id


async def _split(
    connection: PostgresConnection,
    branch: StoredBranch,
    above: StoredBranch,
    max_children: int,
) -> None:
    """Replace a branch by several under its parent `above`. For a root, `above` is the
    root itself, which gains a level.
    """
    ids, centres = zip(*branch.children.items(), strict=True)
    parts = {}
    for centre, places in await asyncio.to_thread(grouped, centres, max_children):
        children = {ids[at]: centres[at] for at in places}
        part = await branch_tables.add_part(
            connection, branch, above.branch_id, centre, children
        )
        await summarise(connection, part)
        parts[part.branch_id] = centre
    if branch.parent_id is None:
        await branch_tables.set_children(
            connection, branch.branch_id, branch.height + 1, parts
        )
    else:
        await branch_tables.replace_child(connection, above, branch.branch_id, parts)
    (renewed,) = await branch_tables.read_branches(connection, [above.branch_id])
    higher = await summarise(connection, renewed)
    # The parts, too: a job for the old branch may have been waiting.
    due = [above.branch_id, *parts, *([higher] if higher else [])]
    await ask_for(connection, WorkKind.BRANCH, work_keys(due))
