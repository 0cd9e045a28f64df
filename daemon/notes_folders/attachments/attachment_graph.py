"""Reads and writes the nodes of attachments for a notes folder.

What is agreed on is stored after it has happened. After a kill in between both sides
are equal, and that is noted then.
"""

import posixpath
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from functools import partial
from typing import Final

import msgspec

from crdt.errors import InvalidError, RefusedError
from crdt.graph.commands import (
    DeleteNode,
    Executable,
    PatchNode,
    PutNode,
    RestoreNode,
    SaidItem,
    SetOrigin,
    TakeItem,
)
from crdt.graph.file_modes import READABLE, shared_mode
from crdt.graph.origin import (
    Origin,
    as_dated,
    file_time,
    is_mixture,
    origin_of,
    shown_metadata,
)
from crdt.graph.records import Metadata, Node
from crdt.graph.replaced_files import with_replaced
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node, visible_node
from crdt.read_model.origins import read_origins
from crdt.replica.replica import Replica
from crdt.store.sources.agreed_files import (
    AgreedFile,
    read_agreed_files,
    write_agreed_files,
)
from crdt.store.sources.notes_folders import AgreedModes, FileMark, NotesFolder
from daemon.attachments.described import FILE_FIELD, described_file
from daemon.interchange.labels import label_of
from daemon.interchange.markdown.attachments import FILE_TYPE
from daemon.notes_folders.graph import first_meetings, old_copies
from daemon.notes_folders.graph.node_modes import NodeModes
from daemon.notes_folders.in_owner import InOwner
from daemon.notes_folders.note_paths import is_kept_attachment
from daemon.sources.parts import ReadItem
from daemon.sources.source_keys import SourceIdentity, SourceKeys
from fractality_client.messages import Message


class NodeFile(msgspec.Struct, frozen=True):
    """A visible node that has a file in this folder, or shall get one."""

    key: NodeKey
    item: str
    hash: str
    before: tuple[str, ...] = ()
    """See `attachment_planning.todo`."""
    time_ms: int = 0
    """When the file became like this."""
    shared_mode: int = READABLE


