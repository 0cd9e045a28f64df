"""Yjs documents of shards and bodies. Only this file uses the library pycrdt.

Rules of this file:
1. `crdt.yjs.update` parses every update from outside before pycrdt sees it.
2. Nothing waits in a document: an update is applied only if the document has all to
   which it refers. A part that waited would be judged by what others write later, and
   would be lost when the document is saved.
3. One thread at a time uses a document.
4. Nothing observes a document, as a callback would keep it in memory for ever (pycrdt
   issue 421). `_Edit` compares the states before and after an edit instead.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from collections.abc import Set as AbstractSet
from itertools import islice
from typing import Any, Final

import msgspec
import pycrdt

from crdt.errors import ForgedError, MalformedError, UnfoundedError
from crdt.ids import FIRST_DERIVED_CLIENT, NodeKey
from crdt.yjs.derived_clients import (
    DRAFT_CLIENT,
    MAX_DERIVED,
    first_text,
    is_derived,
)
from crdt.yjs.draft_ids import DraftIds
from crdt.yjs.library_state import added_deletes, read_state
from crdt.yjs.masks import is_mask, own_key, unmasked
from crdt.yjs.order import AuthorText, check_whole
from crdt.yjs.profile import BODY, BODY_TEXT, EDGES, NODES, SHARD
from crdt.yjs.rewrite import Deletes, encode_deletes, merged_deletes, new_deletes
from crdt.yjs.seams import Seam, kept_apart
from crdt.yjs.structs import ItemId, ParsedStructs, TextItem, read_clients
from crdt.yjs.text_difference import TextChange, difference
from crdt.yjs.update import (
    EMPTY_UPDATE,
    MAX_STRUCTS,
    ParsedUpdate,
    parse,
)

type _AnyDocument = "pycrdt.Doc[pycrdt.Map[str]] | pycrdt.Doc[pycrdt.Text]"
_APPLIED_ALONE: Final = 30
"""An update with more items is merged into the text before the library loads both. So
the library takes the items in an order in which few are in each other's way."""
_NO_STRUCTS: Final = b"\0"
"""An empty struct section; followed by a delete set, it is a delete-only update."""
_AUTHORS: Final = 4
"""Number of recent authors whose view of the text a summary caches."""
_decode_map: Final = msgspec.json.Decoder(dict[str, Any]).decode


class _SavedDocument[Root: (pycrdt.Map[str], pycrdt.Text)]:
    """The methods for saving and comparing that shard and body documents share."""

    _document: pycrdt.Doc[Root]

    def clocks(self) -> dict[int, int]:
        """Return how far each client's changes are merged without a gap."""
        return read_state(self._document.get_state())

    def snapshot(self) -> bytes:
        """Return one update that makes this document."""
        return self._document.get_update()

    def state_vector(self) -> bytes:
        """Return how far each client's changes are merged, as Yjs writes it."""
        return self._document.get_state()


