"""Recognises topics and rows that have no id, when their file is imported again.

Rules of this file:
1. A text that occurs once, both now and at the last import, is the same item.
2. Equal texts are the same item only below the same parent. Equal siblings are told
   apart by their other content, and by their order if that is equal too.
3. When in doubt, an item counts as new. A duplicate is better than a note on the wrong
   topic.

Only the thread that owns the replica uses it.
"""

from collections import Counter, defaultdict, deque
from collections.abc import Hashable, Iterator, Mapping, Sequence
from functools import partial
from itertools import count
from typing import Final

import msgspec

from crdt.graph.commands import text_tag
from crdt.graph.origin import shown_metadata
from crdt.graph.records import DEFAULT_EDGE_TYPE, Metadata
from crdt.read_model.graph_view import body_text, visible_node
from crdt.replica.replica import Replica
from crdt.store.sources.given_items import read_given
from daemon.formats.foreign.rows import numbered_key
from daemon.notes.imports.parts import ReadItem
from daemon.notes.imports.source_keys import SourceKeys

type Features = frozenset[Hashable]
"""The fields, the text and the children of an item."""
_TOP: Final = ""
"""The parent of items that have none."""


class _Former(msgspec.Struct, frozen=True):
    """An item as it was at the last import."""

    metadata: Metadata
    text_tag: str
    children: list[str]


def recognised(
    replica: Replica,
    keys: SourceKeys,
    items: Sequence[ReadItem],
    parents: Mapping[str, str],
) -> list[ReadItem]:
    """Name items without ids as in the last import; new ones get unused names.

    `parents` has the key of each item's parent, by the keys of the file.
    """
    return _Matching(replica, keys, items, parents).named_items()


