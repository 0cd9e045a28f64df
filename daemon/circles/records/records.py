"""Reads and changes the records of one circle, and notifies listeners of changes.

The records form one set per kind: roster statements, contributions (posts), excerpts,
whole notes, replies, votes and moderation. Except for statements, the sets merge by
last-writer-wins. Local and remote records pass the same validation. The *ledger* is
this device's private list of which node each of the user's posts came from.

Specification: docs/protocol/circle-items.md. Rules of this file:

1. A change is written to the store first, and then to memory. Only then are the
   listeners notified, which send it to other members.
2. Changes run one at a time, and each runs to completion even if its caller is
   cancelled.
3. Other devices offer a refused record again whenever they reconcile their sets. So a
   record is not lost if it arrives before the statement that makes it valid.
"""

import asyncio
import logging
from collections import Counter
from collections.abc import (
    Callable,
    Collection,
    Container,
    Iterable,
    Mapping,
    Sequence,
)
from typing import Final

from msgspec.structs import replace

from consensus.circle_sets.forms import FORMS
from consensus.circle_sets.handover import keeping
from consensus.circle_sets.sets import MAX_QUARANTINED, RecordSets
from consensus.circle_sets.validation import (
    RecordFault,
    RejectedRecord,
    ValidRecord,
    new_statements,
    validate,
)
from consensus.records.contribution import (
    MOST_RETRACTION_BYTES,
    Contribution,
    Reference,
    decode_contribution,
    epoch_at,
    next_sequence,
    retract,
    sign_contribution,
)
from consensus.records.excerpt import Excerpt
from consensus.records.moderation import Decision
from consensus.records.reply import ReplyRecord, sign_reply
from consensus.records.vote import Choice, cast_vote, next_vote_sequence, sign_vote
from consensus.rule.parameters import PRESETS, Preset
from crdt.circle_records.items import Item, ItemKind, ItemName, SetSum
from crdt.circle_records.lww_map import LwwEntry, StoredItem
from crdt.errors import ConflictError, NotFoundError, StoreError
from crdt.ids import AuthorKey, CircleId, DeviceId, NodeKey
from crdt.keys.crypto import SIGNATURE_BYTES
from crdt.keys.identity import Identity
from crdt.roster.authoring import make_statement
from crdt.roster.circle_keys import CircleIdentity, CircleKeys, encode_circle_keys
from crdt.roster.circle_membership import CircleMembership
from crdt.roster.circle_roster import (
    circle_preset,
    heir,
    make_admin,
    present_founders,
    present_members,
)
from crdt.roster.membership import OwnStatement
from crdt.roster.roster import MAX_STATEMENTS_OF_AN_AUTHOR, Roster
from crdt.roster.statement import decode_statement, statement_hash
from crdt.store.circles.arrivals import read_arrivals, write_arrivals
from crdt.store.circles.circle_items import (
    count_large_items,
    delete_items,
    read_items_at,
    read_items_of,
    write_items,
    write_quarantine,
)
from crdt.store.circles.circle_notes import (
    Published,
    delete_published,
    read_ledger,
    write_published,
)
from crdt.store.circles.circles import write_circle_keys, write_circle_statements
from crdt.store.database import Connection
from daemon.circles.records.arrivals import PostArrivals
from daemon.circles.records.changes import KeepResult, RecordsChange, entered
from daemon.circles.records.deciding import decisions_to_keep, signed_decisions
from daemon.circles.records.excerpts import ExcerptDraft, StoredTexts
from daemon.circles.records.replies import StoredReplies
from daemon.circles.records.replying import OwnReplies
from daemon.circles.records.store import CircleStore
from daemon.core.clocks import Clocks
from daemon.core.serial_tasks import SerialTasks, serial
from fractality_client.messages import Message
from transport.rate_limit import TokenBuckets

logger = logging.getLogger(__name__)


