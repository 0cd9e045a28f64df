"""Names the notes of an export: paths that people can read and all systems allow.

Rules of this file:
1. A note from a folder keeps its path. Else a key that is a name, as a person gave it,
   is the path of the note. So links in texts keep working. If the program made the key,
   or if it is only a number, the note has its name from the label.
2. No two paths are equal where upper and lower case, or the forms of Unicode, are.
3. A tag, a placeholder or an attachment is only a name in other notes, and the settings
   of a network are for this program. So they have no notes.
"""

import posixpath
import re
from collections import defaultdict
from collections.abc import Container, Iterable, Iterator
from typing import Final

from crdt.graph.energy import SETTINGS_TYPE
from crdt.graph.opaque_keys import is_opaque, spelled_key
from crdt.graph.origin import Origin
from crdt.graph.records import TAG_PREFIX, Node
from crdt.ids import NodeKey
from daemon.formats.labels import clipped
from daemon.formats.markdown.attachments import FILE_TYPE, is_attachment
from daemon.formats.markdown.links import normal_tags
from daemon.formats.markdown.note_names import folded, last_name
from daemon.formats.markdown.notes import (
    PLACEHOLDER_TYPE,
    SUFFIX,
    TAG_TYPE,
    is_note,
)
from daemon.formats.numbered_names import numbered_names
from daemon.formats.records import ExportedNode
from fractality_client.new_keys import is_made_key

MAX_PART_BYTES: Final = 100
"""Limit of one file name; some systems allow only 143 bytes, with the suffix."""
_MAX_ENDING_BYTES: Final = 20
_NAMES_ONLY: Final = (PLACEHOLDER_TYPE, TAG_TYPE, SETTINGS_TYPE)
_FORBIDDEN: Final = re.compile(r'[<>:"\\|?*\x00-\x1f\x7f]')
"""The characters that Windows forbids in file names."""
_UNLINKABLE: Final = re.compile(rf"[#^\[\]]|{_FORBIDDEN.pattern}")
"""The characters that are forbidden in file names, or special in links."""
_UNUSABLE: Final = re.compile(rf"/|\s|{_UNLINKABLE.pattern}")
_READABLE: Final = re.compile(r"[^\W\d_]{3}|[^\x00-\x7f]")
"""Three letters in a row, or a sign of another script. `n12` says nothing."""
_HASH: Final = re.compile(r"(?=\S*\d)[0-9a-f-]{16,}$")
_PORTS: Final = [name + digit for name in ("com", "lpt") for digit in "123456789¹²³"]
_RESERVED: Final = frozenset(("con", "prn", "aux", "nul", *_PORTS))


def nested_sources(nodes: Iterable[ExportedNode]) -> set[str]:
    """Return the sources that get a folder, as a larger one has one of their names."""
    sources = defaultdict[str, set[str]](set)
    for origin in filter(None, (each.origin for each in nodes)):
        if is_note(origin.item) or is_attachment(origin.item):
            sources[origin.source].add(last_name(origin.item))
    nested, taken = set[str](), set[str]()
    for source, names in sorted(sources.items(), key=lambda e: (-len(e[1]), e[0])):
        if not taken.isdisjoint(names):
            nested.add(source)
        taken |= names
    return nested


def note_paths(
    nodes: Iterable[ExportedNode], nested: Container[str] = ()
) -> dict[NodeKey, str]:
    """Return the paths, without `.md`, of all nodes that have a note.

    The notes of a `nested` source are in a folder of its name.
    """
    paths: dict[NodeKey, str] = {}
    names = _Names()
    keyed: list[tuple[NodeKey, str]] = []
    labelled: list[tuple[NodeKey, str]] = []
    for exported in nodes:
        node = exported.node
        if not has_note(node):
            continue
        if origin := note_origin(exported):
            path = _path_in(origin, nested)[: -len(SUFFIX)]
            paths[node.key] = names.free(_path(path))
        elif _is_name(spelled := spelled_key(node), node.label):
            keyed.append((node.key, _UNLINKABLE.sub("_", spelled)))
        else:
            labelled.append((node.key, node.label))
    paths |= {key: names.free(_path(path)) for key, path in keyed}
    # So a link needs only the name of such a note, and no folder.
    names.take(path.rpartition("/")[2] for path in paths.values())
    for key, label in labelled:
        name = _UNLINKABLE.sub("_", key.replace("/", "_"))
        paths[key] = names.free(label_name(label) or _safe(name))
    return paths


