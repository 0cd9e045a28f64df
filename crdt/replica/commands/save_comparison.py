"""Lists the changes that a file lacks, although it was saved after them.

After a restore, nothing says whether the file has undone such a change, or never got
it. The change stays, and a conflict holds what the file had.

A line that another device puts back to its text in the backup looks like no change, so
the file replaces it. Then the conflict holds that line.
"""

from crdt.graph.commands import CompareSave
from crdt.ids import NodeKey
from crdt.merging.conflict_records import NotePart, differences
from crdt.merging.results import MergedText, TextConflict
from crdt.merging.stored_fronts import front_of
from crdt.read_model.past.node_past import changes_of
from crdt.replica.commands.conflict_recording import last_editors, record_conflicts
from crdt.replica.commands.nodes import visible_node
from crdt.replica.commands.outcome import Outcome
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.devices import OWN_DEVICE


def compare_save(batch: WriteBatch, command: CompareSave) -> Outcome:
    number, node = visible_node(batch, command.key)
    written = _earlier_lines(batch, number, command)

    def is_earlier(conflict: TextConflict) -> bool:
        now, saved = (each.splitlines() for each in conflict.sides)
        return any(map(written.get, now)) or False in map(written.get, saved)

    parts: dict[NotePart, MergedText] = {}
    text, front = batch.text(number), front_of(node)
    found = (*filter(is_earlier, differences(text, command.text)),)
    if found := found or _replaced_lines(batch, number, command):
        parts["text"] = MergedText(text, conflicts=found)
    is_all_earlier = command.since_ms < node.updated_ms <= command.saved_ms
    if is_all_earlier and (found := (*differences(front, command.front),)):
        parts["front"] = MergedText(front, conflicts=found)
    for part, merged in parts.items():
        salt = command.saved_ms
        record_conflicts(batch, number, merged, "stale_save", part=part, salt=salt)
    return Outcome(node.key, is_changed=bool(parts))


def _earlier_lines(
    batch: WriteBatch, number: int, command: CompareSave
) -> dict[str, bool]:
    """Return the lines that other devices wrote (True) or removed before the save.

    Only the time of each device's last edit is known.
    """
    devices = {
        device
        for device, author in last_editors(batch, NodeKey(command.key)).items()
        if device != OWN_DEVICE
        and command.since_ms < author.time_ms <= command.saved_ms
    }
    written: dict[str, bool] = {}
    after = {*batch.text(number).splitlines()}
    for change in changes_of(batch.connection, number) if devices else ():
        if change.before.text is None:
            continue
        before = {*change.before.text.splitlines()}
        for line in before ^ after if change.device in devices else ():
            if line.strip():
                written.setdefault(line, line in after)  # the newest change comes first
        after = before
    return written


def _replaced_lines(
    batch: WriteBatch, number: int, command: CompareSave
) -> tuple[TextConflict, ...]:
    """Return the places where the file has just replaced a line that another device
    wrote after the save.
    """
    text = batch.text(number)
    changes = changes_of(batch.connection, number)
    edits = [(e, e.before.text) for e in changes if e.before.text is not None]
    if len(edits) < 2 or edits[0][0].device != OWN_DEVICE or text != command.text:
        return ()
    written, after = set[str](), {*edits[0][1].splitlines()}
    for change, before_text in edits[1:]:
        before = {*before_text.splitlines()}
        if change.device != OWN_DEVICE and change.time_ms > command.saved_ms:
            written |= after - before
        after = before
    written -= {*text.splitlines(), ""}
    return tuple(
        each
        for each in differences(text, edits[0][1])
        if not written.isdisjoint(each.sides[1].splitlines())
    )
