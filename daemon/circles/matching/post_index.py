"""Holds the visible posts of a circle in memory, with their excerpts."""

import asyncio
import unicodedata
from collections.abc import Mapping, Sequence
from typing import Final

import msgspec

from consensus.records.contribution import Contribution, without_encoding
from consensus.records.excerpt import Excerpt, decode_excerpt
from consensus.records.whole_note import without_post_links
from consensus.views.topic_map import MappedPost
from crdt.circle_records.items import ItemKind
from crdt.keys.crypto import SIGNATURE_BYTES
from daemon.circles.publishing.generic_titles import says_nothing
from daemon.circles.publishing.note_excerpts import compared_text
from daemon.circles.records.records import CircleRecords

_KINDS: Final = ItemKind.CONTRIBUTION, ItemKind.EXCERPT, ItemKind.MODERATION
_AT_ONCE: Final = 500


class IndexedPost(MappedPost, frozen=True, kw_only=True):
    """A post with its excerpt and the text by which it is matched."""

    title: str
    model: bytes
    excerpt: str = ""
    excerpt_id: bytes = b""
    compared: str = ""
    """The text that is embedded for matches; empty without prose."""
    is_named: bool = True


def indexed_post(post: Contribution, excerpt: Excerpt | None) -> IndexedPost:
    """Return a post with its excerpt, unless that is another author's."""
    bare = IndexedPost(
        post.id,
        post.author,
        post.reference,
        post.vector,
        title=post.text,
        model=post.model,
        is_named=not says_nothing(post.text),
    )
    if excerpt is None or excerpt.author != post.author:
        return bare
    return msgspec.structs.replace(
        bare,
        parent=excerpt.parent,
        links=excerpt.links,
        excerpt=excerpt.text,
        excerpt_id=excerpt.id,
        compared=compared_text(post.text, excerpt.text),
    )


class PostIndex:
    """Caches a circle's posts, reading only the records added since the last call."""

    def __init__(self, records: CircleRecords) -> None:
        self.records: Final = records
        self._lock = asyncio.Lock()
        self._sums: object = None
        self._contributions: dict[bytes, Contribution] = {}
        self._excerpts: dict[bytes, Excerpt] = {}
        self._posts: Sequence[IndexedPost] = ()
        self._whole_notes: dict[bytes, str] = {}
        """Case-folded texts by the ids of their excerpts, from the first search on."""

    async def posts(self) -> Sequence[IndexedPost]:
        """Return the posts sorted by id; the same object until they change."""
        async with self._lock:
            sums = [self.records.sets.sum(kind) for kind in _KINDS]
            if sums != self._sums:
                await self._read_contributions()
                await self._read_excerpts()
                hidden = self.records.sets.moderation.hidden
                self._posts = await asyncio.to_thread(self._joined, {*hidden})
                kept = self._whole_notes.keys() & self._excerpts.keys()
                self._whole_notes = {each: self._whole_notes[each] for each in kept}
                self._sums = sums
            return self._posts

    async def with_words(self, text: str) -> list[IndexedPost]:
        """Return the posts with all the words in their title, excerpt or whole note."""
        posts, known = await self.posts(), self._whole_notes
        unread = {e.id: e.excerpt_id for e in posts if e.excerpt_id not in known}
        texts = await self.records.whole_notes(unread)
        known |= await asyncio.to_thread(
            lambda: {
                unread[id_]: _folded(without_post_links(e)) for id_, e in texts.items()
            }
        )
        return await asyncio.to_thread(_with_words, posts, known, _folded(text).split())

    async def _read_contributions(self) -> None:
        ids, known = self._ids(ItemKind.CONTRIBUTION), self._contributions
        new = await self.records.contributions_by_id(ids - known.keys())
        self._contributions = {id_: known[id_] for id_ in ids & known.keys()}
        self._contributions |= {each.id: without_encoding(each) for each in new}

    async def _read_excerpts(self) -> None:
        ids, known = self._ids(ItemKind.EXCERPT), self._excerpts
        found, new = {id_: known[id_] for id_ in ids & known.keys()}, [*ids - {*known}]
        for start in range(0, len(new), _AT_ONCE):
            some = new[start : start + _AT_ONCE]
            items = await self.records.load(ItemKind.EXCERPT, some)
            contents = [each.content for each in items]
            found |= {e.id: e for e in await asyncio.to_thread(_decoded, contents)}
        self._excerpts = found

    def _ids(self, kind: ItemKind) -> set[bytes]:
        return {each.name.id for each in self.records.sets.maps[kind]}

    def _joined(self, hidden: set[bytes]) -> list[IndexedPost]:
        excerpts = {(e.author, e.post): e for e in self._excerpts.values()}
        former = {(each.id, each.excerpt_id): each for each in self._posts}
        found = []
        for id_, post in sorted(self._contributions.items()):
            if post.is_live and id_ not in hidden:
                excerpt = excerpts.get((post.author, id_))
                known = former.get((id_, excerpt.id if excerpt else b""))
                found.append(known or indexed_post(post, excerpt))
        return found


def _folded(text: str) -> str:
    return unicodedata.normalize("NFC", text).casefold()


def _with_words(
    posts: Sequence[IndexedPost], whole_notes: Mapping[bytes, str], words: Sequence[str]
) -> list[IndexedPost]:
    """Return the posts that contain all the words, best title matches first."""
    found = []
    for post in posts if words else ():
        title, whole = post.title.casefold(), whole_notes.get(post.excerpt_id, "")
        rest = [word for word in words if word not in title]
        excerpt = _folded(post.excerpt) if rest else ""
        if all(word in excerpt or word in whole for word in rest):
            found.append(((len(rest), len(title), post.id), post))
    return [post for _, post in sorted(found, key=lambda each: each[0])]


def _decoded(contents: Sequence[bytes]) -> list[Excerpt]:
    decoded = (decode_excerpt(each[:-SIGNATURE_BYTES]) for each in contents)
    return [msgspec.structs.replace(each, encoded=b"") for each in decoded]
