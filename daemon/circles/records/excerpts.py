"""Reads, writes and erases the texts of one circle: excerpts and their whole notes.

Specification: docs/protocol/excerpt.md and whole-note.md. Rules of this file:

1. The sets have a text only while its post is live and not hidden. A text is deleted in
   the transaction that deletes its post, and a whole note also with its excerpt.
2. Other people's texts are stored only while they are in the sets. This person's own
   stay with their post, so that they return when a hiding or a removal is undone.
3. Only `CircleRecords` calls the methods that write, one at a time.
"""

import asyncio
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from operator import attrgetter
from typing import Final

import msgspec

from consensus.circle_sets.forms import place_of_text
from consensus.circle_sets.sets import RecordSets
from consensus.records.contribution import (
    MOST_RETRACTION_BYTES,
    Contribution,
    Reference,
    next_sequence,
)
from consensus.records.excerpt import (
    MAX_LINKS,
    POST_IN_RECORD,
    Excerpt,
    check_excerpt_text,
    decode_excerpt,
    sign_excerpt,
    write_excerpt,
)
from consensus.records.whole_note import (
    WholeNote,
    check_whole_note_text,
    decode_whole_note,
    sign_whole_note,
    write_whole_note,
)
from crdt.circle_records.items import TEXT_KINDS, Item, ItemKind
from crdt.circle_records.lww_map import LwwEntry, StoredItem
from crdt.keys.crypto import SIGNATURE_BYTES
from crdt.roster.circle_keys import CircleIdentity
from crdt.store.circles.circle_items import (
    delete_items,
    delete_texts,
    read_content_parts,
    read_contents_in,
    read_items_at,
    read_lww_entries,
    write_items,
)
from crdt.store.database import Connection
from daemon.circles.records.changes import RecordsChange
from daemon.circles.records.store import CircleStore

_AT_ONCE: Final = 500
"""How many texts are read at once; other requests are served in between."""


class ExcerptDraft(msgspec.Struct, frozen=True):
    """The excerpt, and optionally the whole note, for one of this person's posts."""

    post: Contribution
    text: str
    parent: Reference | None = None
    links: Sequence[Reference] = ()
    whole: str | None = None
    """The whole note; None or an empty text withdraws an earlier one."""