_AT_ONCE: Final = 500
"""The batch size for reading contributions; other requests run between batches."""
_LEAST_LIVE_BYTES: Final = MOST_RETRACTION_BYTES + SIGNATURE_BYTES + 1
"""A signed contribution of this size is no retraction."""
_STATEMENTS_PER_SECOND: Final = 0.1
"""The rate limit for each author's statements, including those that are refused.

The allowed burst is the number of statements that the roster accepts from one author.
"""
_PERMANENT: Final = frozenset({RecordFault.SUPERSEDED, RecordFault.BEYOND_BOUND})
"""Faults that make a record invalid for good, so that it is not requested again."""
_NOT_PUBLISHED: Final = Message(
    "circle.not_published",
    "This note is not published to the circle. If another of your devices has renamed"
    " it, give the key that it had before.",
)
_NO_MEMBER: Final = Message(
    "circle.former_member_cannot_publish",
    "You are no longer a member of this circle, so nothing was sent to it. What you"
    " published before may have been read and kept by others.",
)
_NEWER: Final = Message(
    "circle.newer_text_published",
    "Another of your devices has just published a newer text of this note, so nothing"
    " was changed. Look at that text, and try again if you still want to.",
)


class CircleRecords:
    """Reads and writes the records of one circle."""

    def __init__(
        self,
        identity: CircleIdentity,
        sets: RecordSets,
        store: CircleStore,
        clocks: Clocks,
    ) -> None:
        self.identity: Final = identity
        self.sets: Final = sets
        """The current records, in memory. Only this class changes them."""
        self.arrivals: Final = PostArrivals(sets, identity.author_key)
        self.replies: Final = StoredReplies(identity, sets, self.arrivals, store)
        self.refused: Final = Counter[RecordFault]()
        """How many records were refused since the circle was opened, by fault."""
        self.changes: Final = SerialTasks()
        self._store = store
        self._clocks = clocks
        self._listeners: list[Callable[[RecordsChange], None]] = []
        self._rates = {
            kind: TokenBuckets[AuthorKey](form.of_an_author, 1000 / form.refill_ms)
            for kind, form in FORMS.items()
        }
        self._statement_rates = TokenBuckets[DeviceId](
            MAX_STATEMENTS_OF_AN_AUTHOR, _STATEMENTS_PER_SECOND
        )
        self._live: tuple[SetSum, Mapping[AuthorKey, int]] | None = None
        self._texts = StoredTexts(identity, sets, store, self._notify)
        self._own_replies = OwnReplies(
            identity, sets, self.arrivals, self.replies, clocks
        )

    @property
    def circle(self) -> CircleId:
        return self.identity.circle

    @property
    def author(self) -> AuthorKey:
        """The pseudonym of this person in the circle."""
        return self.identity.author_key

    @property
    def membership(self) -> CircleMembership:
        """The roster that this device knows, and the keys of the circle."""
        return self.sets.membership

    @property
    def roster(self) -> Roster:
        """The membership statements, and the members that follow from them."""
        return self.membership.roster

    @property
    def preset(self) -> Preset:
        """The thresholds and the model that the founder chose for the circle."""
        return PRESETS[circle_preset(self.roster)]

    @property
    def members(self) -> frozenset[AuthorKey]:
        return self.sets.members

    def on_change(self, listener: Callable[[RecordsChange], None]) -> None:
        """Call `listener` on the event loop after each change."""
        self._listeners.append(listener)

    def check_member(self) -> None:
        """Raise `ConflictError` if this person is not a member."""
        if self.author not in self.members:
            raise ConflictError(_NO_MEMBER)

    def next_sequence(self) -> int:
        """Return the sequence of this person's next contribution.

        Raises `ConflictError` when there is none left.
        """
        held = self.sets.maps[ItemKind.CONTRIBUTION]
        return next_sequence(held.largest_sequence(self.author))

    async def load(self, kind: ItemKind, identities: Sequence[bytes]) -> list[Item]:
        """Return the requested items that still exist; statements in causal order."""
        if kind is ItemKind.STATEMENT:
            return _statement_items(self.roster, frozenset(identities))
        found = (self.sets.maps[kind].find(identity) for identity in identities)
        return await self._load(kind, [each for each in found if each is not None])

    async def contributions(
        self, author: AuthorKey | None = None
    ) -> list[Contribution]:
        """Return the contributions of one author or of all, including retractions."""
        held = self.sets.maps[ItemKind.CONTRIBUTION]
        return await self._contributions(
            list(held if author is None else held.entries_of(author))
        )

    async def read_contributions[Taken](
        self, take: Callable[[Contribution], Taken]
    ) -> list[Taken]:
        """Return the result of `take` for each contribution, including retractions.

        A circle's contributions can add up to 260 MB, so `take` should keep only what
        is needed.
        """
        held = self.sets.maps[ItemKind.CONTRIBUTION]
        return await self._read_contributions(list(held), take)

    async def contributions_by_id(
        self, identities: Iterable[bytes]
    ) -> list[Contribution]:
        """Return the requested contributions that have not been replaced."""
        held = self.sets.maps[ItemKind.CONTRIBUTION]
        found = (held.find(identity) for identity in identities)
        return await self._contributions([each for each in found if each is not None])

    async def own_contributions(self, node: NodeKey) -> list[Contribution]:
        """Return the user's posts from a node that have not been withdrawn.

        A post may have the reference of a former key, and there may be several if nodes
        were merged.
        """
        circle = self.circle
        rows = await self._store.read(
            lambda connection: read_ledger(connection, circle)
        )
        noted = [each.reference for each in rows if each.node_key == node]
        return await self._own_live([self.identity.reference(node), *noted])

    async def live_counts(self) -> Mapping[AuthorKey, int]:
        """Return how many contributions of each author are not withdrawn."""
        total, circle = self.sets.sum(ItemKind.CONTRIBUTION), self.circle
        if self._live is None or self._live[0] != total:
            counts = await self._store.read(
                lambda connection: count_large_items(
                    connection, circle, ItemKind.CONTRIBUTION, _LEAST_LIVE_BYTES
                )
            )
            self._live = total, counts
        return self._live[1]

    async def excerpts(self, posts: Iterable[bytes]) -> dict[bytes, Excerpt]:
        """Return the excerpts of live posts that are not hidden, by post id."""
        return await self._texts.excerpts(posts)

    async def own_texts(
        self, posts: Sequence[Contribution]
    ) -> tuple[dict[bytes, Excerpt], dict[bytes, str]]:
        """Return the excerpts and whole notes of the user's posts, hidden ones too."""
        return await self._texts.own(posts)

    async def whole_notes(self, posts: Iterable[bytes]) -> dict[bytes, str]:
        """Return the whole notes of live posts that are not hidden, by post id."""
        return await self._texts.whole_notes(posts)

    @serial
    async def finish_opening(self) -> None:
        """Add the stored texts to their sets, and read when the posts arrived."""
        await self._follow()
        circle = self.circle
        rows = await self._store.read(
            lambda connection: read_arrivals(
                connection, circle, ItemKind.CONTRIBUTION, _LEAST_LIVE_BYTES
            )
        )
        self.arrivals.put(rows)

    @serial
    async def mark_seen(self, names: Container[bytes]) -> int:
        """Durably mark posts and replies as seen; return how many were unseen.

        `names` has the ids of their records, or the `PostArrivals.version` of posts.
        """
        circle, arrivals = self.circle, self.arrivals
        posts = {
            each: replace(arrivals.of(id_), is_unseen=False)
            for each in arrivals.unseen()
            if (id_ := each.name.id) in names or arrivals.version(id_) in names
        }
        replies = [
            replace(each, arrival=replace(each.arrival, is_unseen=False))
            for each in self.replies.readable()
            if each.arrival.is_unseen and each.place.name.id in names
        ]

        def write(connection: Connection) -> None:
            write_arrivals(connection, circle, ItemKind.CONTRIBUTION, posts)
            write_arrivals(
                connection,
                circle,
                ItemKind.REPLY,
                {e.place: e.arrival for e in replies},
            )

        if posts or replies:
            await self._store.write(write)
            arrivals.put({at.name.id: each for at, each in posts.items()})
            self.replies.put(replies)
        return len(posts) + len(replies)

    @serial
    async def put_excerpts(self, drafts: Sequence[ExcerptDraft]) -> None:
        """Sign, store and announce changed excerpts and whole notes, all or none.

        An empty excerpt withdraws the former one. A parent or link is dropped unless it
        is another live post of this user, and so are links beyond `MAX_LINKS`. Raises
        `InvalidError` for an invalid text, and `ConflictError` if a post has been
        replaced.
        """
        self.check_member()
        held = self.sets.maps[ItemKind.CONTRIBUTION]
        for each in drafts:
            if each.post.author != self.author or each.post.id not in held:
                raise ConflictError(_NEWER)
        await self._texts.put(drafts, self._clocks.wall_ms())

    @serial
    async def contribute(
        self, contribution: Contribution, node: NodeKey, since_ms: int
    ) -> None:
        """Sign and store the user's contribution, and announce it to the members.

        The ledger records its node, and since when it is published. Raises
        `ConflictError` if there is a newer contribution from the node, or if the user
        is not a member.
        """
        published = Published(contribution.reference, node, since_ms)
        await self._add_contributions([contribution], [published])

    @serial
    async def contribute_all(
        self, posts: Sequence[tuple[Contribution, NodeKey, int]]
    ) -> None:
        """Like `contribute`, for several posts in one transaction."""
        published = [Published(each.reference, node, ms) for each, node, ms in posts]
        await self._add_contributions([each for each, _, _ in posts], published)

    @serial
    async def retract(self, node: NodeKey) -> Contribution:
        """Durably withdraw all posts from a node; return the first of them.

        Raises `NotFoundError` if the node is not published.
        """
        published = await self.own_contributions(node)
        if not published:
            raise NotFoundError(_NOT_PUBLISHED)
        await self._retract(published)
        return published[0]

    @serial
    async def retract_all(self, references: Iterable[Reference]) -> list[Contribution]:
        """Atomically withdraw and return the user's live posts among `references`."""
        published = await self._own_live(references)
        await self._retract(published)
        return published

    @serial
    async def vote(self, key: bytes, names: Iterable[bytes], choice: Choice) -> None:
        """Sign, store and announce the user's vote on a topic (a consensus node).

        It replaces the user's vote with the same key. `names` are the ids of some
        contributions in the topic. Raises `ConflictError` if the user is not a member.
        """
        largest = self.sets.maps[ItemKind.VOTE].largest_sequence(self.author)
        sequence = next_vote_sequence(largest, self._clocks.wall_ms())
        vote = cast_vote(self.circle, self.author, key, sequence, choice, names=names)
        signature = sign_vote(self.identity.author.signing_key(), vote)
        await self._add(ItemKind.VOTE, [vote.encoded + signature])

    @serial
    async def reply(self, write: Callable[[OwnReplies], ReplyRecord]) -> bytes:
        """Sign, store and announce the record that `write` makes; return its key.

        Raises the errors of `write`, or `ConflictError` if the user is not a member.
        """
        self.check_member()
        await self._add_replies([reply := write(self._own_replies)])
        return reply.key

    @serial
    async def add_due_replies(self) -> None:
        """Store the records of `OwnReplies.due`, such as after a post's withdrawal."""
        if self.author in self.members and (due := self._own_replies.due()):
            await self._add_replies(due)

    @serial
    async def decide(self, *decisions: Decision) -> None:
        """Sign, store and announce the user's moderation decisions, all or none.

        Raises `InvalidRecordError`, or `ConflictError` if the user is not a founder or
        has made too many decisions.
        """
        kind, now_ms = ItemKind.MODERATION, self._clocks.wall_ms()
        contents = signed_decisions(self.identity, self.sets, decisions, now_ms)
        checked = await asyncio.to_thread(self._validated, kind, contents)
        await self._store_records(
            kind, [each for each in checked if isinstance(each, ValidRecord)]
        )

    @serial
    async def add_statement(
        self, write: Callable[[Roster, Identity, CircleKeys], OwnStatement[CircleKeys]]
    ) -> Sequence[Item]:
        """Durably add a roster statement of the user; return the items to send.

        `write` creates the statement. If it raises, nothing is changed.
        """
        # Use a thread, because evaluating a large roster is slow.
        after = await asyncio.to_thread(self.membership.with_own_statement, write)
        return await self._change_membership(after)

    @serial
    async def end_membership(
        self,
        member: AuthorKey,
        write: Callable[[Roster, Identity, CircleKeys], OwnStatement[CircleKeys]],
    ) -> None:
        """Like `add_statement`, for the statement by which `member` leaves or is
        removed. An admin's decisions stay in force, and the last one gets a successor.
        """
        records, clocks = [], self._clocks
        if member in self.sets.founders:
            posts = await self.contributions(member)
            records = decisions_to_keep(self.sets, member, posts, clocks.wall_ms())

        def stated(after: CircleMembership) -> CircleMembership:
            if (successor := heir(after.roster, member)) is not None:
                after = after.with_own_statement(
                    lambda roster, author, _: make_admin(roster, author, successor)
                )
            for body in keeping(after, records, clocks.randomness):
                made = make_statement(after.roster, after.identity, body)
                after = after.with_statements([decode_statement(made)])
            return after.with_own_statement(write)

        await self._change_membership(await asyncio.to_thread(stated, self.membership))

    @serial
    async def keep(
        self,
        kind: ItemKind,
        contents: Sequence[bytes],
        origin: DeviceId | None = None,
    ) -> KeepResult:
        """Validate items received from the device `origin`; store the valid ones.

        Raises a `StoreError` if the write fails; then nothing is changed.
        """
        if kind is ItemKind.STATEMENT:
            kept = await self._keep_statements(contents, origin)
        else:
            kept = await self._keep_records(kind, contents, origin)
        self.refused.update(kept.refused)
        return kept

    @serial
    async def quarantine(self, identities: Collection[bytes]) -> None:
        """Permanently drop contributions whose vectors do not match their texts."""
        held = self.sets.maps[ItemKind.CONTRIBUTION]
        found = [held.find(identity) for identity in set(identities)]
        places = [placed for placed in found if placed is not None]
        if not places:
            return
        named = [(placed.name.id, placed.author) for placed in places]
        circle, now_ms = self.circle, self._clocks.wall_ms()

        def write(connection: Connection) -> None:
            write_quarantine(connection, circle, named, now_ms, MAX_QUARANTINED)
            delete_items(connection, circle, ItemKind.CONTRIBUTION, places)

        await self._store.write(write)
        self.sets.quarantine(places)
        self.arrivals.remove(places)
        self._notify(RecordsChange(ItemKind.CONTRIBUTION, has_lost=True))

    async def close(self) -> None:
        """Wait for the changes in progress to finish."""
        await self.changes.close()

    async def _own_live(self, references: Iterable[Reference]) -> list[Contribution]:
        held = self.sets.maps[ItemKind.CONTRIBUTION]
        places = [held.get(self.author, each) for each in dict.fromkeys(references)]
        found = await self._contributions([each for each in places if each is not None])
        return [each for each in found if each.is_live]

    async def _retract(self, posts: Iterable[Contribution]) -> None:
        circle, author = self.circle, self.author
        sequence = self.sets.maps[ItemKind.CONTRIBUTION].largest_sequence(author)
        now_ms = self._clocks.wall_ms()
        epoch = epoch_at(now_ms)
        retractions = []
        for each in posts:
            # The clock lets it win over an earlier update on another device.
            sequence = max(next_sequence(sequence), now_ms)
            retractions.append(
                retract(
                    circle,
                    author,
                    each.reference,
                    sequence,
                    model=each.model,
                    epoch=epoch,
                )
            )
        await self._add_contributions(retractions)

    async def _add_contributions(
        self, contributions: Iterable[Contribution], published: Sequence[Published] = ()
    ) -> None:
        key = self.identity.author.signing_key()
        signed = (each.encoded + sign_contribution(key, each) for each in contributions)
        await self._add(ItemKind.CONTRIBUTION, signed, published)

    async def _add_replies(self, replies: Iterable[ReplyRecord]) -> None:
        key = self.identity.author.signing_key()
        await self._add(
            ItemKind.REPLY, (e.encoded + sign_reply(key, e) for e in replies)
        )

    async def _add(
        self,
        kind: ItemKind,
        contents: Iterable[bytes],
        published: Sequence[Published] = (),
    ) -> None:
        """Store the user's own records, after the same checks as for remote ones."""
        valid: list[ValidRecord] = []
        for each in await asyncio.to_thread(self._validated, kind, contents):
            match each:
                case ValidRecord():
                    valid.append(each)
                case RejectedRecord(fault=RecordFault.AUTHOR):
                    raise ConflictError(_NO_MEMBER)
                case RejectedRecord(fault=RecordFault.DUPLICATE):
                    pass
                case _:
                    raise ConflictError(_NEWER)
        await self._store_records(kind, valid, published=published)

    async def _keep_records(
        self, kind: ItemKind, contents: Sequence[bytes], origin: DeviceId | None
    ) -> KeepResult:
        """Store the records that are valid and within the rate limit."""
        valid: list[ValidRecord] = []
        names: list[ItemName] = []
        faults = Counter[RecordFault]()
        for each in await asyncio.to_thread(self._validated, kind, contents):
            match each:
                case RejectedRecord(fault, name):
                    faults[fault] += 1
                    if name is not None:
                        names.append(name)
                        if fault in _PERMANENT:
                            self.sets.ignore(name.id)
                case ValidRecord(item=item, placed=placed):
                    names.append(item.name)
                    if self._has_room(kind, placed.author):
                        valid.append(each)
                    else:
                        faults[RecordFault.RATE] += 1
        new, fallen = await self._store_records(kind, valid, origin)
        return KeepResult(new, names, faults + fallen)

    def _validated(
        self, kind: ItemKind, contents: Iterable[bytes]
    ) -> list[ValidRecord | RejectedRecord]:
        return [validate(self.sets, kind, content) for content in contents]

    def _has_room(self, kind: ItemKind, author: AuthorKey) -> bool:
        """Whether the rate limit allows one more record of an author now."""
        if author == self.author:
            return True
        return self._rates[kind].take(author, self._clocks.awake_ms())

    async def _store_records(
        self,
        kind: ItemKind,
        valid: Sequence[ValidRecord],
        origin: DeviceId | None = None,
        published: Sequence[Published] = (),
    ) -> tuple[Sequence[Item], Counter[RecordFault]]:
        """Store valid records, merging them by last-writer-wins.

        Returns the new ones, and the faults of the others. `published` is added to the
        ledger, and posts that the user has withdrawn, on any device, are removed from
        it.
        """
        plan = self.sets.maps[kind].plan(each.placed for each in valid)
        by_id = {each.item.name.id: each for each in valid}
        new = [by_id[placed.name.id] for placed in plan.entering]
        circle = self.circle
        rows = [StoredItem(kind, each.placed, each.item.content) for each in new]
        withdrawn = [each.placed.slot for each in new if self._is_own_retraction(each)]
        posts = self.arrivals.plan(new, self._clocks.wall_ms())
        replies = self.replies.plan(new, self._clocks.wall_ms())

        def write(connection: Connection) -> None:
            delete_items(connection, circle, kind, plan.leaving)
            write_items(connection, circle, rows)
            write_arrivals(connection, circle, ItemKind.CONTRIBUTION, posts)
            write_arrivals(
                connection, circle, kind, {e.place: e.arrival for e in replies}
            )
            for reference in withdrawn:
                delete_published(connection, circle, reference)
            for each in published:
                write_published(connection, circle, each)

        if new:
            await self._store.write(write)
        self.sets.carry_out(
            kind, plan, {id_: each.value for id_, each in by_id.items()}
        )
        if new:
            self.arrivals.remove(plan.leaving)
            self.arrivals.put({at.name.id: each for at, each in posts.items()})
            self.replies.remove(plan.leaving)
            self.replies.put(replies)
            self._notify(entered(kind, new, plan, origin))
            await self._follow()
        faults = Counter(RecordFault(fall) for fall in plan.rejected.values())
        faults += Counter({RecordFault.DUPLICATE: len(valid) - len(by_id)})
        return [each.item for each in new], faults

    def _is_own_retraction(self, record: ValidRecord) -> bool:
        value = record.value
        is_retraction = isinstance(value, Contribution) and not value.is_live
        return is_retraction and record.placed.author == self.author

    async def _keep_statements(
        self, contents: Sequence[bytes], origin: DeviceId | None
    ) -> KeepResult:
        """Store the statements that the roster accepts."""
        before = self.membership
        found, faults = await asyncio.to_thread(new_statements, before, contents)
        now_ms, rates = self._clocks.awake_ms(), self._statement_rates
        good = {
            name: each.encoded
            for name, each in found.items()
            if rates.take(each.author, now_ms)
        }
        faults[RecordFault.RATE] += len(found) - len(good)
        after, unfit = await asyncio.to_thread(before.with_received, good.values())
        new = await self._change_membership(after, origin)
        for identity in good.keys() & after.roster.refused.keys():
            self.sets.ignore(identity)
        names = [ItemName(0, statement_hash(content)) for content in contents]
        refused = faults + Counter({RecordFault.STATEMENT: unfit})
        return KeepResult(new, names, refused)

    async def _change_membership(
        self, after: CircleMembership, origin: DeviceId | None = None
    ) -> Sequence[Item]:
        """Store an extended membership and notify listeners; return the statements that
        the roster newly accepts.
        """
        before, former = self.membership, self.members
        new = [
            (key, each.encoded)
            for key, each in after.statements.items()
            if key not in before.statements
        ]
        if not new:
            return ()
        members, circle = frozenset(present_members(after.roster)), self.circle

        def write(connection: Connection) -> None:
            write_circle_statements(connection, circle, new)
            write_circle_keys(connection, circle, encode_circle_keys(after.keys))

        founders = frozenset(present_founders(after.roster))
        returning = (members - former) | (founders - self.sets.founders)
        back = await self._store.read(
            lambda connection: read_items_of(connection, circle, returning)
        )
        await self._store.write(write)
        self.sets.change_membership(after)
        accepted = after.roster.hashes - before.roster.hashes
        items = _statement_items(after.roster, accepted)
        self._notify(
            RecordsChange(
                ItemKind.STATEMENT,
                items,
                origin,
                contributions=self.sets.load(back),
                gone=former - members,
                are_members_changed=bool(items),
            )
        )
        await self._follow()
        return items

    async def _follow(self) -> None:
        """Update the stored texts for the current members and hidden posts."""
        try:
            await self._texts.follow()
            await self.replies.follow()
        except StoreError as error:
            # The change that led here is durable, so it must not be reported as failed.
            # This is tried again after the next one.
            logger.warning("excerpts were not erased: %s", type(error).__name__)

    async def _load(self, kind: ItemKind, places: Sequence[LwwEntry]) -> list[Item]:
        circle = self.circle
        return await self._store.read(
            lambda connection: read_items_at(connection, circle, kind, places)
        )

    async def _contributions(self, places: Sequence[LwwEntry]) -> list[Contribution]:
        return await self._read_contributions(places, lambda each: each)

    async def _read_contributions[Taken](
        self, places: Sequence[LwwEntry], take: Callable[[Contribution], Taken]
    ) -> list[Taken]:
        found: list[Taken] = []
        for start in range(0, len(places), _AT_ONCE):
            part = places[start : start + _AT_ONCE]
            items = await self._load(ItemKind.CONTRIBUTION, part)
            found += await asyncio.to_thread(_decoded, items, take)
        return found

    def _notify(self, change: RecordsChange) -> None:
        for listener in self._listeners:
            listener(change)


def _decoded[Taken](
    items: Sequence[Item], take: Callable[[Contribution], Taken]
) -> list[Taken]:
    return [
        take(decode_contribution(each.content[:-SIGNATURE_BYTES])) for each in items
    ]


def _statement_items(roster: Roster, hashes: frozenset[bytes]) -> list[Item]:
    """Return some statements of a roster, in causal order."""
    return [
        Item(ItemKind.STATEMENT, ItemName(0, each.hash), each.encoded)
        for each in roster.statements
        if each.hash in hashes
    ]
