"""Converts the hiding of posts by id, which ended with a change of their title."""

from contextlib import suppress

from consensus.records.moderation import HidePost, newest_by_slot, slot_of
from crdt.circle_records.items import ItemKind
from crdt.errors import ConflictError, StoreError
from daemon.circles.records.deciding import signed_decisions
from daemon.circles.records.records import CircleRecords


async def hide_by_reference(records: CircleRecords) -> None:
    """As an admin, sign a `HidePost` for each post that is hidden only by its id."""
    sets = records.sets
    decided = newest_by_slot(sets.moderation_records)
    posts = map(sets.maps[ItemKind.CONTRIBUTION].find, sets.moderation.hidden)
    wanted = (
        HidePost(e.author, e.slot, is_hidden=True) for e in posts if e is not None
    )
    due = [each for each in wanted if slot_of(each) not in decided]
    if due and records.author in sets.founders:
        # The posts are still hidden if this fails, and the next start tries again.
        with suppress(ConflictError, StoreError):
            # With the smallest sequence, they lose against every real decision.
            signed = signed_decisions(records.identity, sets, due, now_ms=0)
            await records.keep(ItemKind.MODERATION, signed)
