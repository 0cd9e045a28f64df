"""Finds the statements that lead from a former epoch of a circle to the next one.

Specification: docs/protocol/circle-box.md. Members who were offline when an epoch began
know only the box of the former one. So these statements have to be there.
"""

from collections.abc import Mapping, Sequence
from itertools import pairwise
from typing import Final

from crdt.keys.space_keys import EpochKey
from crdt.roster.causal_history import epoch_begun_by
from crdt.roster.circle_membership import CircleMembership
from daemon.sync.connections.shown_statements import with_ancestors

MAX_FORMER: Final = 4
"""The number of most recent earlier epochs whose mailboxes get
transition statements.
"""


def ways_on(membership: CircleMembership) -> Mapping[EpochKey, frozenset[bytes]]:
    """Map each earlier epoch's key to the hashes of the statements to leave in its
    mailbox.

    These are the statement that began the next epoch, and its predecessors. A member
    who was removed then can read them, but learns nothing later.
    """
    statements, present = membership.roster.statements, membership.present_epoch
    if present is None:
        return {}
    began = _beginnings(membership)
    order = [*former_epochs(membership), present]
    return {
        former: frozenset(with_ancestors(statements, frozenset({began[following.id]})))
        for former, following in list(pairwise(order))[-MAX_FORMER:]
    }


def former_epochs(membership: CircleMembership) -> Sequence[EpochKey]:
    """Return the keys of all former epochs that this device has, the oldest first."""
    held = (membership.keys.epoch(each) for each in _beginnings(membership))
    present = membership.present_epoch
    return [each for each in held if each is not None and each != present]


def _beginnings(membership: CircleMembership) -> Mapping[bytes, bytes]:
    """Return the id of each epoch with the hash of the statement that began it."""
    began: dict[bytes, bytes] = {}
    for each in membership.roster.statements:
        epoch = epoch_begun_by(each)
        if epoch is not None:
            began.setdefault(epoch.id, each.hash)
    return began
