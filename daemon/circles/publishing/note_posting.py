"""Posts many notes or headings to a circle at once, and withdraws them.

Rules of this file:

1. Only `post` and `post_statements` send texts: those that a preview has shown.
2. They check all texts before they send any.
3. An update of any words signs a new contribution. Votes name its id, so those on the
   former words end everywhere, also at a relay that gets only titles.
4. No error and no log contains the text of a person.
"""

import asyncio
from collections.abc import (
    Awaitable,
    Callable,
    Collection,
    Container,
    Mapping,
    Sequence,
)
from typing import TYPE_CHECKING, Final, Protocol

import msgspec
from msgspec.structs import replace

from consensus.records.contribution import (
    Contribution,
    Reference,
    contribute,
    epoch_at,
    next_sequence,
)
from consensus.records.excerpt import check_excerpt_text
from consensus.records.whole_note import check_whole_note_text
from consensus.rule.parameters import QUOTA, Preset
from crdt.circle_records.items import ItemKind
from crdt.errors import ConflictError, InvalidError, RefusedError
from crdt.graph.commands import AddNode, DeleteNode, PutUnlisted
from crdt.graph.records import SHARED_STATE_KEY, Metadata
from crdt.ids import NodeKey
from daemon.circles.publishing.declined_posts import declined_fields
from daemon.circles.publishing.edited_excerpts import (
    digest_of,
    encode_edit,
    is_digest_of,
    with_excerpt,
)
from daemon.circles.publishing.ledger import Ledger
from daemon.circles.publishing.link_names import LinkNames
from daemon.circles.publishing.note_drafts import as_default, draft_of
from daemon.circles.publishing.note_excerpts import (
    MayName,
    no_names,
    without_unposted_links,
)
from daemon.circles.publishing.note_parts import PostSource
from daemon.circles.publishing.note_reading import NoteReading
from daemon.circles.publishing.own_posts import OwnPost, OwnPosts
from daemon.circles.publishing.posted_folders import PostExtent, folder_fields, left_out
from daemon.circles.publishing.publishing import (
    EMBED_TIMEOUT_SECONDS,
    NO_MEANING,
    publishable,
)
from daemon.circles.records.excerpts import ExcerptDraft
from daemon.circles.records.records import CircleRecords
from daemon.core.writer.graph import Graph
from daemon.embeddings.meaning import Embedding
from fractality_client.messages import Message

if TYPE_CHECKING:
    from daemon.notes.links.names import GraphNames

type EmbedTitles = Callable[
    [Preset, Sequence[str], float], Awaitable[Sequence[Embedding]]
]
"""Embeds several texts with a preset's model; the batch form of `EmbedText`."""

_MAX_FIELDS: Final = 1_000
"""More marks of unticked notes would exceed the size of one command."""
_TWICE: Final = Message(
    "circle.post_given_twice", "this note or heading is given twice"
)


class NamesReader(Protocol):
    """Runs link resolution queries in a dedicated thread."""

    async def read[Answer](self, question: Callable[[GraphNames], Answer]) -> Answer:
        """Run `question` in the reader's thread, and return its result."""


class WantedPost(msgspec.Struct, frozen=True):
    """The texts of one post, as a preview has shown them."""

    source: PostSource
    title: str
    excerpt: str | None = None
    """None sends the title alone, and a post that keeps its title keeps its texts."""
    parent: PostSource | None = None
    links: Sequence[PostSource] | None = None
    """The linked posts; with None, the links and the parent are taken from the note."""
    digest: str | None = None
    """The preview's hashes of the excerpt and its source text, to detect an edit.
    Without them, the excerpt is compared with the note.
    """
    whole: str | None = None
    """The whole note's text. An excerpt without it withdraws a posted whole note."""


class PostingResult(msgspec.Struct, frozen=True):
    """How many posts were added and updated, and how many stayed as they were."""

    added: int
    updated: int
    unchanged: int