class _Matching:
    """Matches the items of a file with those of its last import, from the top down."""

    def __init__(
        self,
        replica: Replica,
        keys: SourceKeys,
        items: Sequence[ReadItem],
        parents: Mapping[str, str],
    ) -> None:
        self._replica, self._keys, self._parents = replica, keys, parents
        self._items = {each.node.key: each for each in items}
        self._equal = defaultdict[str, list[str]](list)
        """The keys in the file, by the digest of their text."""
        for key, item in self._items.items():
            self._equal[item.text_digest].append(key)
        self._digests = dict(self._former_names())
        """The text hash of each earlier item whose text the file has, by name."""
        self._names: dict[str, str] = {}
        self._unused: dict[str, Iterator[str]] = {}

    def named_items(self) -> list[ReadItem]:
        former = defaultdict[str, list[str]](list)
        for name, digest in self._digests.items():
            if self._is_read(name) or self._is_visible(name):
                former[digest].append(name)
        for digest, keys in self._equal.items():
            if digest not in former:
                self._names |= {key: key for key in keys}
            elif len(keys) == len(former[digest]) == 1 and self._may_have_moved(
                former[digest][0]
            ):
                self._names[keys[0]] = former[digest][0]
        if len(self._names) < len(self._items):
            self._match_by_place([name for each in former.values() for name in each])
        return [
            msgspec.structs.replace(item, known_as=self._names[key])
            if item.text_digest in former
            else item
            for key, item in self._items.items()
        ]

    def _former_names(self) -> Iterator[tuple[str, str]]:
        known = self._keys.by_item
        for digest, keys in self._equal.items():
            yield from ((key, digest) for key in keys if key in known)
            for number in count(1):
                name = numbered_key(digest, number)
                if name in known:
                    yield name, digest
                elif number > len(keys):
                    break

    def _may_have_moved(self, name: str) -> bool:
        """Whether an item was in the last import, not left over from an earlier one."""
        return self._is_read(name) or not self._keys.given

    def _is_read(self, name: str) -> bool:
        return name in self._keys.given

    def _is_visible(self, name: str) -> bool:
        return self._replica.index.is_visible(self._keys.by_item[name])

    def _match_by_place(self, candidates: Sequence[str]) -> None:
        former = dict(self._former_items())
        parents = {child: name for name, it in former.items() for child in it.children}
        taken = set(self._names.values())
        siblings = defaultdict[tuple[str, str], list[str]](list)
        for name in candidates:
            if name not in taken:
                siblings[parents.get(name, _TOP), self._digests[name]].append(name)
        children = defaultdict[str, list[str]](list)
        for key in self._items:
            children[self._parents.get(key, _TOP)].append(key)
        waiting = deque(e for e in children if e in self._names or e not in self._items)
        while waiting:
            parent = waiting.popleft()
            for digest, keys in self._unnamed(children.get(parent, ())).items():
                names = siblings.pop((self._names.get(parent, parent), digest), [])
                pairs = paired(
                    {key: self._new_features(key, children) for key in keys},
                    {name: self._old_features(former[name]) for name in names},
                )
                for key in keys:
                    self._names[key] = pairs.get(key) or self._unused_name(digest)
                waiting += keys
        for digest, keys in self._unnamed([*self._items]).items():  # parts of a cycle
            self._names |= {key: self._unused_name(digest) for key in keys}

    def _unnamed(self, keys: Sequence[str]) -> dict[str, list[str]]:
        found = defaultdict[str, list[str]](list)
        for key in keys:
            if key not in self._names:
                found[self._items[key].text_digest].append(key)
        return found

    def _unused_name(self, digest: str) -> str:
        names = (numbered_key(digest, number) for number in count(1))
        unused = (each for each in names if each not in self._keys.by_item)
        return next(self._unused.setdefault(digest, unused))

    def _former_items(self) -> Iterator[tuple[str, _Former]]:
        """Yield the items of the last import; if that ran on another device, their
        current nodes.
        """
        replica, keys = self._replica, self._keys
        names: dict[str, str] = {key: name for name, key in keys.by_item.items()}
        for name, key in keys.by_item.items():
            read = partial(read_given, source=keys.source, item=name)
            if given := replica.read_store(read):
                metadata, tag, edges = given.fields.metadata, given.tag, {*given.links}
            elif node := visible_node(replica, key):
                metadata = shown_metadata(node.metadata)
                tag = text_tag(body_text(replica, key))
                edges = {*replica.index.targets(key)}
            else:
                continue
            children = [
                names[target]
                for kind, target in edges
                if kind == DEFAULT_EDGE_TYPE and target in names
            ]
            yield name, _Former(metadata, tag, children)

    def _old_features(self, item: _Former) -> Features:
        children = [self._digests.get(name, name) for name in item.children]
        return _features(item.metadata, item.text_tag, children)

    def _new_features(self, key: str, children: Mapping[str, list[str]]) -> Features:
        item = self._items[key]
        below = [self._items[each].text_digest for each in children.get(key, ())]
        return _features(item.node.metadata, text_tag(item.text), below)


def _features(metadata: Metadata, tag: str, children: Sequence[str]) -> Features:
    fields = ((name, msgspec.json.encode(value)) for name, value in metadata.items())
    texts = () if tag == text_tag("") else (tag,)
    return frozenset((*fields, *texts, *children))


def paired(new: Mapping[str, Features], old: Mapping[str, Features]) -> dict[str, str]:
    """Match new with old siblings that have equal texts; map new keys to old names."""
    if len(new) == len(old) == 1:
        return dict(zip(new, old, strict=True))
    equal = defaultdict[Features, deque[str]](deque)
    for name, features in old.items():
        equal[features].append(name)
    pairs = {key: equal[it].popleft() for key, it in new.items() if equal.get(it)}
    taken = set(pairs.values())
    left, right = _sole_owners(new), _sole_owners(old)
    votes = Counter((key, right[it]) for it, key in left.items() if it in right)
    for key, name in sorted(votes, key=lambda pair: (-votes[pair], pair)):
        if key not in pairs and name not in taken:
            pairs[key] = name
            taken.add(name)
    return pairs


def _sole_owners(items: Mapping[str, Features]) -> dict[Hashable, str]:
    """Return the features that only one item has, with that item."""
    counts = Counter(each for features in items.values() for each in features)
    return {e: name for name, it in items.items() for e in it if counts[e] == 1}