class StoredTexts:
    """The excerpts and whole notes of one circle in the store."""

    def __init__(
        self,
        identity: CircleIdentity,
        sets: RecordSets,
        store: CircleStore,
        notify: Callable[[RecordsChange], None],
    ) -> None:
        self._identity = identity
        self._sets = sets
        self._store = store
        self._notify = notify
        self._followed: tuple[frozenset[bytes], frozenset[bytes]] | None = None
        """The members and hidden post ids for which the store was last updated."""

    async def excerpts(self, posts: Iterable[bytes]) -> dict[bytes, Excerpt]:
        """Return the excerpts of live, visible posts, by the id of the post."""
        found = await self._read(posts, ItemKind.EXCERPT, _excerpt)
        return {each.post: each for each in found if not each.is_empty}

    async def whole_notes(self, posts: Iterable[bytes]) -> dict[bytes, str]:
        """Return the whole notes of live, visible posts, by the id of the post."""
        found = await self._read(posts, ItemKind.WHOLE_NOTE, _whole_note)
        return {each.post: each.text for each in found}

    async def own(
        self, posts: Sequence[Contribution]
    ) -> tuple[dict[bytes, Excerpt], dict[bytes, str]]:
        """Return the excerpts and whole notes of this person's live posts, hidden ones
        too, by the id of the post.
        """
        circle, author = self._identity.circle, self._identity.author_key
        ids = {each.reference: each.id for each in posts}

        def read[Text: (Excerpt, WholeNote)](
            connection: Connection, kind: ItemKind, decode: Callable[[bytes], Text]
        ) -> list[Text]:
            found = read_contents_in(connection, circle, kind, author, ids)
            texts = ((slot, decode(content)) for slot, content in found.items())
            return [text for slot, text in texts if text.post == ids[slot]]

        excerpts = await self._store.read(lambda e: read(e, ItemKind.EXCERPT, _excerpt))
        notes = await self._store.read(
            lambda e: read(e, ItemKind.WHOLE_NOTE, _whole_note)
        )
        return (
            {each.post: each for each in excerpts if not each.is_empty},
            {each.post: each.text for each in notes},
        )

    async def put(self, drafts: Iterable[ExcerptDraft], now_ms: int) -> None:
        """Sign and store changed drafts. Their posts must be live and the user's."""
        by_slot = {each.post.reference: each for each in drafts}
        circle, author = self._identity.circle, self._identity.author_key
        named = {*by_slot}
        for each in by_slot.values():
            check_excerpt_text(each.text)
            check_whole_note_text(each.whole or "")
            named.update(each.links, () if each.parent is None else [each.parent])

        def read(connection: Connection) -> list[dict[bytes, bytes]]:
            return [
                read_contents_in(connection, circle, kind, author, by_slot)
                for kind in TEXT_KINDS
            ]

        posts = await self._store.read(
            lambda connection: read_contents_in(
                connection, circle, ItemKind.CONTRIBUTION, author, named
            )
        )
        live = {slot for slot, content in posts.items() if _is_live(content)}
        excerpts, notes = await self._store.read(read)
        rows = await asyncio.to_thread(
            self._signed, by_slot.values(), live, excerpts, notes, now_ms
        )
        if not rows:
            return

        def write(connection: Connection) -> None:
            delete_texts(connection, circle, TEXT_KINDS, [each.entry for each in rows])
            write_items(connection, circle, rows)

        await self._store.write(write)
        visible = self._sets.visible
        shown = [each for each in rows if by_slot[each.entry.slot].post.id in visible]
        for kind in TEXT_KINDS:
            new = [each for each in shown if each.kind is kind]
            self._sets.load_places((each.entry for each in new), kind)
            self._announce([Item(kind, each.entry.name, each.content) for each in new])

    async def follow(self) -> None:
        """Update the sets and stored texts for the current members and hidden posts."""
        now = self._sets.members, self._sets.moderation.hidden
        if now != self._followed:
            await self._follow()
            self._followed = now

    async def _follow(self) -> None:
        store, circle, kind = self._store, self._identity.circle, ItemKind.EXCERPT
        rows = await store.read(
            lambda each: read_content_parts(each, circle, kind, POST_IN_RECORD)
        )
        back, stray = self._sorted_out(rows)
        if back:
            notes = await store.read(
                lambda each: read_lww_entries(each, circle, ItemKind.WHOLE_NOTE)
            )
            version = attrgetter("author", "slot", "sequence")
            excerpts = set(map(version, back))
            notes = [each for each in notes if version(each) in excerpts]
            self._sets.load_places(back, kind)
            self._sets.load_places(notes, ItemKind.WHOLE_NOTE)
            if self._followed is not None:
                await self._announce_stored(kind, back)
                await self._announce_stored(ItemKind.WHOLE_NOTE, notes)
        if stray:
            await store.write(lambda each: delete_items(each, circle, kind, stray))

    def _sorted_out(
        self, rows: Iterable[tuple[LwwEntry, bytes]]
    ) -> tuple[list[LwwEntry], list[LwwEntry]]:
        """Return the stored excerpts that the set lacks, and those to be erased."""
        sets, me = self._sets, self._identity.author_key
        held, posts = sets.maps[ItemKind.EXCERPT], sets.maps[ItemKind.CONTRIBUTION]
        hidden = sets.moderation.hidden
        back: list[LwwEntry] = []
        stray: list[LwwEntry] = []
        for entry, post in rows:
            if entry.name.id in held or (entry.author == me and me not in sets.members):
                continue
            # The store may still have the excerpt of a post that was replaced.
            stands = post in posts
            if stands and post not in hidden:
                back.append(entry)
            elif not stands or entry.author != me:
                stray.append(entry)
        return back, stray

    async def _read[Text: (Excerpt, WholeNote)](
        self, posts: Iterable[bytes], kind: ItemKind, decode: Callable[[bytes], Text]
    ) -> list[Text]:
        identities = list(posts)
        found: list[Text] = []
        for start in range(0, len(identities), _AT_ONCE):
            some = identities[start : start + _AT_ONCE]
            found += await self._read_batch(some, kind, decode)
        # A post may have gone while the others were read.
        visible = self._sets.visible
        return [each for each in found if each.post in visible]

    async def _read_batch[Text: (Excerpt, WholeNote)](
        self, posts: Sequence[bytes], kind: ItemKind, decode: Callable[[bytes], Text]
    ) -> list[Text]:
        sets, circle = self._sets, self._identity.circle
        found = map(sets.maps[ItemKind.CONTRIBUTION].find, posts)
        standing = [each for each in found if each is not None]
        places = sets.in_slots_of(standing, kind)
        if not places:
            return []

        def read(connection: Connection) -> tuple[list[Item], list[Item]]:
            return (
                read_items_at(connection, circle, ItemKind.CONTRIBUTION, standing),
                read_items_at(connection, circle, kind, places),
            )

        contributions, items = await self._store.read(read)
        live = {each.name.id for each in contributions if _is_live(each.content)}
        texts = await asyncio.to_thread(lambda: [decode(e.content) for e in items])
        return [each for each in texts if each.post in live]

    def _signed(
        self,
        drafts: Iterable[ExcerptDraft],
        live: Collection[Reference],
        excerpts: Mapping[Reference, bytes],
        notes: Mapping[Reference, bytes],
        now_ms: int,
    ) -> list[StoredItem]:
        """Sign records for the drafts that differ from the stored `excerpts` and whole
        `notes`. Drafts of posts that are not `live` are skipped.
        """
        key = self._identity.author.signing_key()
        rows = []
        for draft in drafts:
            slot = draft.post.reference
            before = _excerpt(excerpts[slot]) if slot in excerpts else None
            whole_before = _whole_note(notes[slot]).text if slot in notes else ""
            excerpt = _next_excerpt(draft, live, before, whole_before, now_ms)
            if excerpt is None:
                continue
            signed = excerpt.encoded + sign_excerpt(key, excerpt)
            rows.append(StoredItem(ItemKind.EXCERPT, place_of_text(excerpt), signed))
            if draft.whole:
                note = write_whole_note(excerpt, draft.whole)
                signed = note.encoded + sign_whole_note(key, note)
                rows.append(
                    StoredItem(ItemKind.WHOLE_NOTE, place_of_text(note), signed)
                )
        return rows

    async def _announce_stored(self, kind: ItemKind, places: list[LwwEntry]) -> None:
        store, circle = self._store, self._identity.circle
        items = await store.read(lambda each: read_items_at(each, circle, kind, places))
        self._announce(items)

    def _announce(self, items: Sequence[Item]) -> None:
        if items:
            self._notify(RecordsChange(items[0].kind, items))


