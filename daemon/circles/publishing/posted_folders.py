"""Remembers posted folders, so that the notes that are added later can be offered.

A folder has a field in the shared state node. The field has only hashes, so the folder
is found by the paths of its posted notes.
"""

from collections.abc import Iterable, Iterator, Sequence
from pathlib import PurePosixPath
from typing import Final, Literal, TypeAlias

import msgspec

from crdt.graph.records import Metadata
from crdt.ids import NodeKey
from daemon.circles.publishing.edited_excerpts import short_hash
from daemon.circles.publishing.note_drafts import against_note
from daemon.circles.publishing.note_parts import PostSource
from daemon.circles.publishing.own_posts import OwnPosts

PostExtent: TypeAlias = Literal["title", "excerpt", "whole"]
_MAX_NOTES: Final = 3_000
"""The most notes in a posted folder. More cannot be previewed, nor recorded in one
command.
"""


class _PostedFolder(msgspec.Struct, frozen=True):
    extent: PostExtent
    offered: frozenset[str]
    """Hashes of the keys of the notes that the person has posted or declined."""


def new_notes(own: OwnPosts) -> dict[NodeKey, PostExtent]:
    """Return the notes added to posted folders that a preview would select by default,
    each with how much of a note its folder posts.
    """
    folders = dict(_posted_folders(own))
    offered = {each for folder in folders.values() for each in folder.offered}
    return {
        key: folder.extent
        for path, folder in folders.items()
        for key in own.notes.in_folder(path)
        if short_hash(key) not in offered
        and PostSource(key) not in own.by_source
        and (part := own.notes.part(PostSource(key)))
        and against_note(part) is None
    }


def folder_fields(
    own: OwnPosts, posted: Sequence[str], extent: PostExtent, offered: Iterable[NodeKey]
) -> Metadata:
    """Return the shared state fields that record the `posted` folders, and the notes
    already `offered` for posting.
    """
    hashes, folders = {*map(short_hash, offered)}, dict(_posted_folders(own))
    fields: Metadata = {}
    new = {each.strip("/") for each in posted}
    for path in new | folders.keys():
        keys = own.notes.in_folder(path)
        if path in new:
            parts = filter(None, (own.notes.part(PostSource(key)) for key in keys))
            written = (e.note.key for e in parts if against_note(e) != "empty")
            folders[path] = _PostedFolder(extent, frozenset(map(short_hash, written)))
        known = sorted((folders[path].offered | hashes) & {*map(short_hash, keys)})
        if len(known) <= _MAX_NOTES:
            value = {"extent": folders[path].extent, "offered": known}
            fields[_field_name(own, path)] = msgspec.to_builtins(value)
    return fields


def _posted_folders(own: OwnPosts) -> Iterator[tuple[str, _PostedFolder]]:
    """Yield the posted folders that still have a post, each before its subfolders."""
    notes = filter(None, (own.notes.note(each.key) for each in own.by_source))
    paths = {str(e) for n in notes for e in PurePosixPath(n.source, n.path).parents}
    for path in sorted(paths):
        try:
            field = own.fields.get(_field_name(own, path))
            yield path, msgspec.convert(field, _PostedFolder)
        except msgspec.ValidationError:
            continue


def _field_name(own: OwnPosts, path: str) -> str:
    reference = own.identity.reference(NodeKey(f"\n{path}"))  # no key has a line feed
    return f"posted.{reference[:10].hex()}"
