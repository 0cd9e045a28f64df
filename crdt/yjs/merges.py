"""Makes the update by which a device writes the merge of a text's versions.

Specification: docs/protocol/yjs-update.md, "Merges".
"""

from collections.abc import Sequence
from typing import Final

from crdt.ids import NodeKey
from crdt.yjs.derived_clients import DRAFT_CLIENT, derive, mark_of, with_mark
from crdt.yjs.document import BodyDocument
from crdt.yjs.profile import BODY
from crdt.yjs.rewrite import Deletes, encode_deletes, new_deletes
from crdt.yjs.update import parse

_RULES: Final = "\5"
"""The letter of a merge's mark: the version of the merge rules."""


def is_outdated_merge(update: bytes) -> bool:
    """Whether a merge was made by an earlier version of the merge rules."""
    return mark_of(update) < _RULES.encode()


def merge_update(
    document: BodyDocument, text: str, key: NodeKey, rivals: Sequence[bytes]
) -> bytes:
    """Return the update that gives a body this text; `rivals` are other merges."""
    snapshot = document.snapshot()

    def draft() -> BodyDocument:
        return BodyDocument(DRAFT_CLIENT, [snapshot])

    if not rivals:
        change = derive(draft().replace(text), key)
    elif (kept := _written_whole(document, text, rivals)) is not None:
        change = b"\0" + encode_deletes(_all_but(document, kept))
    else:
        new = derive(draft().prepend(text), key)
        structs = new[: parse(new, BODY).deletes_at]
        change = structs + encode_deletes(_all_but(document, None))
    return with_mark(change, derive(draft().prepend(_RULES), key))


def _written_whole(
    document: BodyDocument, text: str, merges: Sequence[bytes]
) -> int | None:
    """Return the smallest client id in `merges` that alone wrote all of `text`."""
    length, deleted = len(text.encode("utf-16-le")) // 2, document.summary.deletes
    clients = {
        client
        for update in merges
        for client, clocks in parse(update, BODY).clients.items()
        if clocks == (0, length) and client not in deleted
    }
    whole = (
        c
        for c in sorted(clients)
        if document.text_without(_all_but(document, c)) == text
    )
    return next(whole, None)


def _all_but(document: BodyDocument, kept: int | None) -> Deletes:
    """Return the undeleted clock ranges of all clients except `kept`."""
    clocks = document.clocks().items()
    others = {client: [(0, end)] for client, end in clocks if client != kept}
    return new_deletes(others, document.summary.deletes)
