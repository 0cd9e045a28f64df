"""Says from which file a node comes, in metadata that belong to the program.

Rules of this file:
1. Names of metadata that begin with `PROGRAM` belong to the program. Nobody else sets
   or sees them, and they stay when all metadata of a node are replaced.
2. What another device wrote there may be anything. An invalid origin counts as none.
"""

import hashlib
from typing import Final

import msgspec

from crdt.errors import InvalidError
from crdt.graph.records import Metadata, Node
from crdt.graph.replaced_files import as_successor
from crdt.ids import NodeKey, check_key

PROGRAM: Final = ".fractality/"
ORIGIN: Final = ".fractality/origin"
CONFLICT: Final = ".fractality/conflict/"
"""Before the id of a conflict record, see `crdt.merging.conflict_records`."""
MOVED: Final = ".fractality/moved"
"""[space, time of the deletion] of a node that was moved. It stays after a restore."""
_UNUSED: Final = ".fractality/unused"
"""Set while a node is in the trash only because nothing links to it."""
_BECAME: Final = ".fractality/became"
"""Of a node in the trash whose content another one has: the key of that one."""
_ERASED: Final = ".fractality/erased"
"""Of the blank node that an erasure leaves in the trash."""
_TIME: Final = ".fractality/time"
"""[first digits of the SHA-256 of a file, when it got these bytes]."""
_FORMER: Final = ".fractality/former"
"""The `item_tag` of the last items that a node had before this one."""
_MADE: Final = ".fractality/made/"
"""Before the mark of a folder in which the file was new, and a count: the `item_tag` of
the key and that of the item which it has there. With the key, a node that gets all of
another one does not get its makers."""
_APART: Final = f"{_MADE}apart"
_REPLACED: Final = ".fractality/replaced"
"""The first digits of the SHA-256 of former files of a note, the last one first. By
them a device that has no past knows an old copy."""
_BIRTHS: Final = 8
_MOST_FORMER: Final = 16
_FIRST_REPLACED: Final = 8
_MOST_REPLACED: Final = 32
_DIGITS: Final = 8
NOT_SET_ASIDE: Final = f"instr(coalesce(metadata, ''), '\"{_UNUSED}\":') = 0"
"""The condition of SQL for all other nodes in the trash: their JSON lacks this name."""
SAVED_MS: Final = f"json_extract(metadata, '$.\"{_TIME}\"[1]')"
"""The SQL for `saved_ms`."""
NOT_ERASED: Final = f"instr(coalesce(metadata, ''), '\"{_ERASED}\":') = 0"
UNMARKED: Final = (
    f"{NOT_SET_ASIDE} AND {NOT_ERASED}"
    f" AND instr(coalesce(metadata, ''), '\"{_BECAME}\":') = 0"
)
"""The same for nodes that were neither erased nor have become other ones."""
_MADE_FOR_LINKS: Final = ("placeholder", "tag")


class Origin(msgspec.Struct, frozen=True, omit_defaults=True):
    """The part of a folder or file that a node comes from."""

    source: str
    """The name of the folder or file."""
    item: str
    """A note: its path with `.md`, separated by `/`. Else the id in its file."""
    front: str | None = None
    """The front matter of a note, letter for letter, if the metadata do not give it."""
    form: str = ""
    """How its bytes differ from the text: `bom`, `crlf`, `cr`, separated by blanks."""


def is_program_name(name: str) -> bool:
    """Whether a name of metadata belongs to the program."""
    return name.startswith(PROGRAM)


def shown_metadata(metadata: Metadata) -> Metadata:
    """Return the metadata without those of the program."""
    return {
        name: each for name, each in metadata.items() if not name.startswith(PROGRAM)
    }


def program_metadata(metadata: Metadata) -> Metadata:
    """Return only the metadata of the program."""
    return {name: each for name, each in metadata.items() if is_program_name(name)}


def origin_of(node: Node) -> Origin | None:
    """Return where a node comes from, None if it was made in the graph."""
    value = node.metadata.get(ORIGIN)
    if value is None:
        return None
    try:
        return msgspec.convert(value, Origin)
    except msgspec.ValidationError:
        return None


def has_file(node: Node) -> bool:
    """Whether a node stands for a note's file or an attachment."""
    origin = origin_of(node)
    is_note = origin is not None and origin.item.lower().endswith(".md")
    return is_note or node.type == "file"