class _Planned(msgspec.Struct, frozen=True):
    key: NodeKey
    reference: Reference
    former: OwnPost | None
    title: str
    excerpt: str | None = None
    parent: Reference | None = None
    links: Sequence[Reference] = ()
    edit: str | None = None
    whole: str | None = None

    @property
    def kept(self) -> OwnPost | None:
        """The existing post if its words are unchanged, so that it keeps its votes."""
        former = self.former
        if former is None or former.title != self.title:
            return None
        if self.excerpt is None:
            return former
        is_same = (former.excerpt or "") == self.excerpt
        return former if is_same and former.has_whole_note(self.whole) else None

    @property
    def is_unchanged(self) -> bool:
        if self.kept is None or self.excerpt is None:
            return self.kept is not None
        sent = self.kept.record
        there = (sent.text, sent.parent, {*sent.links}) if sent else ("", None, set())
        is_sent = there == (self.excerpt, self.parent, {*self.links})
        return is_sent and (self.edit, self.whole) == (self.kept.edit, self.kept.whole)


class NotePosting:
    """Posts this person's notes to circles."""

    def __init__(
        self,
        graph: Graph,
        names: NamesReader,
        ledger: Ledger,
        embed: EmbedTitles,
        wall_ms: Callable[[], int],
    ) -> None:
        self._graph = graph
        self._names = names
        self._ledger = ledger
        self._embed = embed
        self._wall_ms = wall_ms
        self._turn = asyncio.Lock()
        """Serialises posting: concurrent requests could together exceed the quota."""

    async def read[Answer](
        self, records: CircleRecords, question: Callable[[OwnPosts], Answer]
    ) -> Answer:
        """Run a query on this person's posts and notes, in another thread."""
        published = await self._ledger.own(records)
        excerpts, whole = await records.own_texts([e.contribution for e in published])
        fields = await self._graph.read(lambda reader: reader.shared_state())
        held = records.sets.maps[ItemKind.CONTRIBUTION].entries_of(records.author)
        live = {each.contribution.reference for each in published}
        withdrawn = {each.slot for each in held} - live

        def answer(names: GraphNames) -> Answer:
            notes = NoteReading(names)
            own = OwnPosts(
                records.identity,
                published,
                excerpts,
                whole_notes=whole,
                withdrawn=withdrawn,
                fields=fields,
                notes=notes,
            )
            return question(own)

        return await self._names.read(answer)

    async def post(
        self,
        records: CircleRecords,
        wanted: Sequence[WantedPost],
        may_name: MayName = no_names,
        *,
        replace_texts: bool = False,
    ) -> PostingResult:
        """Send the wanted posts that are new or changed. With `replace_texts`, one
        without an excerpt loses the texts and links that it had.

        Raises `InvalidError`, `EmbeddingError`, or `ConflictError` beyond the quota or
        for a former member; then nothing was sent.
        """
        async with self._turn:
            plan = await self.read(records, lambda own: _plan(own, wanted, may_name))
            if replace_texts:
                plan = [replace(each, excerpt=each.excerpt or "") for each in plan]
            posts = await self._send_titles(records, plan)
            due = [each for each in plan if not each.is_unchanged]
            await records.put_excerpts(
                [
                    ExcerptDraft(
                        posts[e.reference], e.excerpt, e.parent, e.links, e.whole
                    )
                    for e in due
                    if e.excerpt is not None
                ]
            )
            await self._note_edits({each.reference: each.edit for each in due})
        added = sum(each.former is None for each in due)
        return PostingResult(added, len(due) - added, len(plan) - len(due))

    async def link_names(self, records: CircleRecords) -> LinkNames:
        """Return the stored choices about the names of unposted notes."""
        fields = await self._graph.read(lambda reader: reader.shared_state())
        return LinkNames(records.identity, fields)

    async def remember_choices(
        self,
        records: CircleRecords,
        folders: Sequence[str],
        extent: PostExtent,
        *,
        posted: Sequence[PostSource],
        unticked: Sequence[PostSource],
        names: Metadata,
    ) -> None:
        """Record the posted folders and the unticked rows of a preview in the shared
        state node, for later previews. `names` are the `LinkNames.changes`.
        """

        def changes(own: OwnPosts) -> list[Metadata]:
            # A folder's field loses the former keys of renamed notes at each write.
            earlier = map(PostSource, left_out(own))
            marks = [*declined_fields(own, [*unticked, *earlier], posted).items()]
            marks += names.items()
            offered = [e.key for e in posted] + [
                e.key for e in unticked if not e.heading
            ]
            of_folders = folder_fields(own, folders, extent, offered)
            starts = range(0, len(marks), _MAX_FIELDS)
            return [
                *(dict(marks[at : at + _MAX_FIELDS]) for at in starts),
                *({name: value} for name, value in of_folders.items()),
            ]

        async with self._turn:
            for fields in await self.read(records, changes):
                await self._put_fields(fields)

    async def post_statements(
        self, records: CircleRecords, notes: Mapping[int, AddNode], *, dry_run: bool
    ) -> None:
        """Add notes and post their labels, all or none. Errors cite a note by its key
        in `notes`.

        Raises `InvalidError`, `EmbeddingError`, or `ConflictError` for a former member.
        """
        records.check_member()
        texts = [each.label for each in notes.values()]
        embeddings = await self._embed(records.preset, texts, EMBED_TIMEOUT_SECONDS)
        for number, embedding in zip(notes, embeddings, strict=True):
            if not any(embedding.vector):
                raise InvalidError(f"statement {number}", NO_MEANING)
        if dry_run:
            return
        added = [*notes.values()]
        async with self._turn:
            outcomes = await self._graph.owner.write_all(added)
            try:
                for outcome in outcomes:
                    if isinstance(outcome, RefusedError):
                        raise outcome  # noqa: TRY301  # the other notes have to go, too
                await self._send_notes(records, added, embeddings)
            except Exception:
                await self._graph.owner.write_all([DeleteNode(e.key) for e in added])
                raise

    async def _send_notes(
        self,
        records: CircleRecords,
        notes: Sequence[AddNode],
        embeddings: Sequence[Embedding],
    ) -> None:
        now_ms, sequence = self._wall_ms(), records.next_sequence() - 1
        posts = []
        for note, embedding in zip(notes, embeddings, strict=True):
            key, sequence = NodeKey(note.key), next_sequence(sequence)
            reference = records.identity.reference(key)
            post = _post(
                records, reference, sequence, note.label, embedding, now_ms=now_ms
            )
            posts.append((post, key, now_ms))
        await records.contribute_all(posts)

    async def withdraw(
        self, records: CircleRecords, references: Collection[Reference]
    ) -> list[Contribution]:
        """Withdraw posts with their excerpts; return those that were live."""
        async with self._turn:
            withdrawn = await records.retract_all(references)
            await self._note_edits({each.reference: None for each in withdrawn})
        return withdrawn

    async def _send_titles(
        self, records: CircleRecords, plan: Sequence[_Planned]
    ) -> dict[Reference, Contribution]:
        """Sign the new or changed posts; return all posts by reference."""
        posts = {e.reference: e.kept.published.contribution for e in plan if e.kept}
        new = [(at, each) for at, each in enumerate(plan) if each.kept is None]
        if not new:
            return posts
        titles = [each.title for _, each in new]
        embeddings = await self._embed(records.preset, titles, EMBED_TIMEOUT_SECONDS)
        now_ms, sequence = self._wall_ms(), records.next_sequence() - 1
        sent: list[tuple[Contribution, NodeKey, int]] = []
        for (at, each), embedding in zip(new, embeddings, strict=True):
            if not any(embedding.vector):
                raise InvalidError(f"items[{at}].title", NO_MEANING)
            # With the clock, concurrent updates differ in id, and the later one wins.
            sequence = max(next_sequence(sequence), now_ms if each.former else 0)
            post = posts[each.reference] = _post(
                records, each.reference, sequence, each.title, embedding, now_ms=now_ms
            )
            since_ms = each.former.published.since_ms if each.former else now_ms
            sent.append((post, each.key, since_ms))
        await records.contribute_all(sent)
        return posts

    async def _note_edits(self, edits: dict[Reference, str | None]) -> None:
        fields: Metadata = {}
        for reference, digest in edits.items():
            fields |= encode_edit(reference, digest)
        await self._put_fields(fields)

    async def _put_fields(self, wanted: Metadata) -> None:
        present = await self._graph.read(lambda reader: reader.shared_state())
        fields = {name: e for name, e in wanted.items() if present.get(name) != e}
        if fields:
            await self._graph.write(PutUnlisted(key=SHARED_STATE_KEY, metadata=fields))