def attachment_paths(
    nodes: Iterable[ExportedNode], nested: Container[str] = ()
) -> dict[NodeKey, str]:
    """Return the paths of the files that nodes describe.

    A file that came from a folder has the path that it had there, like a note.
    """
    wanted: dict[NodeKey, str] = {}
    names = _Names()
    for exported in nodes:
        node, origin = exported.node, exported.origin
        is_given = origin is not None and is_attachment(origin.item)
        path = _path_in(origin, nested) if origin and is_given else node.key
        if "/" in path:
            # No file may have the name of a folder.
            folders = [*map(_folder_name, path.split("/")[:-1])]
            names.take("/".join(folders[: end + 1]) for end in range(len(folders)))
        if describes_file(node):
            wanted[node.key] = path if is_given else node.label.replace("/", "_")
    paths: dict[NodeKey, str] = {}
    for key, path in wanted.items():
        stem, ending = posixpath.splitext(path)
        if len(ending.encode()) > _MAX_ENDING_BYTES or _UNUSABLE.search(ending):
            stem, ending = path, ""
        if ending.lower() == SUFFIX:  # it would be read as a note
            ending += ".txt"
        paths[key] = names.free(_path(stem), ending)
    return paths


def note_origin(exported: ExportedNode) -> Origin | None:
    """Return where the note of a node came from, None if it came from no note."""
    origin = exported.origin
    return origin if origin and is_note(origin.item) else None


def _path_in(origin: Origin, nested: Container[str]) -> str:
    """Return the path in an export of a file that came from a folder."""
    folder = _UNLINKABLE.sub("_", origin.source) if origin.source in nested else ""
    return posixpath.join(folder, origin.item)


def has_note(node: Node) -> bool:
    """Whether a node exports as a note, unlike bare tags, placeholders and files."""
    if node.has_body or node.type not in _NAMES_ONLY:
        return node.has_body or not describes_file(node)
    return node.type == TAG_TYPE and tag_of(node.key) is None


def is_file_name(label: str) -> bool:
    """Whether a label can be the name of a note as it is, on all disks and in links."""
    return "/" not in label and not _UNLINKABLE.search(label) and _safe(label) == label


def unusable_signs(name: str) -> list[str]:
    """Return the characters of a name that some disk or a link does not allow."""
    return sorted({*_UNLINKABLE.findall(name), *re.findall("/", name)})


def is_reserved(name: str) -> bool:
    """Whether Windows takes a name for a device, with any ending."""
    return name.partition(".")[0].rstrip().casefold() in _RESERVED


def describes_file(node: Node) -> bool:
    """Whether a node stands for a picture or another file, and describes it."""
    return node.type == FILE_TYPE and isinstance(node.metadata.get("file"), dict)


def tag_of(key: NodeKey) -> str | None:
    """Return the name of the tag that a node stands for, None if it is another node."""
    tag = key.removeprefix(TAG_PREFIX)
    return tag if tag != key and [*normal_tags([tag])] == [tag] else None


class _Names:
    """Allocates unique paths."""

    def __init__(self) -> None:
        self._taken: set[str] = set()
        self._untried: dict[str, Iterator[str]] = {}

    def take(self, paths: Iterable[str]) -> None:
        """Reserve `paths`, so that `free` never returns them."""
        self._taken.update(map(folded, paths))

    def free(self, path: str, ending: str = "") -> str:
        """Reserve and return `path` with its ending.

        If it is taken already, there is a number before the ending.
        """
        found = path + ending
        if folded(found) in self._taken:
            names = self._untried.setdefault(found, numbered_names(path, ending))
            found = next(each for each in names if folded(each) not in self._taken)
        self.take([found])
        return found


def _is_name(key: NodeKey, label: str) -> bool:
    """Whether a key suits as a file name: it is readable, and was not generated."""
    is_made = is_made_key(key, label) or is_opaque(key) or _HASH.search(key) is not None
    return not is_made and (key == label or _READABLE.search(key) is not None)


def label_name(label: str) -> str:
    """Return the first line of a label as a name; it may be empty."""
    line = next(iter(label.split("\n")), "")
    words = " ".join(_UNUSABLE.sub(" ", line).split())
    name = clipped(words, MAX_PART_BYTES)
    if len(name) < len(words) and " " in name:
        name = name.rpartition(" ")[0]
    name = name.strip(". ")
    return _safe(name) if name else ""


def _path(key: str) -> str:
    *folders, name = key.split("/")
    return "/".join([*map(_folder_name, folders), _safe(name)])


def _folder_name(part: str) -> str:
    name = _safe(part)
    # `a.md/b` would need a folder with the same name as the file of the note `a`.
    return f"{name}_" if name.casefold().endswith(SUFFIX) else name


def _safe(part: str) -> str:
    name = clipped(_FORBIDDEN.sub("_", part), MAX_PART_BYTES)
    if name.startswith((".", " ")):
        name = f"_{name[1:]}"
    if not name or name[-1] in ". ":
        name = f"{name[:-1]}_"
    return f"_{name}" if is_reserved(name) else name
