"""Compares the items of a folder or file with the sources of the graph.

Only the thread that owns the replica uses it. `naming` decides by the counts.
"""

import hashlib
import re
from collections import Counter
from collections.abc import Iterable, Sequence
from functools import cached_property, partial
from typing import Final

import msgspec

from crdt.graph.origin import origin_of, shown_metadata, was_replaced
from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.index.graph_index import VISIBLE
from crdt.read_model.graph_view import any_node, body_text, visible_node
from crdt.read_model.origins import item_keys, source_names
from crdt.read_model.past.node_past import changes_of
from crdt.replica.replica import Replica
from crdt.store.bodies import body_hash
from daemon.formats.graphml_reader import NUMBERED
from daemon.formats.markdown.attachments import told_by
from daemon.formats.markdown.notes import PLACEHOLDER_TYPE, is_note, key_of
from daemon.notes.imports.importing import UnclearSourceError
from daemon.notes.imports.naming import (
    Likeness,
    Verdict,
    chosen_source,
    is_copy_of,
    is_named_after,
    verdict,
)
from daemon.notes.imports.parts import ReadItem
from daemon.notes.imports.source_keys import SourceIdentity

_WORD: Final = re.compile(r"[^\W\d]+")
_COMPARED: Final = 3_000
"""The number of characters of a text that are searched for common lines and phrases."""
_LEAST_COMMON: Final = {"line": 2, "phrase": 8}
"""The minimum of common lines or phrases for two texts to be versions of one."""


def identify(
    replica: Replica, name: str, items: Sequence[ReadItem], *, is_short: bool
) -> SourceIdentity:
    """Identify the source of an import called `name` by its first items.

    `is_short` marks a table or map. These often share items, so only a source of the
    same name matches without asking. Raises `UnclearSourceError`.
    """
    own = [e for e in items if not e.is_exported and not (is_short and e.is_only_named)]
    sample, names = Sample(replica, name, own), replica.read_store(source_names)
    known = {
        each: sample.likeness(each)
        for each in names
        if own and (not is_short or is_copy_of(each, name))
    }
    has_older_nodes = not is_short and sample.has_older_nodes()
    source = chosen_source(name, known, names)
    if is_short and source not in names:
        # Tables of edges between the same nodes may say different things.
        others = (
            names - known.keys() if own else [e for e in names if is_copy_of(e, name)]
        )
        if similar := _mostly_equal(Sample(replica, name, own or items), others):
            raise UnclearSourceError(similar, source)
    return SourceIdentity(source, has_older_nodes)


def _mostly_equal(sample: Sample, sources: Iterable[str]) -> list[str]:
    return sorted(
        each
        for each in sources
        if verdict(sample.likeness(each), is_namesake=False) is Verdict.SAME
    )