def with_origin(metadata: Metadata, origin: Origin | None) -> Metadata:
    """Return the metadata with another origin; None removes it."""
    rest = {name: value for name, value in metadata.items() if name != ORIGIN}
    if origin is None:
        return rest
    item = item_in(metadata)
    if item is not None and item != origin.item:
        rest[_FORMER] = [item_tag(item), *former_items(metadata)][:_MOST_FORMER]
    made = _makers(metadata)
    keys = {tag[:_DIGITS] for tag in made.values()}
    if len(made) == 1:  # else they have met under one name, and stay one
        rest |= dict.fromkeys(made, keys.pop() + item_tag(origin.item))
    elif len(keys) == 1 and len({*made.values()}) > 1:
        rest[_APART] = keys.pop()
    return {**rest, ORIGIN: msgspec.to_builtins(origin)}


def item_in(metadata: Metadata) -> str | None:
    """Return the item of the origin in some metadata."""
    origin = metadata.get(ORIGIN)
    item = origin.get("item") if isinstance(origin, dict) else None
    return item if isinstance(item, str) else None


def path_in(metadata: Metadata) -> str:
    """Return `source/item` of the origin in some metadata, empty if it has none."""
    match metadata.get(ORIGIN):
        case {"source": str(source), "item": str(item)}:
            return f"{source}/{item}"
        case _:
            return ""


def as_moved_back(metadata: Metadata, present: Metadata) -> Metadata:
    """Return earlier metadata, with the `present` item among the former ones.

    Else a notes folder would take the undo for a name that lost against another one.
    For the same reason, the earlier file of an attachment succeeds the present one.
    """
    match metadata.get("file"), present.get("file"):
        case {"hash": old}, {"hash": new, "version": {}} if old != new:
            file = as_successor(metadata["file"], present["file"], "undo")
            metadata = {**metadata, "file": file}
        case _:
            pass
    item = item_in(present)
    if item is None or item_in(metadata) in (None, item):
        return metadata
    former = [item_tag(item), *former_items(present)][:_MOST_FORMER]
    return {**metadata, _FORMER: former}


def item_tag(item: str) -> str:
    """Return a short name for an item."""
    return hashlib.sha256(item.encode(errors="replace")).hexdigest()[:_DIGITS]


def former_items(metadata: Metadata) -> list[str]:
    """Return the `item_tag` of the items that a node had before, the last one first."""
    return _tags(metadata, _FORMER)


def _tags(metadata: Metadata, name: str) -> list[str]:
    tags = metadata.get(name)
    return [e for e in tags if isinstance(e, str)] if isinstance(tags, list) else []


def as_made(before: Metadata, folder: str, key: NodeKey, item: str) -> Metadata:
    """Return what says that a file is new in a folder, for a node that had `before`."""
    made, start = _makers(before), f"{_MADE}{folder}/"
    # Another device may be clearing the last name of this folder just now.
    last = next((n for n in range(_BIRTHS) if f"{start}{n}" in made), -1)
    own = {f"{start}{(last + 1) % _BIRTHS}": item_tag(key) + item_tag(item)}
    return dict.fromkeys(made, "") | own


def is_made_in(node: Node, folder: str = "") -> bool:
    """Whether a node began as a file in the folder with this mark, or in any."""
    start = f"{_MADE}{folder}/" if folder else _MADE
    return any(name.startswith(start) for name in _own_makers(node))


def is_mixture(node: Node) -> bool:
    """Whether a node stands for files that had only their first name in common.

    They were made apart, and had different names when the devices met.
    """
    return len(_makers(node.metadata)) > 1 and len({*_own_makers(node).values()}) > 1


def has_more_makers(before: Metadata, after: Metadata) -> bool:
    """Whether a change says that the file of a node was new in another folder."""
    return bool(_makers(after).keys() - _makers(before).keys() - {_APART})


def _own_makers(node: Node) -> dict[str, str]:
    made = _makers(node.metadata).items()
    return {name: tag for name, tag in made if tag.startswith(item_tag(node.key))}


def _makers(metadata: Metadata) -> dict[str, str]:
    return {
        name: tag
        for name, tag in metadata.items()
        if name.startswith(_MADE) and tag and isinstance(tag, str)
    }