class ShardDocument(_SavedDocument["pycrdt.Map[str]"]):
    """One shard in memory: its map of nodes and its map of edges."""

    def __init__(self, client_id: int, updates: Iterable[bytes]) -> None:
        """Build the document from its updates, in order.

        Raises `MalformedError` if one of them does not apply.
        """
        self._document: pycrdt.Doc[pycrdt.Map[str]] = pycrdt.Doc(client_id=client_id)
        self._maps: dict[str, pycrdt.Map[str]] = {
            name: self._document.get(name, type=pycrdt.Map) for name in (NODES, EDGES)
        }
        for update in updates:
            self.apply(update)

    def apply(self, update: bytes) -> None:
        """Merge an update that the parser accepted and that fits.

        Raises `MalformedError` if it does not apply.
        """
        _apply(self._document, update)

    def write(
        self,
        entries: Sequence[tuple[str, str, str]],
        deleted: Sequence[tuple[str, str]] = (),
    ) -> bytes:
        """Set (map, key, value) entries and delete others; return the update."""
        edit = _Edit(self._document)
        with self._document.transaction():
            for name, key in deleted:
                del self._maps[name][key]
            for name, key, value in entries:
                self._maps[name][key] = value
        return edit.update()

    def entries(self) -> dict[str, dict[str, str]]:
        """Return all entries by map and own key; see `crdt.yjs.masks`."""
        return {name: unmasked(each) for name, each in self.stored().items()}

    def has_shadowed(self) -> bool:
        """Whether a masked entry has lost to another one, and is still stored."""
        return any(len(unmasked(each)) < len(each) for each in self.stored().values())

    def own_keys(self, stored: Iterable[tuple[str, str]]) -> set[tuple[str, str]]:
        """Turn (map name, Yjs key) pairs into (map name, own key), omitting masks whose
        entries are deleted.
        """
        return {
            (name, own_key(key, self._maps[name][key]) if is_mask(key) else key)
            for name, key in stored
            if not is_mask(key) or key in self._maps[name]
        }

    def stored(self) -> dict[str, dict[str, str]]:
        """Return the Yjs maps, without values that are not strings."""
        # One JSON text for the whole map: item by item, pycrdt takes ten times as long.
        return {
            name: {
                key: value
                for key, value in _decode_map(str(content)).items()
                if isinstance(value, str)
            }
            for name, content in self._maps.items()
        }

    def entries_of(self, client: int) -> dict[str, dict[str, str]]:
        """Return the entries of which a client wrote the present value."""
        others = {
            each: [(0, end)] for each, end in self.clocks().items() if each != client
        }
        deletion = _NO_STRUCTS + encode_deletes(others)
        return ShardDocument(client, [self.snapshot(), deletion]).entries()

    def has_replaced(self, entries: Sequence[ItemId]) -> bool:
        """Whether one of these entries is not the newest of its key any more."""
        if not entries:
            return False
        deletes = parse(_NO_STRUCTS + _delete_set(self._document), SHARD).deletes
        return any(
            first <= clock < end
            for client, clock in entries
            for first, end in deletes.get(client, ())
        )

    def difference(self, state_vector: bytes) -> bytes:
        """Return an update with all that a document of this state lacks."""
        return self._document.get_update(state_vector)

    def snapshot_with(self, update: bytes) -> bytes:
        """Return a snapshot with what is new in an update, without applying it."""
        new = pycrdt.get_update(update, self._document.get_state())
        return merge([self.snapshot(), new])


