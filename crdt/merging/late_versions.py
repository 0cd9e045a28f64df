"""Handles an edit that arrives after its base is forgotten, as after a restore.

The receiver cannot rebuild the author's text, so Yjs merges the edit by letters. But
the author still has the base. So the two cooperate:

1. The receiver lists every changed passage as a conflict, whose second side is its own
   text. These records name the author's first late envelope.
2. The author takes the receiver's text from the records, merges it three-way, writes
   the result as a new version, and removes the records. A device that took over the
   author's store answers in its place.

If the author never answers, the conflicts stay for a person to settle.
"""

from collections.abc import Sequence
from contextlib import suppress
from itertools import takewhile

from crdt.errors import PeerError
from crdt.merging.conflict_records import (
    ConflictRecord,
    ConflictText,
    differences,
    with_side,
)
from crdt.merging.conflict_tracking import relocated
from crdt.merging.results import (
    MergedText,
    SideAuthor,
    TextConflict,
    narrowed,
    with_authors,
)
from crdt.merging.text_merge import merge_texts
from crdt.merging.version_graph import GapError, VersionGraph, members
from crdt.merging.version_history import Meeting, TextHistory
from crdt.yjs.versions import VersionKind


def late_conflicts(
    history: TextHistory, text: str, records: Sequence[ConflictRecord]
) -> tuple[MergedText, int]:
    """Return `text` with a conflict wherever late versions have changed it.

    `records` are the conflict records of earlier late versions. The number is the
    sequence of the first late envelope; 0 if several devices were late, as none can
    answer for the others.
    """
    graph = history.graph
    known = 0
    for at in members(graph.everything & ~graph.late):
        known |= graph.with_past(at)
    late = [graph.versions[at] for at in members(graph.everything & ~known)]
    if not late:
        raise GapError
    heads = graph.heads(known & ~graph.late)
    own = graph.text(heads[0]) if len(heads) == 1 else history.together(known).text
    own = with_side(own, _open_in(own, records), 1)
    is_one_author = len({each.device for each in late}) == 1
    first = history.author_of(late[0]) if is_one_author else SideAuthor()
    authors = first, history.author_of(graph.versions[heads[0]])
    merged = with_authors(MergedText(text, None, (*differences(text, own),)), *authors)
    can_answer = is_one_author and all(e.authors[0][0] == first[0] for e in records)
    sequence = min([late[-1].sequence, *(each.late for each in records)])
    return merged, sequence if can_answer else 0


def own_version(history: TextHistory, text: str, me: int) -> str | None:
    """Return the last text of device `me`, if Yjs has mixed it into another `text`.

    It is kept as a conflict copy if nothing better can be computed.
    """
    # The other graph may have used up its budget.
    graph = VersionGraph(history.graph.versions)
    heads = graph.heads(graph.everything)
    with suppress(GapError, PeerError):
        own = (graph.text(at) for at in heads if graph.versions[at].device == me)
        return next((each for each in own if each != text), None)
    return None


def answer(
    history: TextHistory,
    outcome: Meeting,
    records: Sequence[ConflictRecord],
    mine: tuple[int, int],
) -> Meeting:
    """Redo a merge for a peer that had forgotten the base of this store's edits. The
    peer's text is rebuilt from its conflict `records`. Return `outcome` if no
    correction is needed.

    `mine` are the device that the records name, and this device.
    """
    graph, merged = history.graph, outcome.merged
    sequence = min(each.late for each in records)
    # A version has the sequence of the first envelope that was sealed with it.
    own = {
        each.sequence: at
        for at, each in reversed([*enumerate(graph.versions)])
        if each.device == mine[0] and 0 < each.sequence <= sequence
    }
    has_base, first = bool(own), own[max(own)] if own else 0
    is_local = [each.device in mine for each in graph.versions]
    run = takewhile(is_local.__getitem__, range(first, len(is_local)))
    if (last := max(run, default=None)) is None:
        raise GapError
    foreign = (at for at, each in enumerate(is_local) if not each)
    later = (at for at in foreign if graph.pasts[at] >> first & 1)
    is_unmixed = has_base and all(_is_right_merge(history, at) for at in later)
    if is_unmixed or (not has_base and graph.text(last) == merged.text):
        return outcome
    tracked = [each for _, each in history.tracked(records, merged.text)]
    theirs = with_side(merged.text, [*_open_in(merged.text, records), *tracked], 1)
    texts = sorted(((graph.text(last), 0), (theirs, 1)))
    (one, side), (two, _) = texts
    if has_base:
        new = merge_texts(history.together(graph.pasts[first]).text, one, two)
    else:
        new = MergedText(one, two if one != two else None)
    authors = records[0].authors[side], records[0].authors[1 - side]
    conflicts = (
        *with_authors(new, *authors).conflicts,
        *relocated(merged.conflicts, merged.text, new.text),
    )
    new = new._replace(conflicts=conflicts, other=new.other or merged.other)
    return Meeting(new, is_correction=True, base_size=sequence)


def _is_right_merge(history: TextHistory, at: int) -> bool:
    """Whether a version is a merge with the result that this device computes too."""
    graph = history.graph
    with suppress(GapError):
        if graph.versions[at].kind is VersionKind.MERGE:
            return graph.text(at) == history.together(graph.pasts[at]).text
    return False


def _open_in(text: str, records: Sequence[ConflictRecord]) -> list[TextConflict]:
    return [*map(narrowed, filter(None, map(ConflictText(text).find, records)))]