def _post(
    records: CircleRecords,
    reference: Reference,
    sequence: int,
    text: str,
    embedding: Embedding,
    *,
    now_ms: int,
) -> Contribution:
    return contribute(
        records.circle,
        records.author,
        reference,
        sequence,
        text=text,
        model=embedding.model,
        vector=embedding.vector,
        epoch=epoch_at(now_ms),
    )


def room_of(own: OwnPosts) -> int:
    """Return the person's remaining quota of posts that can take part in topics."""
    return max(0, QUOTA - len(own.by_reference))


def _plan(
    own: OwnPosts, wanted: Sequence[WantedPost], may_name: MayName
) -> list[_Planned]:
    references: dict[PostSource, Reference] = {}
    for at, each in enumerate(wanted):
        if each.source in references:
            raise InvalidError(f"items[{at}]", _TWICE)
        references[each.source] = own.reference_for(each.source)
    added = sum(each not in own.by_reference for each in references.values())
    if added > room_of(own):
        message = Message(
            "circle.beyond_quota",
            "Only {limit} posts of a person take part in topics. You have room for"
            " {room} more in this circle, and chose {count}. Nothing was posted.",
            limit=QUOTA,
            room=room_of(own),
            count=added,
        )
        raise ConflictError(message)
    references |= own.references
    return [
        _planned(own, _checked(e, at), references, may_name)
        for at, e in enumerate(wanted)
    ]


