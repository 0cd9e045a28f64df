"""Maps links to nodes, and nodes to links, within a given set of notes."""

import posixpath
import unicodedata
from collections import Counter
from collections.abc import Iterable, Mapping

from crdt.ids import NodeKey
from daemon.formats.markdown.attachments import ATTACHED, attachment_key
from daemon.formats.markdown.links import MarkdownLink, wiki_links
from daemon.formats.markdown.note_index import NoteIndex, absolute_target
from daemon.formats.markdown.notes import LINK, SUFFIX


class NoteNames:
    """The nodes that have a note in one folder, with the paths of these notes."""

    def __init__(
        self,
        paths: Mapping[NodeKey, str],
        others: Mapping[NodeKey, Iterable[str]] | None = None,
        files: Mapping[NodeKey, str] | None = None,
    ) -> None:
        """Keep `paths`: without `.md`, and no two of them equal.

        `others` are names by which texts mean a note besides its path. `files` has the
        whole paths of attachments.
        """
        files = files or {}
        self._paths = {**paths, **files}
        self._keys = {path: key for key, path in paths.items()}
        self._index = NoteIndex()
        for path, key in self._keys.items():
            # Other programs do not know the keys, so a key is no name of the note.
            self._index.add(path, NodeKey(path), (others or {}).get(key, ()))
        for key, path in files.items():
            self._index.add_attachment(path, attachment_key(path))
            self._keys[attachment_key(path)] = key
        self._names = Counter(
            folded(posixpath.basename(path)) for path in self._paths.values()
        )

    def link_to(self, key: NodeKey) -> str | None:
        """Return what stands between `[[` and `]]` in a link to a node.

        It is the name of the node's note if no other has this name, else its path. Of a
        node without a note it is the key: other programs then offer to make the note.
        None if no link can mean the node.
        """
        path = self._paths.get(key, key)
        name = posixpath.basename(path)
        link = name if self._names[folded(name)] == 1 and key in self._paths else path
        return link if key in self.resolve_all(wiki_links(f"[[{link}]]"), "") else None

    def path_of(self, key: NodeKey) -> str | None:
        """Return the path of a node's file; that of a note is without `.md`."""
        return self._paths.get(key)

    def resolve(self, link: MarkdownLink, path: str) -> NodeKey | None:
        """Return the target of a link in the note at `path`."""
        return self._keys.get(self._index.resolve(link, path) or "")

    def resolve_all(self, links: Iterable[MarkdownLink], path: str) -> ResolvedLinks:
        """Resolve the links of the note at `path`."""
        found = ResolvedLinks(self._index, links, path)
        found.keys = {self._keys[path] for path in found.keys}
        return found


class ResolvedLinks:
    """The target nodes of a note's links."""

    def __init__(
        self, index: NoteIndex, links: Iterable[MarkdownLink], path: str
    ) -> None:
        """Find the links of the note at `path` (without `.md`) in `index`."""
        self.keys: set[NodeKey] = set()
        self.unknown: set[str] = set()
        """The names, `folded`, that no note has."""
        for link in links:
            key = index.resolve(link, path)
            if key is None:
                self.unknown.add(folded(absolute_target(link, path)))
            else:
                self.keys.add(key)

    def __contains__(self, key: NodeKey) -> bool:
        """Whether any of the links resolves to this node."""
        return key in self.keys or folded(key) in self.unknown


def gives_edge(
    kind: str, target: NodeKey, resolved: Mapping[str, ResolvedLinks]
) -> bool:
    """Whether a note's links, `resolved` by type, yield a `kind` edge to `target`.

    A link in a text to a file gives an edge of the type `attachment`.
    """
    kinds = (kind, LINK) if kind == ATTACHED else (kind,)
    return any(target in resolved[each] for each in kinds if each in resolved)


def folded(path: str) -> str:
    """Return a path with case and Unicode form normalised, for comparison."""
    if path.isascii():
        return path.lower()
    decomposed = unicodedata.normalize("NFD", path).casefold()
    return unicodedata.normalize("NFC", decomposed)


def last_name(path: str) -> str:
    """Return the last part of a path or name, `folded` and without `.md`."""
    return folded(path.rstrip("/").rpartition("/")[2]).removesuffix(SUFFIX)
