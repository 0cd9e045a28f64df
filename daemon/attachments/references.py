"""Follows which nodes of the graph describe which attachments."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from typing import Final

from crdt.errors import NotFoundError
from crdt.graph.records import SHARED_STATE_KEY
from crdt.ids import NodeKey
from crdt.read_model.graph_reader import GraphReader
from daemon.attachments.described import DescribedFile, described_file, hash_of
from daemon.attachments.editor_files import decode_editor_files, is_editor_key
from daemon.formats.markdown.attachments import FILE_TYPE
from transport.file_sync.frames import FileHash

_PAGE: Final = 1_000
_MANY: Final = 2_000
"""If more nodes than this changed, all file descriptions are reloaded."""
_BASE: Final = "\tbase"
"""Key suffix for a description's `base` file. No node key has a control character."""


def read_files(
    reader: GraphReader, deleted_since_ms: int | None = None
) -> Iterator[tuple[NodeKey, DescribedFile]]:
    """Yield each attachment's node key and description, including editor settings and
    merge bases. With `deleted_since_ms`, yield the ones deleted since then instead.
    """
    for each in decode_editor_files(reader.shared_state()):
        if deleted_since_ms is None:
            is_wanted = each.deleted_ms is None
        else:
            is_wanted = (each.deleted_ms or 0) >= deleted_since_ms
        if is_wanted:
            yield from _with_base(each.key, each.file)
    after = ""
    while nodes := reader.nodes(
        limit=_PAGE,
        after=after,
        node_type=FILE_TYPE,
        in_trash=deleted_since_ms is not None,
        deleted_since_ms=deleted_since_ms or 0,
    ):
        for node in nodes:
            yield from _with_base(node.key, described_file(node))
        after = nodes[-1].key


def read_changed(
    reader: GraphReader, keys: Collection[str]
) -> tuple[dict[NodeKey, DescribedFile | None], bool]:
    """Return the attachment descriptions of the nodes `keys`, and False. If there are
    too many keys, return the descriptions of all nodes, and True.
    """
    if len(keys) > _MANY:
        return dict(read_files(reader)), True
    found: dict[NodeKey, DescribedFile | None] = {}
    for key in keys:
        try:
            found[NodeKey(key)] = described_file(reader.node(key))
        except NotFoundError:
            found[NodeKey(key)] = None
    for each in (
        decode_editor_files(reader.shared_state()) if SHARED_STATE_KEY in keys else ()
    ):
        found[each.key] = each.file if each.deleted_ms is None else None
    files = dict[NodeKey, DescribedFile | None]()
    for key, file in found.items():
        files[key] = files[NodeKey(key + _BASE)] = None
        files.update(_with_base(key, file))
    return files, False


def _with_base(
    key: NodeKey, file: DescribedFile | None
) -> Iterator[tuple[NodeKey, DescribedFile]]:
    """Yield a file, and its merge base, which a notes folder needs for a conflict."""
    if file is not None:
        yield key, file
        if (base := file.base) is not None:
            described = DescribedFile(base.hash, base.size, file.type, base.tree)
            yield NodeKey(key + _BASE), described


class References:
    """Maps each file to the nodes that describe it. Used only on the event loop."""

    def __init__(self) -> None:
        self._by_node: dict[NodeKey, DescribedFile] = {}
        self._by_file: defaultdict[FileHash, dict[NodeKey, None]] = defaultdict(dict)

    def __contains__(self, file: FileHash) -> bool:
        return file in self._by_file

    def __iter__(self) -> Iterator[FileHash]:
        return iter(self._by_file)

    def of_node(self, key: NodeKey) -> DescribedFile | None:
        return self._by_node.get(key)

    def replaced(self, changed: dict[NodeKey, DescribedFile | None]) -> list[NodeKey]:
        """Return the changed nodes that described another file before."""
        return [
            key
            for key, file in changed.items()
            if file and (before := self.of_node(key)) and before.hash != file.hash
            if not is_editor_key(key) and not key.endswith(_BASE)
        ]

    def is_affected_by(self, changed: dict[NodeKey, DescribedFile | None]) -> bool:
        """Whether any of the changed nodes describes a file, or did so before."""
        return any(file or key in self._by_node for key, file in changed.items())

    def update(self, changed: dict[NodeKey, DescribedFile | None]) -> None:
        """Update the file descriptions of changed nodes; None removes one."""
        for key, file in changed.items():
            before = self._by_node.pop(key, None)
            if before is not None:
                nodes = self._by_file[hash_of(before.hash)]
                del nodes[key]
                if not nodes:
                    del self._by_file[hash_of(before.hash)]
            if file is not None:
                self._by_node[key] = file
                self._by_file[hash_of(file.hash)][key] = None

    def replace(self, files: dict[NodeKey, DescribedFile | None]) -> None:
        """Replace the file descriptions of all nodes."""
        self.update({**dict.fromkeys(self._by_node), **files})

    def nodes(self, file: FileHash) -> list[NodeKey]:
        """Return the nodes that describe a file."""
        keys = self._by_file.get(file, ())
        return [e for e in keys if not is_editor_key(e) and not e.endswith(_BASE)]

    def described(self, file: FileHash) -> DescribedFile | None:
        """Return the first description of a file that suffices to fetch it."""
        found = [self._by_node[key] for key in self._by_file.get(file, ())]
        return next((each for each in found if each.wanted is not None), None)

    def described_otherwise(
        self, files: Iterable[DescribedFile | None]
    ) -> set[FileHash]:
        """Return the hashes of `files` that are already known with another size or
        Merkle root.
        """
        known = ((e, self.described(hash_of(e.hash))) for e in files if e is not None)
        return {
            hash_of(new.hash) for new, old in known if old and old.wanted != new.wanted
        }
