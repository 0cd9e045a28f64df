"""Updates the cards of canvases when the files that they refer to move.

A card names a file by its path in the vault. The links in a text card follow the rules
of `relinking`. A canvas whose bytes are not on this device stays as it is.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import partial
from typing import Final, Protocol

from crdt.graph.commands import Executable, PatchNode
from crdt.graph.origin import origin_of
from crdt.graph.records import Metadata, Node
from crdt.graph.replaced_files import as_successor
from crdt.graph.scope import EVERYTHING, NodeScope
from crdt.ids import NodeKey
from crdt.merging.canvas_merge import MAX_CANVAS_BYTES, is_canvas
from crdt.read_model.origins import read_files
from crdt.unicode_forms import normalized
from daemon.formats.markdown.attachments import media_type_of
from daemon.formats.markdown.links import Dialect, link_places, replaced
from daemon.notes.links.linker import Linker
from daemon.notes.links.names import GraphNames, LinkScope
from daemon.notes.links.thought_names import last_names
from daemon.notes.moving.canvas_strings import card_strings
from daemon.notes.moving.folder_tree import folders_of
from daemon.notes.moving.relinking import KeptLinks, LinkLostError

_PATH_FIELDS: Final = ("file", "background")
_MARK_DIGITS: Final = 16


class CanvasFiles(Protocol):
    """Where the bytes of canvases are kept."""

    def add(self, chunks: Iterable[bytes], media_type: str) -> Metadata:
        """Store a file durably; return the metadata for its node."""

    def held(self, hash_: str, max_bytes: int) -> bytes | None:
        """Return a file's bytes; None if not stored here, or over `max_bytes`."""


def relink_canvases(
    linker: Linker,
    files: CanvasFiles,
    moved: Sequence[Node],
    follow: Callable[[str], str],
    now_ms: int,
    *,
    within: NodeScope = EVERYTHING,
) -> dict[NodeKey, list[Executable]]:
    """Store updated canvases after a move; return the commands that update their nodes.

    The other arguments and the errors are those of `relinking.relink`. A program may
    read any canvas, as the attachment of a note.
    """
    names = linker.names
    origins = [(node.key, origin) for node in moved if (origin := origin_of(node))]
    after = {key: f"{origin.source}/{origin.item}" for key, origin in origins}
    paths = _paths_beside(names, moved)
    canvases = [*_canvases(names, files, paths, follow, within)]
    if not canvases:
        return {}
    moves = {path: after.get(key, path) for path, key in paths.items()}
    with names.assuming(moved):
        changed = [(each.node, each.relinked(moves)) for each in canvases]
    return {
        node.key: [_storing(linker, files, node, text, now_ms)]
        for node, text in changed
        if text is not None
    }


def relink_canvases_around(
    linker: Linker,
    files: CanvasFiles,
    arrived: Sequence[Node],
    now_ms: int,
    within: NodeScope,
) -> Iterator[Executable]:
    """Yield commands that update canvases, so that the links in their text cards keep
    the targets that they had before the `arrived` files were created or restored.
    """
    names = linker.names
    paths = _paths_beside(names, [e for e in arrived if _has_namesake(names, e)])
    with names.without(arrived):
        canvases = [*_canvases(names, files, paths, str, within)]
    unmoved = {path: path for path in paths}
    for each in canvases:
        with suppress(LinkLostError):  # no link can name its former target now
            if (text := each.relinked(unmoved)) is not None:
                yield _storing(linker, files, each.node, text, now_ms)


def _has_namesake(names: GraphNames, node: Node) -> bool:
    origin = origin_of(node)
    source = origin and names.source(origin.source)
    return any(source and len(source.called(e)) > 1 for e in last_names(node))


def _paths_beside(names: GraphNames, nodes: Sequence[Node]) -> dict[str, NodeKey]:
    """Map the path of each file in the notes folders of `nodes` to its key."""
    return {
        path: key
        for source in {origin.source for origin in filter(None, map(origin_of, nodes))}
        for path, key in names.graph.read_store(
            partial(read_files, prefix=f"{source}/")
        )
    }


def _canvases(
    names: GraphNames,
    files: CanvasFiles,
    paths: Mapping[str, NodeKey],
    follow: Callable[[str], str],
    within: NodeScope,
) -> Iterator[_Canvas]:
    for path, key in paths.items():
        node = names.node(key) if is_canvas(path) else None
        if node and (text := _text_of(node, files)):
            yield _Canvas(names, node, path, text, follow, within=within)


def _storing(
    linker: Linker, files: CanvasFiles, canvas: Node, text: str, now_ms: int
) -> PatchNode:
    """Store a canvas's new text; return the command that updates its node."""
    writer = linker.replica.identity.device.hex()[:_MARK_DIGITS]
    stored = files.add([text.encode()], media_type_of(".canvas"))["file"]
    file = as_successor(stored, canvas.metadata["file"], writer, now_ms)
    return PatchNode(canvas.key, metadata={"file": file})


def _text_of(node: Node, files: CanvasFiles) -> str | None:
    match node.metadata.get("file"):
        case {"hash": str(hash_)} if content := files.held(hash_, MAX_CANVAS_BYTES):
            try:
                return content.decode()
            except UnicodeDecodeError:
                return None
        case _:
            return None


class _Canvas:
    """A canvas, with the targets that its links had before a move."""

    def __init__(
        self,
        names: GraphNames,
        node: Node,
        path: str,
        text: str,
        follow: Callable[[str], str],
        *,
        within: NodeScope,
    ) -> None:
        self.node, self._path, self._text, self._follow = node, path, text, follow
        self._strings = [*card_strings(text)]
        texts = (each.value for each in self._strings if each.field == "text")
        scope = self._scope_at(path)
        self._links = KeptLinks(
            names, scope, texts, Dialect.OBSIDIAN, follow, within=within
        )

    def relinked(self, moves: Mapping[str, str]) -> str | None:
        """Return the updated canvas, None if unchanged. `moves` maps all file paths."""
        broken = self._links.broken_at(self._scope_at(moves[self._path]))
        changes = []
        for each in self._strings:
            if each.field in _PATH_FIELDS:
                inner = [*self._path_changes(each.value, moves)]
            elif each.field == "text" and broken:
                places = link_places(
                    each.value,
                    broken.__contains__,
                    Dialect.OBSIDIAN,
                    with_definitions=True,
                )
                inner = [
                    e for at in places for e in self._links.rewrite(each.value, at)
                ]
            else:
                continue
            if inner:
                changes.append(each.edited(inner))
        text = replaced(self._text, changes)
        return None if text == self._text else text

    def _path_changes(
        self, written: str, moves: Mapping[str, str]
    ) -> Iterator[tuple[int, int, str]]:
        """Yield the edits (start, end, text) that update a moved file's path. The vault
        may be a subfolder.
        """
        for vault in reversed([*folders_of(self._path)]):
            path = f"{vault}/{normalized('NFC', written)}"
            if path in moves:
                top = f"{self._follow(vault)}/"
                new = moves[path].removeprefix(top)
                if moves[path].startswith(top) and f"{vault}/{new}" != path:
                    yield 0, len(written), new
                return

    def _scope_at(self, path: str) -> LinkScope:
        source, _, item = path.partition("/")
        return LinkScope(self.node.key, source, item)