class AttachmentGraph:
    """The attachments of one source, for one folder. All methods block."""

    def __init__(
        self,
        in_owner: InOwner,
        folder: int,
        settings: NotesFolder,
        wall_ms: Callable[[], int],
    ) -> None:
        """Read nothing yet; `folder` is the number of the folder in the store."""
        self._in_owner = in_owner
        self._folder = folder
        self._settings = settings
        self._source = settings.source
        self._wall_ms = wall_ms
        self.modes: Final = NodeModes(in_owner, settings, wall_ms)

    def agreed(self) -> list[AgreedFile]:
        """Return what was last agreed on each attachment."""
        read = partial(read_agreed_files, folder=self._folder)
        return self._in_owner(lambda replica: replica.read_store(read))

    def all_keys(self) -> list[NodeKey]:
        """Return the nodes of all attachments of the source."""
        read = partial(read_origins, source=self._source)
        origins = self._in_owner(lambda replica: replica.read_store(read))
        return [key for key, origin in origins if is_kept_attachment(origin.item)]

    def nodes(self, keys: Collection[NodeKey]) -> dict[NodeKey, NodeFile]:
        """Return those of some nodes that are attachments of the source."""

        def find(replica: Replica) -> dict[NodeKey, NodeFile]:
            nodes = [*filter(None, (visible_node(replica, key) for key in keys))]
            if mixed := [each.key for each in nodes if is_mixture(each)]:
                first_meetings.set_apart(replica, self._source, mixed, self._wall_ms())
                nodes = [*filter(None, (visible_node(replica, key) for key in keys))]
            found = map(self._file_of, nodes)
            return {each.key: each for each in found if each is not None}

        return self._in_owner(find)

    def mixtures(self, items: Mapping[NodeKey, str]) -> list[NodeKey]:
        """Return the nodes whose files must become new ones, see `first_meetings`."""

        def find(replica: Replica) -> list[NodeKey]:
            return [key for key in items if first_meetings.has_mixture(replica, key)]

        return self._in_owner(find) if items else []

    def former_files(
        self, paths: Callable[[], Collection[str]]
    ) -> dict[str, dict[NodeKey, tuple[str, ...]]]:
        """Return which nodes the files of a new folder may be old versions of.

        Each has the files that it had.
        """
        if not self._settings.is_joining:
            return {}
        nodes = old_copies.possible_nodes(self._in_owner, self._source, paths())
        return self._in_owner(
            lambda replica: {
                path: {key: _had(replica, key) for key in keys}
                for path, keys in nodes.items()
            }
        )

    def joined(self) -> None:
        """Note that the files of the folder were looked at."""
        self._settings = msgspec.structs.replace(self._settings, is_joining=False)

    def deleted(self, keys: Collection[NodeKey]) -> dict[NodeKey, tuple[str, ...]]:
        """Return those of some nodes that are not visible, with the files they had.

        There are none if the node is not in the trash any more.
        """

        def find(replica: Replica) -> dict[NodeKey, tuple[str, ...]]:
            hidden = [key for key in keys if visible_node(replica, key) is None]
            return {key: _had(replica, key) for key in hidden}

        return self._in_owner(find) if keys else {}

    def save(self, files: Sequence[AgreedFile], gone: Sequence[NodeKey]) -> None:
        """Store agreements, and forget those on nodes that are gone."""
        if files or gone:
            self._in_owner(
                lambda replica: replica.write_store(
                    lambda store: write_agreed_files(store, self._folder, files, gone)
                )
            )

    def take(
        self,
        item: str,
        key: NodeKey | None,
        metadata: Metadata,
        mark: FileMark,
        modes: tuple[int | None, AgreedModes | None],
    ) -> NodeKey:
        """Let a node describe a file, a new one without a key; return its key.

        `modes` has the mode of the file, and what was agreed on it.
        """

        def take(replica: Replica) -> NodeKey:
            put = PutNode(item, _label(item), FILE_TYPE, metadata)
            keys = SourceKeys(replica, SourceIdentity(self._source))
            known = key or keys.by_item.get(item)
            mixed = [known] if known else []
            first_meetings.set_apart(replica, self._source, mixed, self._wall_ms())
            is_own = key is not None and not first_meetings.has_mixture(replica, key)
            node = key if key and is_own else keys.of_item(ReadItem(put))
            put = msgspec.structs.replace(put, key=node)
            digest = bytes.fromhex(metadata[FILE_FIELD]["hash"])
            own = as_dated(digest, mark.time_ns // 1_000_000)
            own |= first_meetings.birth_marks(replica, self._settings, node, item)
            own |= self.modes.marks(replica, node, *modes)
            taking = list(self._taking(replica, item, put, own))
            outcomes = replica.apply(taking, self._wall_ms())
            taken = self._file_of(visible_node(replica, node))
            if taken is None or taken.hash != metadata[FILE_FIELD]["hash"]:
                refused = [each for each in outcomes if isinstance(each, RefusedError)]
                raise (
                    refused[0]
                    if refused
                    else InvalidError(
                        "file", Message("attachment.not_stored", "cannot be stored")
                    )
                )
            return node

        return self._in_owner(take)

    def rename(self, key: NodeKey, item: str) -> None:
        """Give a node another item, and its label if that was the name of the file."""

        def commands(replica: Replica) -> Iterator[Executable]:
            node = visible_node(replica, key)
            origin = None if node is None else origin_of(node)
            if node is None or origin is None:
                return
            moved = msgspec.structs.replace(origin, item=item)
            yield SaidItem(source=self._source, item=origin.item)
            yield SetOrigin(key=key, origin=moved)
            if node.label == _label(origin.item):
                yield PatchNode(key, label=_label(item))

        self._in_owner(
            lambda replica: replica.apply(list(commands(replica)), self._wall_ms())
        )

    def remove(self, items: Mapping[NodeKey, str]) -> None:
        """Move nodes to the trash; each has its item."""
        commands: list[Executable] = []
        for key, item in items.items():
            commands += SaidItem(source=self._source, item=item), DeleteNode(key)
        self._in_owner(lambda replica: replica.apply(commands, self._wall_ms()))

    def restore(self, keys: Sequence[NodeKey]) -> None:
        """Bring nodes back from the trash."""
        commands = [RestoreNode(key) for key in keys]
        self._in_owner(lambda replica: replica.apply(commands, self._wall_ms()))

    def _file_of(self, node: Node | None) -> NodeFile | None:
        origin = None if node is None else origin_of(node)
        if node is None or origin is None or origin.source != self._source:
            return None
        file = described_file(node)
        if file is None or not is_kept_attachment(origin.item):
            return None
        time_ms = file_time(node, bytes.fromhex(file.hash))
        mode = shared_mode(node.metadata)
        return NodeFile(node.key, origin.item, file.hash, file.before, time_ms, mode)

    def _taking(
        self, replica: Replica, item: str, put: PutNode, own: Metadata
    ) -> Iterator[Executable]:
        """Yield what changes the file of a node, and nothing else of it."""
        node = visible_node(replica, NodeKey(put.key))
        known = None if node is None else described_file(node)
        said = SaidItem(source=self._source, item=item)
        if node is not None and known is not None:
            before = PutNode(
                node.key, node.label, node.type, shown_metadata(node.metadata)
            )
            take = TakeItem(source=self._source, item=item, node=before, text="")
            said = msgspec.structs.replace(said, take=take)
            file = dict(put.metadata[FILE_FIELD])
            if file["hash"] != known.hash:
                file["before"] = [*with_replaced(known.hash, known.before)]
            metadata = {**before.metadata, FILE_FIELD: file}
            put = msgspec.structs.replace(before, metadata=metadata)
        yield said
        origin = Origin(self._source, item)
        yield TakeItem(
            source=self._source, item=item, node=put, text="", origin=origin, own=own
        )


def _had(replica: Replica, key: NodeKey) -> tuple[str, ...]:
    node = any_node(replica, key)
    file = None if node is None else described_file(node)
    return () if file is None else with_replaced(file.hash, file.before)


def _label(item: str) -> str:
    return label_of(posixpath.basename(item)) or item
