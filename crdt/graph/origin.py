"""Records a node's origin and other internal state in reserved metadata.

Rules of this file:
1. Metadata names that begin with `PROGRAM` are reserved. Users neither set nor see
   them, and they survive when all metadata of a node are replaced.
2. Values from other devices are untrusted. An invalid origin counts as none.
"""

import hashlib
import posixpath
from collections.abc import Iterable
from itertools import permutations, takewhile
from operator import eq
from typing import Final

import msgspec

from crdt.errors import InvalidError
from crdt.graph.records import LINKED_TYPES, Metadata, Node
from crdt.graph.replaced_files import as_successor
from crdt.graph.schema import WITHHELD
from crdt.ids import NodeKey, check_key

PROGRAM: Final = ".fractality/"
ORIGIN: Final = ".fractality/origin"
CONFLICT: Final = ".fractality/conflict/"
"""Prefix of a conflict record's id, see `crdt.merging.conflict_records`."""
MOVED: Final = ".fractality/moved"
"""[space, time of the deletion] of a node that was moved. It stays if an edit revives
the node.
"""
FORWARDED: Final = ".fractality/forwarded"
"""The `device_tag` of each device whose edit followed a moved note."""
_RETURNS: Final = ".fractality/returns"
"""How often a node was restored or made anew after a move."""
_UNUSED: Final = ".fractality/unused"
"""Set while a node is in the trash only because nothing links to it."""
_BECAME: Final = ".fractality/became"
"""The key of the successor of a renamed or merged node in the trash."""
_ERASED: Final = ".fractality/erased"
"""Marks the blank node that an erasure leaves in the trash."""
ERASURE_UNDONE: Final = ".fractality/erasure undone"
"""Marks a trashed node whose erasure has lost against its concurrent move."""
_TIME: Final = ".fractality/time"
"""[first digits of the SHA-256 of a file, when it got these bytes]."""
FORMER: Final = ".fractality/former"
"""The `item_tag` of each of a node's recent previous paths."""
FOLLOWED: Final = ".fractality/followed"
"""The `item_tag` of a node's path, and of those that it left only with its folder."""
_DISPLACED: Final = ".fractality/displaced"
"""The `item_tag` of a path that a node got because another one had its former path."""
_MADE: Final = ".fractality/made/"
"""Prefix of the fields that record where a file was created; a notes folder's id and a
counter follow. The value has hashes of the key and the path. The key's hash keeps a
renamed node from inheriting these records.
"""
_APART: Final = f"{_MADE}apart"
_REPLACED: Final = ".fractality/replaced"
"""SHA-256 prefixes of a note's earlier files, the latest first. They let a device
without history recognise a stale copy.
"""
_BIRTHS: Final = 8
_MOST_FORMER: Final = 16
_MOST_FOLLOWED: Final = 8
_MOST_RETURNS: Final = 2**31
_FIRST_REPLACED: Final = 8
_MOST_REPLACED: Final = 32
_DIGITS: Final = 8
NOT_SET_ASIDE: Final = f"instr(coalesce(metadata, ''), '\"{_UNUSED}\":') = 0"
"""SQL condition that excludes unused placeholders and tags in the trash."""
SAVED_MS: Final = f"json_extract(metadata, '$.\"{_TIME}\"[1]')"
"""SQL for the modification time that a notes folder recorded for a node's file."""
NOT_ERASED: Final = f"instr(coalesce(metadata, ''), '\"{_ERASED}\":') = 0"
UNMARKED: Final = (
    f"{NOT_SET_ASIDE} AND {NOT_ERASED}"
    f" AND instr(coalesce(metadata, ''), '\"{_BECAME}\":') = 0"
)
"""SQL condition for nodes that were not set aside, erased, renamed or merged away."""
IS_PERSONAL_COPY: Final = (
    f"(type != 'file' AND ifnull(json_extract(metadata, '$.\"{MOVED}\"[0]') != ''"
    f" AND json_extract(metadata, '$.\"{MOVED}\"[1]') = deleted_ms, 0))"
)
"""SQL condition for `is_personal_copy`."""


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
    """Whether a metadata name is reserved for internal use."""
    return name.startswith(PROGRAM)


