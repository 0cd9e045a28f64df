"""Lets a folder join that may be an old copy: it brings nothing back that is gone."""

from collections import defaultdict
from collections.abc import Callable, Collection
from functools import partial

from crdt.graph.origin import item_tag
from crdt.ids import NodeKey
from crdt.read_model.origins import item_keys
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import (
    UNMARKED,
    AgreedNote,
    content_digest,
    write_agreed,
)
from daemon.interchange.tar import ArchivedFile
from daemon.notes_folders.graph.first_meetings import former_owners, former_self
from daemon.notes_folders.in_owner import InOwner, in_groups
from daemon.notes_folders.note_paths import item_at


def possible_nodes(
    in_owner: InOwner, source: str, paths: Collection[str]
) -> dict[str, list[NodeKey]]:
    """Return the nodes of which files may be old versions, by their names.

    The node that has the name now comes first. One whose present name another file has
    is that other file.
    """
    if not paths:
        return {}
    keys = in_owner(lambda each: each.read_store(partial(item_keys, source=source)))
    owners = defaultdict[str, list[NodeKey]](list)
    for group in in_groups([*keys.values()], 500):
        for tag, found in in_owner(partial(former_owners, keys=group)).items():
            owners[tag] += found
    present = {keys.get(item_at(path)) for path in paths}
    possible: dict[str, list[NodeKey]] = {}
    for path in paths if owners else ():
        own, found = keys.get(item_at(path)), owners[item_tag(item_at(path))]
        if nodes := [e for e in found if e == own] + [
            e for e in found if e not in present
        ]:
            possible[path] = nodes
    return possible


def agree_on_old_notes(
    in_owner: InOwner,
    folder: int,
    possible: dict[str, list[NodeKey]],
    read: Callable[[Collection[str]], dict[str, bytes]],
) -> None:
    """Store that files agreed with their nodes once, as they are versions of them.

    So each follows its node, as after a long pause. `read` returns what is in files.
    """
    taken = set[NodeKey]()

    def agree(replica: Replica, contents: dict[str, bytes]) -> None:
        notes: list[AgreedNote] = []
        bases: list[tuple[NodeKey, bytes]] = []
        for path, content in contents.items():
            file = ArchivedFile(item_at(path), content)
            selves = [
                (key, found)
                for key in possible[path]
                if key not in taken and (found := former_self(replica, key, file))
            ]
            if selves:
                key, found = max(selves, key=lambda each: len(each[1].base))
                digest = content_digest(found.base)
                notes.append(AgreedNote(key, found.item, path, UNMARKED, digest, b""))
                bases.append((key, found.base))
                taken.add(key)
        replica.write_store(lambda store: write_agreed(store, folder, notes, bases))

    for paths in in_groups(list(possible)):
        in_owner(partial(agree, contents=read(paths)))