def as_dated(digest: bytes, time_ms: int) -> Metadata:
    """Return what says since when a file has the bytes with this SHA-256."""
    return {_TIME: [digest.hex()[:_DIGITS], time_ms]}


def as_replaced(before: Metadata, digest: bytes, *, has_lasted: bool) -> Metadata:
    """Return what says that the file of a node had the bytes with this SHA-256.

    Editors save every few seconds. So later versions count only if they have lasted.
    """
    tags, tag = _tags(before, _REPLACED), digest.hex()[:_DIGITS]
    if tag in tags or not (has_lasted or len(tags) < _FIRST_REPLACED):
        return {}
    return {_REPLACED: [tag, *tags][:_MOST_REPLACED]}


def was_replaced(node: Node, digest: bytes | None = None) -> bool:
    """Whether the file of a node once had the bytes with this SHA-256, or any other."""
    tags = _tags(node.metadata, _REPLACED)
    return bool(tags) if digest is None else digest.hex()[:_DIGITS] in tags


def file_time(node: Node, digest: bytes) -> int:
    """Return the time for a file of a node whose bytes have this SHA-256."""
    match node.metadata.get(_TIME):
        case [str(tag), int(time_ms)] if tag == digest.hex()[:_DIGITS]:
            return time_ms
        case _:
            return node.updated_ms


def saved_ms(metadata: Metadata) -> int | None:
    """Return the modification time that a notes folder last recorded for a file."""
    match metadata.get(_TIME):
        case [str(), int(time_ms)] if time_ms > 0:
            return time_ms
        case _:
            return None


def is_unused(node: Node) -> bool:
    """Whether a node is in the trash only until something links to it again."""
    return node.deleted_ms is not None and _UNUSED in node.metadata


def is_marked(node: Node) -> bool:
    """Whether a node in the trash says that no person has deleted it."""
    return node.deleted_ms is not None and as_used(node.metadata) != node.metadata


def is_made_for_link(kind: str, metadata: Metadata) -> bool:
    """Whether these are the type and metadata of a node that was made for a link."""
    return kind in _MADE_FOR_LINKS and not as_used(metadata)


def as_unused(metadata: Metadata) -> Metadata:
    """Return the metadata of a node that goes to the trash until it is linked."""
    return {**metadata, _UNUSED: True}


def as_used(metadata: Metadata) -> Metadata:
    """Return the metadata without those that say why a node is in the trash.

    An edit can have brought it back. Then it still has them.
    """
    reasons = _UNUSED, _BECAME, _ERASED
    return {name: value for name, value in metadata.items() if name not in reasons}


def as_become(metadata: Metadata, key: NodeKey) -> Metadata:
    """Return the metadata of a node that goes to the trash as another one has all."""
    return {**as_used(metadata), _BECAME: key}


def as_erased(metadata: Metadata) -> Metadata:
    """Return the metadata of the blank node that an erasure leaves."""
    return {**metadata, _ERASED: True}


def is_erased(node: Node) -> bool:
    """Whether a node is what an erasure left."""
    return node.deleted_ms is not None and _ERASED in node.metadata


def has_outlived_erasure(node: Node) -> bool:
    """Whether a concurrent edit has brought back an erased node."""
    return node.deleted_ms is None and _ERASED in node.metadata


def moved_to(node: Node) -> str | None:
    """Return the space that got a node in the trash, None if it was just deleted."""
    match node.metadata.get(MOVED):
        case [str(space), int(time_ms)] if time_ms == node.deleted_ms and not is_erased(
            node
        ):
            return space
        case _:
            return None


def was_moved(node: Node) -> bool:
    """Whether a node, which may be erased, last left for another space."""
    return bool(node.metadata.get(MOVED))


def is_revived(node: Node) -> bool:
    """Whether an edit has brought back a node that had become another one."""
    return node.deleted_ms is None and _BECAME in node.metadata


def became(node: Node) -> NodeKey | None:
    """Return which node has all that one in the trash had, None if none is named."""
    key = node.metadata.get(_BECAME)
    if node.deleted_ms is None or not isinstance(key, str) or key == node.key:
        return None
    try:
        return check_key(key)
    except InvalidError:
        return None