def _next_excerpt(
    draft: ExcerptDraft,
    live: Collection[Reference],
    before: Excerpt | None,
    whole_before: str,
    now_ms: int,
) -> Excerpt | None:
    """Build a draft's excerpt record; None if unchanged, or its post is not `live`.

    Each change of the whole note needs a new excerpt, which withdraws the former one.
    """
    own = draft.post.reference
    if own not in live:
        return None
    parent = draft.parent if draft.parent in live and draft.parent != own else None
    posted = (each for each in draft.links if each in live and each != own)
    links = list(dict.fromkeys(posted))[:MAX_LINKS]
    said = (before.text, before.parent, sorted(before.links)) if before else None
    is_same = (draft.text, parent, sorted(links)) == (said or ("", None, []))
    if is_same and (draft.whole or "") == whole_before:
        return None
    # Use the clock, so that the later of two concurrent edits wins.
    sequence = max(next_sequence(before.sequence if before else 0), now_ms)
    return write_excerpt(draft.post, sequence, draft.text, parent, links)


def _excerpt(content: bytes) -> Excerpt:
    return decode_excerpt(content[:-SIGNATURE_BYTES])


def _whole_note(content: bytes) -> WholeNote:
    return decode_whole_note(content[:-SIGNATURE_BYTES])


def _is_live(contribution: bytes) -> bool:
    return len(contribution) > MOST_RETRACTION_BYTES + SIGNATURE_BYTES
