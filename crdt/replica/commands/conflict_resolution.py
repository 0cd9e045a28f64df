"""Stages a person's decision about a conflict, or about all conflicts of a note."""

from collections.abc import Iterator, Mapping

from crdt.errors import NotFoundError
from crdt.graph import limits
from crdt.graph.commands import PutBody, ResolveConflict
from crdt.graph.conflict_copies import is_conflict_copy
from crdt.graph.origin import CONFLICT
from crdt.merging.conflict_records import (
    ConflictRecord,
    ConflictText,
    open_conflicts,
    records_in,
    with_side,
)
from crdt.merging.results import MergedText, TextConflict, narrowed
from crdt.merging.stored_fronts import front_of
from crdt.read_model.conflicts import COPY_ID
from crdt.replica.commands.bodies import put_body
from crdt.replica.commands.conflict_recording import (
    drop_settled,
    set_metadata,
    write_front,
)
from crdt.replica.commands.copy_resolution import resolve_copy
from crdt.replica.commands.nodes import visible_node
from crdt.replica.commands.outcome import Outcome
from crdt.replica.staging.write_batch import WriteBatch
from fractality_client.messages import Message


def resolve_conflict(batch: WriteBatch, command: ResolveConflict) -> Outcome:
    """Keep one side or both. Raises `NotFoundError` if a named conflict is settled."""
    number, node = visible_node(batch, command.key)
    if command.id == COPY_ID and is_conflict_copy(node):
        resolve_copy(batch, number, node, command.keep)
        return Outcome(node.key)
    records = records_in(node.metadata)
    text, front = batch.text(number), front_of(node)
    if command.id is not None:
        found = open_conflicts(records, text=text, front=front)
        records = {name: records[name] for name in _same(found, CONFLICT + command.id)}
    if not records:
        return Outcome(node.key, is_changed=False)
    kept = {"text": text, "front": front}
    for part in kept if command.keep != "both" else ():
        own = {name: each for name, each in records.items() if each.part == part}
        kept[part] = _settled(kept[part], own, int(command.keep == "second"))
        limits.check_body(kept[part])
    rest = {name: each for name, each in node.metadata.items() if name not in records}
    set_metadata(batch, number, rest)
    if kept["text"] != text:
        put_body(batch, PutBody(node.key, kept["text"]))
    if kept["front"] != front:
        write_front(batch, number, MergedText(kept["front"]), kept["text"])
    drop_settled(batch, number)
    return Outcome(node.key)


def _same(found: Mapping[str, TextConflict], name: str) -> list[str]:
    """Return all names under which devices have recorded a conflict, `name` first."""
    if name not in found:
        message = Message(
            "conflict.settled",
            "There is no such conflict, or it was already resolved. Nothing was"
            " changed.",
        )
        raise NotFoundError(message)
    place = _place(found[name])
    return [name, *(e for e in found if e != name and _place(found[e]) == place)]


def _place(conflict: TextConflict) -> tuple[int, frozenset[str]]:
    """Return a key that identifies a conflict, whatever the order of its sides."""
    return conflict.start, frozenset(conflict.sides)


def _settled(text: str, records: Mapping[str, ConflictRecord], side: int) -> str:
    """Return a text in which one side of all its conflicts is kept.

    With three versions, one conflict is in a side of another. So each round settles the
    outermost ones, and the next one what these have left.
    """
    waiting = dict(records)
    while waiting:
        find = ConflictText(text).find
        found = {name: e for name, each in waiting.items() if (e := find(each))}
        if not found:
            break
        chosen = [*_outermost(found)]
        places = {*map(_place, chosen)}
        for name in (e for e in found if _place(found[e]) in places):
            del waiting[name]
        # Neighbours can share lines, which only the narrowest replacements leave alone.
        edits = [narrowed(e._replace(sides=(e.sides[side],) * 2)) for e in chosen]
        text = with_side(text, edits, side)
    return text


def _outermost(found: Mapping[str, TextConflict]) -> Iterator[TextConflict]:
    """Yield each conflict once whose disputed lines are not among those of another."""
    unique = {_place(each): each for each in reversed([*found.values()])}
    spans = [(narrowed(each), each) for each in unique.values()]
    reach = -1
    for span, each in sorted(spans, key=lambda e: (e[0].start, -len(e[0].passage))):
        if span.end > reach or not span.passage:
            yield each
        reach = max(reach, span.end)
