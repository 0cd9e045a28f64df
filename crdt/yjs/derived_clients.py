"""Derives Yjs client ids from the content of an edit, so that equal edits deduplicate.

Two offline devices can make the same edit, as when both import a folder or correct a
word. Under their own ids the text would have it twice. So an insertion made by saving a
whole text gets a client id that hashes it and its neighbours. Rules of this file:

1. A derived id belongs to nobody. Its sender sends exactly the bytes from which it is
   derived, all of them, from clock 0 on.
2. Neighbours are adjacent in the author's text, including deleted ones. So a deleted
   text gets a new id when it is inserted again.
3. If a neighbour gets a new id, so does the change: equal changes next to different
   characters are distinct.

Specification: docs/protocol/yjs-update.md, "Derived client ids".
"""

import hashlib
from collections.abc import Collection, Iterable, Iterator
from typing import Final

from crdt.errors import ForgedError
from crdt.ids import FIRST_DERIVED_CLIENT, FIRST_FORMER_CLIENT, NodeKey
from crdt.yjs.profile import BODY, BODY_TEXT, STRING
from crdt.yjs.rewrite import encode_deletes
from crdt.yjs.structs import ItemId, ParsedStructs, read_struct
from crdt.yjs.update import ParsedUpdate, parse
from crdt.yjs.varint import encode_number, read_number, read_text

DRAFT_CLIENT: Final = FIRST_DERIVED_CLIENT - 1
"""The client id of an insertion before it has its own."""
MAX_DERIVED: Final = 32
"""If an edit inserts in more places, all of them together have one client id."""
_FIRST: Final = bytes((STRING, 1, 1)) + BODY_TEXT.encode()
"""The header of the Yjs struct that inserts a string into an empty body."""
_NO_DELETES: Final = b"\0"
_LABEL: Final = b"fractality/1 client id of a change\0"
_NEIGHBOUR_LABEL: Final = b"fractality/1 renamed neighbour of a change\0"


def is_derived(client: int) -> bool:
    """Whether a client id is derived from the content of an edit."""
    return FIRST_DERIVED_CLIENT <= client < FIRST_FORMER_CLIENT


def derived_client(key: NodeKey, structs: bytes) -> int:
    """Return the client id for these structs in the body of a node."""
    digest = hashlib.sha256(_LABEL + key.encode() + b"\0" + structs).digest()
    return FIRST_DERIVED_CLIENT + int.from_bytes(digest[:6])


def renamed_client(client: int, neighbours: Iterable[tuple[ItemId, ItemId]]) -> int:
    """Return the new id of a change some of whose neighbours were renamed.

    `neighbours` are their ids (before, after). It does not matter whether they are
    renamed at once or one after the other.
    """
    moved = sum(_number(after) - _number(before) for before, after in neighbours)
    return FIRST_DERIVED_CLIENT + (client + moved) % (1 << 48)


def _number(neighbour: ItemId) -> int:
    data = b"".join(each.to_bytes(8) for each in neighbour)
    return int.from_bytes(hashlib.sha256(_NEIGHBOUR_LABEL + data).digest()[:6])


def derive(update: bytes, key: NodeKey) -> bytes:
    """Replace `DRAFT_CLIENT` in a body update by content-derived client ids."""
    count, at = read_number(update, 0)
    if count == 0:
        return update
    structs: list[bytes] = []
    for _, found, end in _sections(update):
        structs, at = found, end
    groups = ((len(each), b"".join(each)) for each in _groups(structs))
    sections = sorted(
        ((derived_client(key, data), number, data) for number, data in groups),
        reverse=True,
    )
    parts = [encode_number(len(sections))]
    for client, number, data in sections:
        parts += (*map(encode_number, (number, client, 0)), data)
    return b"".join((*parts, update[at:]))