class Sample:
    """A sample of the items of a folder or file, for comparison with known sources.

    Of a folder only the notes count: translations of a vault have the same pictures.
    """

    def __init__(self, replica: Replica, name: str, items: Sequence[ReadItem]) -> None:
        """`name` is the name of the folder or file."""
        self._replica, self._name, self._all = replica, name, items
        notes = [each for each in items if _is_note(each)]
        self._has_notes = bool(notes)
        self._items = notes or items

    def likeness(self, source: str, *, is_kept: bool = False) -> Likeness:
        """Return how much the sampled items have in common with a source.

        `is_kept` marks a notes folder, which is a copy more often than an import is.
        There, equal names and equal texts under other names count as possible matches.
        """
        keys = self._replica.read_store(partial(item_keys, source=source))
        if self._has_notes:
            keys = {name: key for name, key in keys.items() if is_note(name)}
        index = self._replica.index
        held = {
            name
            for name, key in keys.items()
            if index.states[index.keys.number(key)] == VISIBLE
        }
        texts = {self._hash(key) for key in keys.values() if is_kept}
        is_namesake = is_named_after(source, self._name)
        size = equal = unsure = 0
        for item in self._items:
            node = (
                any_node(self._replica, keys[item.name]) if item.name in keys else None
            )
            if node is None:
                unsure += _content(item) in texts and self._is_telling(item)
            elif not (self._is_equal(item, node) or self._is_version(item, node)):
                unsure += is_kept
            elif self._is_telling(item):
                equal += 1
                held.add(item.name)
            elif _is_numbered(item):  # its edges may be any
                unsure += is_namesake
            else:
                held.discard(item.name)
                continue
            size += 1
        return Likeness(size, len(held), equal, unsure)

    def has_older_nodes(self) -> bool:
        """Whether the sampled items were imported before, as nodes without origins."""
        found = [
            self._is_equal(item, node)
            for item in self._all
            if not item.is_only_named
            and (node := visible_node(self._replica, key_of(item.node.key)))
            and origin_of(node) is None
            and node.type != PLACEHOLDER_TYPE
        ]
        return 0 < len(found) <= sum(found) * 2

    def _hash(self, key: NodeKey) -> bytes:
        number = self._replica.index.keys.number(key)
        return self._replica.read_store(partial(body_hash, number=number))

    def _is_equal(self, item: ReadItem, node: Node) -> bool:
        """Whether a node has an item's text; without text, its metadata, label or file
        is compared.
        """
        text_hash = self._hash(node.key) or _text_hash("")
        if item.text.strip() or text_hash != _text_hash(item.text):
            return text_hash == _text_hash(item.text)
        if _is_note(item) or _is_numbered(item):
            is_same = shown_metadata(node.metadata) == item.node.metadata
            return is_same and (_is_note(item) or node.label == item.node.label)
        return (told_by(node), node.type) == (told_by(item.node), item.node.type)

    def _is_version(self, item: ReadItem, node: Node) -> bool:
        """Whether an item is an earlier or an edited version of a node."""
        if item.place and item.place.digest and was_replaced(node, item.place.digest):
            return True
        if not item.text:
            return _is_note(item) and not item.node.metadata
        number = self._replica.index.keys.number(node.key)
        past = self._replica.read_store(partial(changes_of, node=number))
        if any(each.before.text == item.text for each in past):
            return True
        texts = item.text, body_text(self._replica, node.key)
        for kind, least in _LEAST_COMMON.items():
            own, other = (_pieces(each, kind) - self._usual_pieces for each in texts)
            common = len(own & other)
            if common >= least and common * 2 > min(len(own), len(other)):
                return True
        return False

    def _is_telling(self, item: ReadItem) -> bool:
        """Whether an item is distinctive: empty or repeated content, like a template,
        matches by chance.
        """
        return self._contents[_content(item)] == 1

    @cached_property
    def _contents(self) -> Counter[bytes]:
        return Counter(filter(None, map(_content, self._items)))

    @cached_property
    def _usual_pieces(self) -> set[int]:
        """Return hashes of lines and phrases in several items, as from a template."""
        counts = Counter[int]()
        for item in self._items:
            for kind in _LEAST_COMMON:
                counts.update(_pieces(item.text, kind))
        return {piece for piece, count in counts.items() if count > 1}


def _is_note(item: ReadItem) -> bool:
    return item.place is not None and is_note(item.name)


def _is_numbered(item: ReadItem) -> bool:
    """Whether an item's only name is a generated serial number."""
    is_bare = not item.text and item.node.label == item.name
    return is_bare and NUMBERED.fullmatch(item.name[:100]) is not None


def _content(item: ReadItem) -> bytes:
    if item.text.strip():
        return _text_hash(item.text)
    if _is_note(item) or _is_numbered(item):
        return msgspec.json.encode(item.node.metadata) if item.node.metadata else b""
    return _text_hash(told_by(item.node))


def _text_hash(text: str) -> bytes:
    return hashlib.sha256(text.encode(errors="replace")).digest()


def _pieces(text: str, kind: str) -> set[int]:
    """Hash a text's lines or three-word phrases, without numbers and dates."""
    if kind == "line":
        lines = (" ".join(_WORD.findall(e)) for e in text[:_COMPARED].splitlines())
        return set(map(hash, filter(None, lines)))
    words = _WORD.findall(text[:_COMPARED])
    return set(map(hash, zip(words, words[1:], words[2:], strict=False)))