class BodyDocument(_SavedDocument["pycrdt.Text"]):
    """The body (long text) of one node in memory."""

    def __init__(
        self,
        client_id: int,
        updates: Iterable[bytes],
        summary: BodySummary | None = None,
    ) -> None:
        """Build the body from its updates, in order.

        `summary` is that of an earlier document of the same updates, if there is one.
        """
        self._client_id = client_id
        self._updates = list(updates)
        self._summary = summary
        self._items: Sequence[TextItem] | None = None
        self._clocks: dict[int, int] | None = None
        """The cached state vector. Reading it is slow, as each save adds a client."""
        self._draft: tuple[BodyDocument, DraftIds] | None = None
        """The draft document of the last change, if that was a `put`."""
        self._string: str | None = None
        """The text, if it was read since the last update."""
        self.begin_change()
        self._load(self._updates)

    def begin_change(self) -> None:
        """Reset the writers and updates that are tracked for the current change."""
        self.writers: set[int] = set()
        """The client ids that wrote in this change, including content-derived ids of
        insertions that the body already had.
        """
        self.regular_updates: list[bytes] | None = []
        """The updates of this change; None unless all are regular.

        A regular update is wholly new, and inserts only between neighbours that were
        adjacent for its author: any Yjs client could have written it."""
        self._inserted: Sequence[TextItem] = ()
        """The first `MAX_DERIVED` items that the last remote update inserted by saving
        a whole text.
        """

    def clocks(self) -> dict[int, int]:
        """Return how far each client's changes are merged without a gap."""
        if self._clocks is None:
            self._clocks = super().clocks()
        return self._clocks.copy()

    def _load(self, updates: Iterable[bytes]) -> None:
        self._document: pycrdt.Doc[pycrdt.Text] = pycrdt.Doc(client_id=self._client_id)
        self._text: pycrdt.Text = self._document.get(BODY_TEXT, type=pycrdt.Text)
        for update in updates:
            _apply(self._document, update)

    @property
    def summary(self) -> BodySummary:
        """A summary of all its updates, computed once and then kept up to date."""
        if self._summary is None:
            merged = merge(self._updates) if self._updates else EMPTY_UPDATE
            parsed = parse(merged, BODY)
            self._items = parsed.items
            self._summary = BodySummary(set(parsed.pair_halves), dict(parsed.deletes))
        return self._summary

    def is_inside_character(self, state: Mapping[int, int]) -> bool:
        """Whether this state vector ends between the two halves of a character."""
        return not self.summary.halves.isdisjoint(state.items())

    def apply(
        self,
        update: bytes,
        own: Collection[int] | None = (),
        parsed: ParsedUpdate | None = None,
    ) -> None:
        """Merge an update of another device, of which a part may be there already.

        `own` are the client ids under which its author wrote before: a device with its
        editors. Those of its new items are added. It is None for several authors.
        `parsed` is the result of `parse` for this update, if the caller has it.

        Raises `UnfoundedError` if it refers to something that the document lacks, and
        `ForgedError` if it writes under the client id of this device. Raises
        `MalformedError` if it does not apply, if it would keep the library busy, or if
        it would split a character of the text, after which pycrdt counts clocks
        wrongly.
        """
        parsed = parsed or parse(update, BODY)
        self._check(parsed, {self._client_id})
        # A change that others made, too, is judged as if it were new: the verdict must
        # not depend on whose came first.
        again = {client for client in parsed.clients if is_derived(client)}
        known = self.clocks()
        is_adjacent = self._check_work(update, _new_items(parsed, known, again), own)
        self._merge(update, parsed, is_adjacent=is_adjacent)
        self.writers |= again
        new = {e for e in again if e not in known and e not in self.summary.deletes}
        inserted = (item for item in parsed.items if item[0] in new)
        self._inserted = [*islice(inserted, MAX_DERIVED)]

    def edit(self, updates: Sequence[bytes], own: Collection[int] = ()) -> list[bytes]:
        """Merge updates of Yjs clients; return only what was new in them.

        A client that connects again repeats every deletion that it ever made or saw,
        and may repeat text. No editor may write under the client id of a device. `own`
        is as in `apply`: no other device refuses what this one accepts. Raises
        `MalformedError` or `ForgedError`; the caller then drops the document.
        """
        news = []
        for update in updates:
            parsed = parse(update, BODY)
            written = parsed.clients.keys()
            self._check(
                parsed, {each for each in written if each >= FIRST_DERIVED_CLIENT}
            )
            deletes = new_deletes(parsed.deletes, self.summary.deletes)
            known = self.clocks()
            if deletes or parsed.has_structs_beyond(known):
                is_adjacent = self._check_work(update, _new_items(parsed, known), own)
                before = None if parsed.is_next(known) else self.state_vector()
                self._merge(update, parsed, is_adjacent=is_adjacent)
                structs = (
                    update[: parsed.deletes_at]
                    if before is None
                    else self._structs(before)
                )
                news.append(structs + encode_deletes(deletes))
        return news

    def _check(self, update: ParsedUpdate, owners: AbstractSet[int]) -> None:
        state = self.clocks()
        if update.has_structs_beyond(state, owners):
            message = "An update of a body writes under the client id of a device."
            raise ForgedError(message)
        if not update.fits(state):
            message = "An update of a body refers to text that is not there."
            raise UnfoundedError(message)
        if update.splits_pair(self.summary.halves, state):
            message = "An update of a body splits a character; it was dropped."
            raise MalformedError(message)

    def _check_work(
        self, update: bytes, new: Sequence[TextItem], own: Collection[int] | None
    ) -> bool:
        """Raise `MalformedError` if the library would need too long for the items.

        Returns whether they are known to stand between adjacent neighbours.
        """
        if not new:
            return True
        summary = self.summary
        authors = frozenset(() if own is None else (*own, *(item[0] for item in new)))
        if not authors:
            summary.authors.clear()
            check_whole(parse(merge([*self._updates, update]), BODY).items)
            return False
        author = self._author_text(authors)
        is_adjacent = author.write(new, authors)
        for other in summary.authors:
            if other is not author:
                other.offer(new)
        return is_adjacent

    def _author_text(self, own: frozenset[int]) -> AuthorText:
        """Return the cached model of the text as the author with these ids knew it."""
        authors = self.summary.authors
        for author in authors:
            if author.own <= own:
                return author
        if self._items is None:
            self._items = parse(merge(self._updates), BODY).items
        authors.append(AuthorText(self._items, own))
        del authors[:-_AUTHORS]
        return authors[-1]

    def _merge(self, update: bytes, parsed: ParsedUpdate, *, is_adjacent: bool) -> None:
        state = self.clocks()
        is_large = len(parsed.items) > _APPLIED_ALONE
        is_whole = parsed.is_next(state) and not parsed.has_skips
        is_regular = is_adjacent and is_whole and not is_large
        if not is_regular:
            # Without what is known: it may have another content here.
            update = pycrdt.get_update(update, self.state_vector())
        if is_large:
            self._load([merge([*self._updates, update])])
        else:
            _apply(self._document, update)
        self._note(update, parsed, is_regular=is_regular)
        self.writers |= {
            client
            for client, (_, end) in parsed.clients.items()
            if end > state.get(client, 0)
        }

    def _structs(self, state_vector: bytes) -> bytes:
        """Return the structs that this state lacks: an update without deletions."""
        update = self._document.get_update(state_vector)
        return update[: read_clients(update, BODY, MAX_STRUCTS, ParsedStructs())]

    def text(self) -> str:
        if self._string is None:
            self._string = str(self._text)
        return self._string

    def text_apart(self) -> str:
        """Return the text, with separators around the last update's insertions.

        `crdt.yjs.seams` says where that is needed.
        """
        text = self.text()
        if not self._inserted:  # letters that somebody types come often
            return text
        encoded = text.encode()

        def place(item: ItemId) -> int:
            """Return at which byte an element is, or was, if a run begins with it.

            The library counts bytes up to a run, and UTF-16 units inside of it.
            """
            found = {"item": {"client": item[0], "clock": item[1]}, "assoc": 0}
            return pycrdt.StickyIndex.from_json(found, self._text).get_index()

        seams: list[tuple[int, int, int]] = []
        for client, clock, length, left, right in self._inserted:
            start = place((client, clock))
            end = start + _utf8_length(encoded[start : start + 3 * length], length)
            last = len(encoded) if right is None else place(right)
            if end < last or _may_join(encoded, end):
                seams.append((end, start, last))
            # Text that others wrote before it is checked by those who receive it later.
            if left is not None and place(left) == start and _may_join(encoded, start):
                seams.append((start, 0, 0))
        at = _character_places(encoded, {place for seam in seams for place in seam})
        return kept_apart(text, [Seam(*map(at.__getitem__, each)) for each in seams])

    def text_without(self, elements: Deletes) -> str:
        """Return the text as it would be without these letters."""
        deletion = _NO_STRUCTS + encode_deletes(elements)
        return BodyDocument(self._client_id, [self.snapshot(), deletion]).text()

    def put(self, text: str, key: NodeKey) -> bytes:
        """Change the text of a node to `text` and return the update.

        It is the same as that of any other device that makes the same change of the
        same text. `crdt.yjs.derived_clients` explains how.
        """
        draft = self._draft
        if self._updates:
            draft = draft or (BodyDocument(DRAFT_CLIENT, self._updates), DraftIds())
            document, ids = draft
            update = ids.derive(document._write(text), key)  # noqa: SLF001  # of the same class
        else:
            update = first_text(text, key)
        parsed = parse(update, BODY)
        if parsed.has_structs_beyond({}, self.clocks()):
            return self.replace(text)
        self.add_own(update, parsed)
        self._draft = draft
        return update

    def add_own(self, update: bytes, parsed: ParsedUpdate | None = None) -> None:
        """Apply an update that this device has made for this document."""
        parsed = parsed or parse(update, BODY)
        is_next = parsed.is_next(self.clocks())
        _apply(self._document, update)
        self.writers |= parsed.clients.keys()
        self._add(update, parsed, is_regular=is_next)

    def prepend(self, text: str) -> bytes:
        """Insert a text at the beginning of a draft, and return the update."""
        edit = _Edit(self._document)
        self._clocks = self._string = None
        if text:
            self._text.insert(0, text)
        return edit.update()

    def replace(self, text: str) -> bytes:
        """Change the text to `text` and return the update.

        Only what differs is replaced, so that an edit by somebody else at the same time
        keeps its place.
        """
        update = self._write(text)
        self._add(update, parse(update, BODY), is_regular=True)
        return update

    def _write(self, text: str) -> bytes:
        old = self.text()
        changes = difference(old, text)
        may_delete = any(each.start < each.end for each in changes)
        edit = _Edit(self._document, may_delete=may_delete)
        # The library counts bytes of UTF-8.
        places = _byte_places(old, changes)
        with self._document.transaction():
            for change, (start, end) in zip(
                reversed(changes), reversed(places), strict=True
            ):
                first = len(old[change.start : change.start + 1].encode())
                # What replaces a word is written inside it. So it stays between what
                # others write before the word, and what they write behind it.
                inside = start + first if start + first < end else start
                if change.text:
                    self._text.insert(inside, change.text)
                size = len(change.text.encode())
                for part in ((inside + size, end + size), (start, inside)):
                    if part[0] < part[1]:
                        del self._text[slice(*part)]
        self._string = text
        return edit.update()

    def _add(self, update: bytes, parsed: ParsedUpdate, *, is_regular: bool) -> None:
        """Track a local update that the document already has."""
        for author in self.summary.authors:
            author.offer(parsed.items)
        is_small = len(parsed.items) <= _APPLIED_ALONE
        self._note(update, parsed, is_regular=is_regular and is_small)

    def _note(self, update: bytes, parsed: ParsedUpdate, *, is_regular: bool) -> None:
        """Track a local or remote update that the document already has."""
        self.summary.add(parsed)
        self._updates.append(update)
        self._items = self._draft = self._string = None
        if not is_regular:
            self._clocks = self.regular_updates = None
            return
        if self._clocks is not None:
            self._clocks |= {each: end for each, (_, end) in parsed.clients.items()}
        if self.regular_updates is not None:
            self.regular_updates.append(update)

    def difference(self, state_vector: bytes) -> bytes:
        """Return an update with all that this state vector lacks.

        The caller has decoded the state vector, and has checked it by
        `is_inside_character`.
        """
        return self._document.get_update(state_vector)