def shown_metadata(metadata: Metadata) -> Metadata:
    """Return the metadata without the reserved fields."""
    return {
        name: each for name, each in metadata.items() if not name.startswith(PROGRAM)
    }


def program_metadata(metadata: Metadata) -> Metadata:
    """Return only the reserved fields of the metadata."""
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
        rest[FORMER] = [item_tag(item), *former_items(metadata)][:_MOST_FORMER]
    made = _makers(metadata)
    keys = {tag[:_DIGITS] for tag in made.values()}
    has_left = item is not None and metadata[ORIGIN].get("source") != origin.source
    if len(made) == 1:  # otherwise the files merged under one name
        rest |= dict.fromkeys(made, keys.pop() + item_tag(origin.item))
    elif len(keys) == 1 and (has_left or len({*made.values()}) > 1):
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
    """Return the metadata for an undo, with the `present` path as a former one.

    Otherwise a notes folder would mistake the undo for a rename that lost a conflict.
    Likewise, an attachment's restored file is marked as succeeding the present one.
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
    return {**metadata, FORMER: former}


def item_tag(item: str) -> str:
    """Return a short hash of an item's path or id."""
    return hashlib.sha256(item.encode(errors="replace")).hexdigest()[:_DIGITS]


def former_items(metadata: Metadata) -> list[str]:
    """Return the `item_tag` of the items that a node had before, the last one first."""
    return _tags(metadata, FORMER)


def with_former_items(items: Iterable[str]) -> Metadata:
    """Return the metadata of a new node whose note has had other items elsewhere."""
    tags = [*map(item_tag, items)][:_MOST_FORMER]
    return {FORMER: tags} if tags else {}


def as_followed(before: Metadata, item: str) -> Metadata:
    """Return the metadata that record a new `item` as due to a folder's rename."""
    tags = item_tag(item), item_tag(item_in(before) or ""), *folder_renames(before)
    return {FOLLOWED: [*tags[:_MOST_FOLLOWED]]}


def folder_renames(metadata: Metadata) -> tuple[str, ...]:
    """Return the `item_tag` of the items that a node has left only because a folder
    around it was renamed or moved. Any other rename or move empties the list.
    """
    tags = _tags(metadata, FOLLOWED)
    is_current = tags and tags[0] == item_tag(item_in(metadata) or "")
    return (*tags[1:],) if is_current else ()


def as_displaced(item: str) -> Metadata:
    """Return the metadata that record a new `item` as due to a clash of paths."""
    return {_DISPLACED: item_tag(item)}


def is_displaced(metadata: Metadata) -> bool:
    """Whether a node has its path only because another node has its former path."""
    return metadata.get(_DISPLACED) == item_tag(item_in(metadata) or "")


def joined_path(base: str, one: str, two: str) -> str | None:
    """Return the path with both changes of `base`, if one side changed only its folder
    and the other only its name; else None.
    """
    folder, name = posixpath.split(base)
    for moved, renamed in ((one, two), (two, one)):
        if (posixpath.basename(moved), posixpath.dirname(renamed)) == (name, folder):
            return posixpath.join(posixpath.dirname(moved), posixpath.basename(renamed))
    return None


def joined_folders(base: str, one: str, two: str) -> str | None:
    """Return the path with both changes of `base`, if one side renamed or moved a
    folder, and the other renamed a folder inside that; else None.
    """
    old = base.split("/")
    for outer, inner in permutations((one.split("/"), two.split("/"))):
        kept = len([*takewhile(bool, map(eq, old[::-1], outer[::-1], strict=False))])
        if kept and len(inner) == len(old) and inner[:-kept] == old[:-kept] != []:
            return "/".join(outer[:-kept] + inner[-kept:])
    return None


def has_only_followed(before: Metadata, after: Metadata) -> bool:
    """Whether a node's metadata differ by nothing but renames of its folders."""

    def without_path(metadata: Metadata) -> Metadata:
        names = FORMER, FOLLOWED, _MADE
        rest = {name: e for name, e in metadata.items() if not name.startswith(names)}
        return rest | {ORIGIN: metadata[ORIGIN] | {"item": ""}}

    item, tags = item_in(before), folder_renames(after)
    is_followed = None not in (item, item_in(after)) and item_tag(item or "") in tags
    return is_followed and without_path(before) == without_path(after)