def derived_lengths(update: bytes, key: NodeKey) -> Iterator[tuple[int, int]]:
    """Yield (client id, number of clocks) for what `derive` makes, in draft order."""
    for place, structs, _ in _sections(update):
        for group in _groups(structs):
            lengths = (
                read_struct(e, 0, place, BODY, ParsedStructs())[0] for e in group
            )
            yield derived_client(key, b"".join(group)), sum(lengths)


def _groups(structs: list[bytes]) -> list[list[bytes]]:
    """Group an edit's structs for client ids: one each, or all together if many."""
    return [structs] if len(structs) > MAX_DERIVED else [[each] for each in structs]


def with_mark(update: bytes, mark: bytes) -> bytes:
    """Mark an update as a merge, by inserting one character and deleting it.

    `mark` inserts the letter. Both have derived client ids.
    """
    parsed = parse(update, BODY)
    sections = {
        client: (*map(encode_number, (len(structs), client, 0)), *structs)
        for each in (update, mark)
        for (client, _), structs, _ in _sections(each)
    }
    deletes = {**parsed.deletes, **{c: [(0, 1)] for c in parse(mark, BODY).clients}}
    parts = (part for c in sorted(sections, reverse=True) for part in sections[c])
    return b"".join((encode_number(len(sections)), *parts, encode_deletes(deletes)))


def is_merge(update: ParsedUpdate) -> bool:
    """Whether an update of an envelope has the marker of a merge."""
    return any(is_derived(each) and each in update.deletes for each in update.clients)


def mark_of(merge: bytes) -> bytes:
    """Return the marker character of a merge update."""
    deleted = parse(merge, BODY).deletes
    marks = (found for (client, _), found, _ in _sections(merge) if client in deleted)
    return b"".join(next(marks, ()))[-1:]


def first_text(text: str, key: NodeKey) -> bytes:
    """Return the update that writes `text` into a body in which nobody wrote before."""
    return first_update(text, key)[1]


def first_update(text: str, author: NodeKey | int) -> tuple[int, bytes]:
    """Return the client id and the update of the first text in a body.

    `author` is a client id, or the node whose key the client id follows from.
    """
    encoded = text.encode()
    structs = _FIRST + encode_number(len(encoded)) + encoded
    client = author if isinstance(author, int) else derived_client(author, structs)
    head = (1, 1, client, 0)
    return client, b"".join((*map(encode_number, head), structs, _NO_DELETES))


def read_first_text(update: bytes) -> tuple[int, str] | None:
    """Return (client id, text) of an update as `first_update` makes it, else None.

    The strict parser has accepted the update.
    """
    count, at = read_number(update, 0)
    if count != 1 or update[at] != 1:
        return None
    client, at = read_number(update, at + 1)
    start = at + 1 + len(_FIRST)
    if update[at:start] != b"\0" + _FIRST:
        return None
    text, end = read_text(update, start)
    return (client, text) if update[end:] == _NO_DELETES else None


def check_derived(update: bytes, key: NodeKey, clients: Collection[int]) -> None:
    """Raise `ForgedError` if a derived id of an update does not follow from its bytes.

    The strict parser has accepted the update. `clients` are those that it names.
    """
    if not any(map(is_derived, clients)):
        return
    for (client, clock), structs, _ in _sections(update):
        if is_derived(client) and (
            clock or client != derived_client(key, b"".join(structs))
        ):
            message = "update: writes under the client id of another change"
            raise ForgedError(message)


def _sections(update: bytes) -> Iterator[tuple[tuple[int, int], list[bytes], int]]:
    """Yield ((client, first clock), structs, position after them) by client."""
    sections, at = read_number(update, 0)
    for _ in range(sections):
        count, at = read_number(update, at)
        client, at = read_number(update, at)
        first, at = read_number(update, at)
        clock, structs = first, []
        for _ in range(count):
            length, end = read_struct(
                update, at, (client, clock), BODY, ParsedStructs()
            )
            structs.append(update[at:end])
            clock, at = clock + length, end
        yield (client, first), structs, at
