"""The jobs that maintain the collective map, and the map codes that admit circles."""

import hmac
import re
from collections.abc import Callable
from functools import partial
from typing import Final

from consensus.collective.centre_tree import MAX_CHILDREN
from crdt.errors import InvalidError
from crdt.keys.crypto import derive
from relay.collective.branching import tend_branch
from relay.collective.computing import compute_cell
from relay.collective.directory import CellDirectory
from relay.collective.migrations.flat_cells import upgrade
from relay.collective.placing import place_voices
from relay.collective.recounting import check_votes
from relay.collective.splitting import MAX_HOME_VOICES, MapLimits, continue_split
from relay.collective.takedowns import KnownTakedowns
from relay.open_circles.work import QueuedJob, WorkKind
from transport.relay.receiving import RelayKeys

_SPONSOR: Final = re.compile(r"[a-z0-9][a-z0-9-]{0,39}")
_CODE_BYTES: Final = 10


def map_jobs(
    wall_ms: Callable[[], int],
    max_home_voices: int = MAX_HOME_VOICES,
    max_children: int = MAX_CHILDREN,
) -> dict[WorkKind, QueuedJob]:
    """Return one worker's handlers for the jobs of the collective map."""
    directory, limits = CellDirectory(), MapLimits(max_home_voices, max_children)
    return {
        WorkKind.UPGRADE: partial(upgrade, max_children),
        WorkKind.VOICES: partial(place_voices, directory, KnownTakedowns(), wall_ms),
        WorkKind.SPLIT: partial(continue_split, directory, limits),
        WorkKind.BRANCH: partial(tend_branch, max_children),
        WorkKind.CELL: partial(compute_cell, wall_ms, limits),
        WorkKind.VOTES: check_votes,
    }


def map_code(keys: RelayKeys, name: str) -> str:
    """Return the map code of the sponsor with a name; it is always the same.

    Raises `InvalidError`.
    """
    if not _SPONSOR.fullmatch(name):
        raise InvalidError("name", "must be 1 to 40 small letters, digits or hyphens")
    secret = derive(keys.hpke_seed, "map code", context=name.encode())
    return f"{name}.{secret[:_CODE_BYTES].hex()}"


def sponsor_of(keys: RelayKeys, code: str) -> bytes | None:
    """Return the public id of a map code's sponsor; None if the code is invalid."""
    name = code.partition(".")[0]
    if _SPONSOR.fullmatch(name) and hmac.compare_digest(
        code.encode(), map_code(keys, name).encode()
    ):
        return derive(keys.hpke_seed, "map sponsor", context=name.encode())
    return None