def _tags(metadata: Metadata, name: str) -> list[str]:
    tags = metadata.get(name)
    return [e for e in tags if isinstance(e, str)] if isinstance(tags, list) else []


def as_made(before: Metadata, folder: str, key: NodeKey, item: str) -> Metadata:
    """Return the metadata that record a file as newly created in a notes folder.

    Earlier creation records in `before` are cleared.
    """
    made, start = _makers(before), f"{_MADE}{folder}/"
    # Use the next field name: another device may be clearing the last one just now.
    last = next((n for n in range(_BIRTHS) if f"{start}{n}" in made), -1)
    own = {f"{start}{(last + 1) % _BIRTHS}": item_tag(key) + item_tag(item)}
    return dict.fromkeys(made, "") | own


def is_made_in(node: Node, folder: str = "") -> bool:
    """Whether a node's file was created in the notes folder `folder`; "" means any."""
    start = f"{_MADE}{folder}/" if folder else _MADE
    return any(name.startswith(start) for name in _own_makers(node))


def making_folders(node: Node) -> set[str]:
    """Return the ids of the notes folders in which a node's file was created."""
    names = _own_makers(node).keys() - {_APART}
    return {name.removeprefix(_MADE).partition("/")[0] for name in names}


def is_mixture(node: Node) -> bool:
    """Whether a node conflates files that were created separately under one name, and
    had different names or sources by the time the devices synced.
    """
    return len(_makers(node.metadata)) > 1 and len({*_own_makers(node).values()}) > 1


def has_more_makers(before: Metadata, after: Metadata) -> bool:
    """Whether `after` adds a record that a notes folder created the node's file."""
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
    """Return the metadata that record when a file got the content with this SHA-256."""
    return {_TIME: [digest.hex()[:_DIGITS], time_ms]}


def as_replaced(before: Metadata, digest: bytes, *, has_lasted: bool) -> Metadata:
    """Return the metadata that add a SHA-256 to the earlier versions of a node's file.

    Editors save every few seconds, so after the first few versions only those that
    lasted are recorded.
    """
    tags, tag = _tags(before, _REPLACED), digest.hex()[:_DIGITS]
    if tag in tags or not (has_lasted or len(tags) < _FIRST_REPLACED):
        return {}
    return {_REPLACED: [tag, *tags][:_MOST_REPLACED]}


def was_replaced(node: Node, digest: bytes | None = None) -> bool:
    """Whether a node's file once had this SHA-256; for None, any earlier version."""
    tags = _tags(node.metadata, _REPLACED)
    return bool(tags) if digest is None else digest.hex()[:_DIGITS] in tags


def was_last_replaced(node: Node, digest: bytes) -> bool:
    """Whether this SHA-256 is the latest recorded earlier version of a node's file."""
    return digest.hex()[:_DIGITS] in _tags(node.metadata, _REPLACED)[:1]


def has_all_versions(node: Node, digests: Iterable[bytes]) -> bool:
    """Whether some SHA-256s include each recorded earlier version of a node's file."""
    return {*_tags(node.metadata, _REPLACED)} <= {e.hex()[:_DIGITS] for e in digests}


def file_time(node: Node, digest: bytes) -> int:
    """Return a file's modification time: as recorded for its SHA-256, or the node's."""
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
    """Whether a node is in the trash for a reason other than a plain deletion."""
    return node.deleted_ms is not None and as_used(node.metadata) != node.metadata


def is_made_for_link(kind: str, metadata: Metadata) -> bool:
    """Whether these are the type and metadata of a node that was made for a link."""
    return kind in LINKED_TYPES and not as_used(metadata)


def as_unused(metadata: Metadata) -> Metadata:
    """Return the metadata of a node that goes to the trash until it is linked."""
    return {**metadata, _UNUSED: True}


def as_used(metadata: Metadata) -> Metadata:
    """Return the metadata without the fields that record why a node is in the trash.

    A node that an edit has revived still has those fields.
    """
    reasons = _UNUSED, _BECAME, _ERASED, WITHHELD
    return {name: value for name, value in metadata.items() if name not in reasons}


