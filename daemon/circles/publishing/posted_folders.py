"""Remembers posted folders, so that the notes that are added later can be offered.

A folder has a field in the shared state node. The field has only hashes, so the folder
is found by the paths of its posted notes.
"""

from collections.abc import Container, Iterable, Iterator, Sequence
from pathlib import PurePosixPath
from typing import Final, Literal

import msgspec

from crdt.graph.records import Metadata
from crdt.ids import NodeKey
from daemon.circles.publishing.declined_posts import DeclinedPosts
from daemon.circles.publishing.edited_excerpts import short_hash
from daemon.circles.publishing.generic_titles import says_nothing
from daemon.circles.publishing.note_drafts import against_note
from daemon.circles.publishing.note_parts import PostSource
from daemon.circles.publishing.own_posts import OwnPosts

type PostExtent = Literal["title", "excerpt", "whole"]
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
    folders, declined = dict(_posted_folders(own)), DeclinedPosts(own)
    offered = {each for folder in folders.values() for each in folder.offered}
    return {
        key: folder.extent
        for path, folder in folders.items()
        for key in own.notes.in_folder(path)
        if PostSource(key) not in own.by_source
        and not _was_offered(own, key, offered)
        and PostSource(key) not in declined
        and (part := own.notes.part(PostSource(key)))
        and against_note(part) is None
    }


def left_out(own: OwnPosts, keys: Sequence[NodeKey] | None = None) -> set[NodeKey]:
    """Return the unposted notes that were offered with a posted folder: those among
    `keys`, or else all. An unticked note may have no other record.
    """
    folders = dict(_posted_folders(own, keys or ()))
    offered = {each for folder in folders.values() for each in folder.offered}
    if keys is None:
        keys = [key for path in folders for key in own.notes.in_folder(path)]
    posted = {each.key for each in own.by_source}
    return {e for e in keys if e not in posted and _was_offered(own, e, offered)}


def _was_offered(own: OwnPosts, key: NodeKey, offered: Container[str]) -> bool:
    """A note that was offered as "Untitled" is new once it has a name."""
    return short_hash(key) in offered or any(
        short_hash(each) in offered and not says_nothing(PurePosixPath(each).name)
        for each in own.notes.former_keys(key)
    )


def folder_fields(
    own: OwnPosts, posted: Sequence[str], extent: PostExtent, offered: Iterable[NodeKey]
) -> Metadata:
    """Return the shared state fields that record the `posted` folders, and the notes
    already `offered` for posting.
    """
    hashes, folders = _hashes(own, offered), dict(_posted_folders(own))
    fields: Metadata = {}
    new = {each.strip("/") for each in posted}
    for path in new | folders.keys():
        keys = own.notes.in_folder(path)
        if path in new:
            folders[path] = _PostedFolder(extent, _hashes(own, keys))
        known = sorted((folders[path].offered | hashes) & {*map(short_hash, keys)})
        if len(known) <= _MAX_NOTES:
            value = {"extent": folders[path].extent, "offered": known}
            fields[_field_name(own, path)] = msgspec.to_builtins(value)
    return fields


def _hashes(own: OwnPosts, keys: Iterable[NodeKey]) -> frozenset[str]:
    """Hash the keys of notes with text. An empty note is new once it is written."""
    parts = filter(None, (own.notes.part(PostSource(key)) for key in keys))
    return frozenset(
        short_hash(e.note.key) for e in parts if against_note(e) != "empty"
    )


def _posted_folders(
    own: OwnPosts, around: Iterable[NodeKey] = ()
) -> Iterator[tuple[str, _PostedFolder]]:
    """Yield the posted folders that still have a post, and those in which one of the
    notes `around` is or was; each before its subfolders.
    """
    notes = filter(None, (own.notes.note(each.key) for each in own.by_source))
    files = [PurePosixPath(each.source, each.path) for each in notes]
    for note in filter(None, map(own.notes.note, around)):
        names = note.path, *own.notes.former_keys(note.key)
        files += (PurePosixPath(note.source, each) for each in names)
    paths = {str(parent) for each in files for parent in each.parents}
    for path in sorted(paths):
        try:
            field = own.fields.get(_field_name(own, path))
            yield path, msgspec.convert(field, _PostedFolder)
        except msgspec.ValidationError:
            continue


def _field_name(own: OwnPosts, path: str) -> str:
    reference = own.identity.reference(NodeKey(f"\n{path}"))  # no key has a line feed
    return f"posted.{reference[:10].hex()}"