def merge(updates: Sequence[bytes]) -> bytes:
    """Join updates into one."""
    return pycrdt.merge_updates(*updates)


class BodySummary(msgspec.Struct):
    """The facts about a body that are needed to validate later updates."""

    halves: set[ItemId]
    """Second halves of the surrogate pairs in the text."""
    deletes: dict[int, Sequence[tuple[int, int]]]
    authors: list[AuthorText] = []
    """The text as each recent author knew it, to validate their next updates."""

    @property
    def size(self) -> int:
        """The approximate memory use in bytes."""
        pairs = len(self.halves) + sum(map(len, self.deletes.values()))
        return 160 * pairs + sum(author.size for author in self.authors)

    def add(self, update: ParsedUpdate) -> None:
        """Extend the summary by an update."""
        self.halves |= update.pair_halves
        self.deletes |= merged_deletes(update.deletes, self.deletes)


class _Edit:
    """Computes the update of a local edit from the states before and after it."""

    def __init__(self, document: _AnyDocument, *, may_delete: bool = True) -> None:
        """Record the state before an edit. Only bodies may pass `may_delete=False`."""
        self._document = document
        self._state = document.get_state()
        self._deletes = _delete_set(document) if may_delete else None

    def update(self) -> bytes:
        """Return the update with all changes since this object was made."""
        update = self._document.get_update(self._state)
        if self._deletes is None:
            end = read_clients(update, BODY, MAX_STRUCTS, ParsedStructs())
            return update[:end] + encode_deletes({})
        deletes = _delete_set(self._document)
        structs = update[: len(update) - len(deletes)]
        return structs + encode_deletes(added_deletes(deletes, self._deletes))