def trash_marks(metadata: Metadata) -> Metadata:
    """Return the fields that say where a trashed node went. They hold no content."""
    marks = _UNUSED, _BECAME, MOVED, FORWARDED
    return {name: metadata[name] for name in marks if name in metadata}


def without_blank_marks(metadata: Metadata) -> Metadata:
    """Return the metadata without the fields that mark a node as blank."""
    return {n: each for n, each in metadata.items() if n not in {_ERASED, WITHHELD}}


def as_become(metadata: Metadata, key: NodeKey) -> Metadata:
    """Return the metadata that mark a node as renamed or merged into `key`."""
    return {**as_used(metadata), _BECAME: key}


def as_erased(metadata: Metadata) -> Metadata:
    """Return the metadata of the blank node that an erasure leaves."""
    return {**metadata, _ERASED: True}


def is_erased(node: Node) -> bool:
    """Whether a node is the blank remainder of an erasure."""
    return node.deleted_ms is not None and _ERASED in node.metadata


def has_outlived_erasure(node: Node) -> bool:
    """Whether a concurrent edit has brought back an erased node."""
    return node.deleted_ms is None and _ERASED in node.metadata


def moved_to(node: Node) -> str | None:
    """Return the space to which a trashed node moved, None if it was only deleted."""
    match node.metadata.get(MOVED):
        case [str(space), int(time_ms)] if time_ms == node.deleted_ms and not is_erased(
            node
        ):
            return space
        case _:
            return None


def is_personal_copy(node: Node) -> bool:
    """Whether a trashed node holds the history of a note that was shared."""
    return node.type != "file" and bool(moved_to(node))


def has_left(node: Node) -> bool:
    """Whether a node was moved to another space, even if an edit has revived it."""
    return isinstance(node.metadata.get(MOVED), list) and _ERASED not in node.metadata


def moved_space(node: Node) -> str:
    """Return the shared space for which a personal node has left; else ""."""
    match node.metadata.get(MOVED):
        case [str(space), _]:
            return space
        case _:
            return ""


def is_erased_unaware(node: Node) -> bool:
    """Whether a node was erased, by a device that knew of no move of it."""
    return _ERASED in node.metadata and node.metadata.get(MOVED) is not True


def was_erased_unaware(node: Node) -> bool:
    """Whether a node `is_erased_unaware`, or was until a concurrent move undid that."""
    return is_erased_unaware(node) or node.metadata.get(ERASURE_UNDONE) is True


def as_returned(before: Metadata) -> Metadata:
    """Return the metadata that make a moved node a note of its own again."""
    return as_separate(before) if before.get(MOVED) else {}


def as_separate(before: Metadata) -> Metadata:
    """Return the metadata that take a node out of the records of its moves."""
    cleared = dict.fromkeys(before.keys() & {MOVED, FORWARDED, ERASURE_UNDONE}, "")
    return {**cleared, _RETURNS: return_count(before) + 1}


def incarnations(node: Node) -> tuple[str, ...]:
    """Return tags that tell a node's present note from earlier ones with its key.

    A note that several devices created has one for each.
    """
    makers = sorted(_makers(node.metadata)) or [""]
    return tuple(item_tag(f"{each} {return_count(node.metadata)}") for each in makers)


def return_count(metadata: Metadata) -> int:
    """Return how often a node has come back from another space."""
    count = metadata.get(_RETURNS)
    return count % _MOST_RETURNS if isinstance(count, int) else 0


def device_tag(device: bytes) -> str:
    return device.hex()[:_DIGITS]


def forwarded_from(node: Node) -> list[str]:
    """Return the `device_tag` of each device whose edit followed a moved note."""
    return _tags(node.metadata, FORWARDED)


def was_moved(node: Node) -> bool:
    """Whether a node, which may be erased, last left for another space."""
    return bool(node.metadata.get(MOVED))


def is_revived(node: Node) -> bool:
    """Whether an edit has brought back a node that was renamed or merged away."""
    return node.deleted_ms is None and _BECAME in node.metadata


def became(node: Node) -> NodeKey | None:
    """Return the key into which a trashed node was renamed or merged, or None."""
    key = node.metadata.get(_BECAME)
    if node.deleted_ms is None or not isinstance(key, str) or key == node.key:
        return None
    try:
        return check_key(key)
    except InvalidError:
        return None
