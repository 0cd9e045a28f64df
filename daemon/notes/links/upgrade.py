"""Decides whether notes are read by the rules of 0.5.0, and when all are read again.

A device of 0.5.0 writes a label or an edge into a note if it does not find it there. So
its rules hold for all devices until each of them is known to run 0.6.0 or later. That
is known from pairing, from a connection, or from an entry in the shared state node.
"""

from collections.abc import Iterable, Mapping
from functools import partial
from typing import Final, Literal

import msgspec

from crdt.graph.commands import PutUnlisted
from crdt.graph.records import SHARED_STATE_KEY
from crdt.ids import DeviceId
from crdt.read_model.graph_view import GraphView
from crdt.read_model.origins import has_notes
from crdt.read_model.rows import read_node
from crdt.replica.replica import Replica
from crdt.store.settings import read_folders
from crdt.store.sources.note_rules import NoteRules, read_note_rules, write_note_rules

_UPGRADED: Final = "upgraded."
"""The prefix of the shared state fields that mark a device as 0.6.0 or later."""


def has_legacy_rules(graph: GraphView) -> bool:
    """Whether notes are still parsed by the rules of 0.5.0."""
    rules = graph.read_store(read_note_rules)
    return rules is not None and bool(rules.waiting)


def uses_legacy_rules(replica: Replica) -> bool:
    """Whether a note is to be read as 0.5.0 does; then all are read again later."""
    if not has_legacy_rules(replica):
        return False
    note_mixed(replica)
    return True


def note_mixed(replica: Replica) -> None:
    """Record that some notes may not have been parsed by the applied rules."""
    rules = replica.read_store(read_note_rules)
    if rules is not None and not rules.is_mixed:
        _write(replica, msgspec.structs.replace(rules, is_mixed=True))


def update_rules(
    replica: Replica, seen: Mapping[DeviceId, bool], now_ms: int
) -> NoteRules:
    """Determine which devices must upgrade before the current parsing rules apply;
    `seen` were just connected.
    """
    stored = replica.read_store(read_note_rules)
    with_notes = replica.read_store(has_notes)
    rules = stored or NoteRules()
    if rules.applied is None and not with_notes:
        rules = msgspec.structs.replace(rules, applied="present")
    own = replica.identity.device
    members = {
        key: each for key, each in replica.roster.members.items() if each.may_read
    }
    # Its own entry is for the device that a backup of this one becomes.
    known = {
        key: e for key, e in {**rules.seen, **seen, own: True}.items() if key in members
    }
    is_shared = len(replica.roster.members) > 1 or replica.read_store(read_folders)
    listed = _listed(replica, members) if is_shared else set()
    older = {key for key in listed if seen.get(key) is False}  # they were downgraded
    known |= dict.fromkeys(listed - older, True)
    readers = {key for key in known if known[key] and not members[key].may_write}
    new = ({own} | readers) - listed if with_notes and is_shared else set()
    if (new or older) and replica.may_write and replica.installation is None:
        entries = {_name(key): key in new or None for key in new | older}
        replica.apply([PutUnlisted(key=SHARED_STATE_KEY, metadata=entries)], now_ms)
    rules = msgspec.structs.replace(
        rules,
        seen=known,
        waiting=sorted(key for key in members if key != own and not known.get(key)),
        is_listed=own in listed,
    )
    if rules != stored:
        _write(replica, rules)
    return rules


def is_due(rules: NoteRules) -> bool:
    """Whether all notes must be reparsed, because the applicable rules changed."""
    if not rules.waiting:
        return rules.applied != "present" or rules.is_mixed
    has_older = False in rules.seen.values()
    return rules.applied is None or (has_older and rules.applied != "legacy")


def note_applied(replica: Replica, begun: NoteRules) -> None:
    """Record that all notes were parsed again, by the rules `begun`."""
    rules = replica.read_store(read_note_rules) or begun
    applied: Literal["legacy", "present"] = "legacy" if begun.waiting else "present"
    is_mixed = bool(rules.waiting)
    _write(replica, msgspec.structs.replace(rules, applied=applied, is_mixed=is_mixed))


def _listed(replica: Replica, devices: Iterable[DeviceId]) -> set[DeviceId]:
    """Return the `devices` that the graph records as upgraded."""
    number = replica.index.keys.number(SHARED_STATE_KEY)
    node = replica.read_store(partial(read_node, number=number))
    return {each for each in devices if node and _name(each) in node.metadata}


def _name(device: DeviceId) -> str:
    return f"{_UPGRADED}{device.hex()}"


def _write(replica: Replica, rules: NoteRules) -> None:
    replica.write_store(partial(write_note_rules, rules=rules))