def _delete_set(document: _AnyDocument) -> bytes:
    """Return every deletion of a document, encoded."""
    return document.get_update(document.get_state())[len(_NO_STRUCTS) :]


def _new_items(
    update: ParsedUpdate, state: Mapping[int, int], again: Collection[int] = ()
) -> Sequence[TextItem]:
    """Return the items that this state lacks, and all of the clients in `again`."""
    return [
        item
        for item in update.items
        if item[1] + item[2] > state.get(item[0], 0) or item[0] in again
    ]


def _apply(document: _AnyDocument, update: bytes) -> None:
    try:
        document.apply_update(update)
    except BaseException as error:
        # pycrdt turns a Rust panic into a BaseException of its own. The caller drops
        # the document after any failure.
        if isinstance(error, KeyboardInterrupt | SystemExit):
            raise
        message = "An update was refused by the document it belongs to."
        raise MalformedError(message) from error


def _utf8_length(text: bytes, units: int) -> int:
    """Return the byte length of the first `units` UTF-16 code units of a UTF-8 text."""
    found = text.decode(errors="ignore").encode("utf-16-le")[: 2 * units]
    return len(found.decode("utf-16-le", errors="ignore").encode())


def _character_places(text: bytes, places: Iterable[int]) -> dict[int, int]:
    """Map byte offsets in a UTF-8 text to character offsets."""
    found: dict[int, int] = {}
    before = count = 0
    for place in sorted(places):
        # Ignore decoding errors, as a hostile update can cause any offset.
        count += len(text[before:place].decode(errors="ignore"))
        found[place], before = count, place
    return found


def _may_join(text: bytes, at: int) -> bool:
    """Whether there may be letters on both sides of a place in UTF-8."""
    sides = text[max(at - 1, 0) : at + 1]
    return all(each > 127 or chr(each).isalnum() or each == ord("_") for each in sides)


def _byte_places(text: str, changes: Sequence[TextChange]) -> list[tuple[int, int]]:
    """Return where changes begin and end in the UTF-8 of a text."""
    places: list[tuple[int, int]] = []
    at = byte = 0
    for change in changes:
        start = byte + len(text[at : change.start].encode())
        end = start + len(text[change.start : change.end].encode())
        places.append((start, end))
        at, byte = change.end, end
    return places