def _checked(post: WantedPost, at: int) -> WantedPost:
    field = "title"
    try:
        title = publishable(post.title)
        field = "excerpt"
        check_excerpt_text(post.excerpt or "")
        field = "whole"
        check_whole_note_text(post.whole or "")
    except InvalidError as error:
        raise InvalidError(f"items[{at}].{field}", error.detail) from None
    return replace(post, title=title)


def _planned(
    own: OwnPosts,
    post: WantedPost,
    public: dict[PostSource, Reference],
    may_name: MayName,
) -> _Planned:
    reference = public[post.source]
    former = own.by_reference.get(reference)
    if post.excerpt is None:
        return _Planned(post.source.key, reference, former, post.title)
    parent, links = post.parent, post.links
    if links is None and (part := own.notes.part(post.source)):
        draft = draft_of(part, public, own.notes.resolve)
        parent, links = draft.parent, draft.links
    others = [e for e in dict.fromkeys(links or ()) if e in public and e != post.source]
    excerpt, edit = _excerpt(own, post, post.excerpt, public, may_name)
    return _Planned(
        post.source.key,
        reference,
        former,
        post.title,
        excerpt,
        None if parent is None or parent == post.source else public.get(parent),
        [public[each] for each in others],
        edit,
        without_unposted_links(post.whole, public.values()) if post.whole else None,
    )


def _excerpt(
    own: OwnPosts,
    post: WantedPost,
    excerpt: str,
    public: Container[PostSource],
    may_name: MayName,
) -> tuple[str, str | None]:
    """Return the excerpt to send, and its `digest_of` hashes if it was edited."""
    if post.digest is not None and not is_digest_of(post.digest, excerpt):
        return excerpt, with_excerpt(post.digest, excerpt)
    part = own.notes.part(post.source)
    if part is None:
        return excerpt, None
    default = as_default(part, excerpt, public, own.notes.resolve, may_name)
    if default is not None:
        return default, None
    return excerpt, digest_of(excerpt, part.text) if post.digest is None else None
