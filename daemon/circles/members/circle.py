"""Runs one circle of this person on this device, and changes its members."""

import asyncio
from collections.abc import Callable, Collection, Mapping, Sequence
from concurrent.futures import Executor
from contextlib import nullcontext
from typing import Final

import msgspec

from consensus.records.contribution import (
    Author,
    Contribution,
    epoch_at,
    without_encoding,
)
from consensus.rule.invitations import InvitedMember
from consensus.rule.parameters import Preset
from consensus.rule.result import Result
from crdt.errors import ConflictError, InvalidError, NotFoundError
from crdt.ids import AuthorKey, CircleId
from crdt.keys.crypto import KEY_BYTES
from crdt.roster.circle_roster import (
    aliases,
    circle_name,
    decode_founding,
    invitations,
    leave,
    make_admin,
    person,
    reading_relay,
    remove_person,
    void_inviter,
    vouch,
)
from crdt.store.circles.circles import (
    CircleMembershipState,
    StoredCircle,
    write_circle_state,
)
from crdt.store.circles.match_vectors import delete_vectors_of_left_circles
from crdt.store.database import Connection
from daemon.circles.consensus.engine import CircleConsensus, ConsensusInputs
from daemon.circles.consensus.history import ConsensusHistory
from daemon.circles.members.inviting import Inviting, InvitingDeps
from daemon.circles.members.open_sharing import OpenSharing, SharingDeps, bring_anchor
from daemon.circles.members.overview import CircleView, circle_view
from daemon.circles.members.participation import Participation, ParticipationDeps
from daemon.circles.members.ticket_topics import TicketTopics
from daemon.circles.records.changes import RecordsChange
from daemon.circles.records.deciding import check_founder
from daemon.circles.records.migrations.hidden_posts import hide_by_reference
from daemon.circles.records.post_language import PostLanguage
from daemon.circles.records.records import CircleRecords
from daemon.circles.records.store import CircleStore
from fractality_client.messages import Message
from transport.space_sync.frames import OwnCircle


class CircleDeps(msgspec.Struct, frozen=True):
    """Resources that all circles of a device share."""

    store: CircleStore
    participation: ParticipationDeps
    threads: Executor
    """One thread, in which consensus is computed."""
    changed: Callable[[Circle], None]
    """Called whenever something changes in a circle."""


class Circle:
    """One circle on this device."""

    def __init__(
        self, stored: StoredCircle, records: CircleRecords, deps: CircleDeps
    ) -> None:
        self.id: Final[CircleId] = stored.id
        self.records: Final = records
        self.language: Final = PostLanguage(records)
        self._stored = stored
        self._deps = deps
        self._has_left = stored.state is CircleMembershipState.LEFT
        clocks = deps.participation.clocks
        self.participation: Final = Participation(
            records.identity, records, deps.participation, self._result_hash
        )
        self.inviting: Final = Inviting(
            records,
            deps.store,
            InvitingDeps(
                wall_ms=clocks.wall_ms,
                randomness=clocks.randomness,
                addresses=self.participation.ticket_addresses,
                is_open=lambda: self.is_active,
                is_paused=lambda: self.participation.is_paused,
            ),
        )
        self.ticket_boxes: Final = self.participation.ticket_boxes(self.inviting)
        self._ticket_topics = TicketTopics(self.inviting, deps.participation.internet)
        self.history: Final = ConsensusHistory(stored.id, deps.store, clocks.wall_ms)
        reader = reading_relay(decode_founding(stored.founding, stored.id))
        sharing = SharingDeps(deps.store, clocks, lambda: self.participation.is_paused)
        self.sharing: Final = (
            None if reader is None else OpenSharing(records, reader, sharing)
        )
        """Uploads records to the relay of an open circle; None in other circles."""
        self.consensus: Final = self._new_consensus()
        self._hidden = records.sets.moderation.hidden
        """The ids of hidden posts, which the consensus excludes."""
        self._aliases = aliases(records.roster)
        records.on_change(self._on_change)

    @property
    def name(self) -> str:
        """The name that the founder chose."""
        return circle_name(self.records.roster)

    @property
    def preset(self) -> Preset:
        """The thresholds of consensus that the founder chose."""
        return self.records.preset

    @property
    def has_guests(self) -> bool:
        """Whether founders may let anybody with a link read its texts and vote."""
        return self.sharing is not None and self.sharing.reader.has_guests

    @property
    def is_active(self) -> bool:
        """Whether this person is a member now."""
        member = person(self.records.roster, self.records.author)
        return not self._has_left and (member is None or not member.is_removed)

    @property
    def has_void_invitation(self) -> bool:
        return void_inviter(self.records.roster, self.records.author) is not None

    @property
    def own(self) -> OwnCircle:
        """The description of the circle for the person's other devices."""
        return OwnCircle(
            self.id,
            self._stored.founding,
            tuple(each.content for each in self.participation.own_cards),
            self._is_left,
        )

    def alias(self, author: AuthorKey) -> str:
        """Return the name of a present or former member."""
        return self._aliases.get(author) or f"member-{author.hex()[:4]}"

    def invitations(self) -> Mapping[Author, InvitedMember]:
        """Return who invited each present or former member."""
        return {
            author: InvitedMember(each.inviter, each.is_vouched)
            for author, each in invitations(self.records.roster).items()
        }

    async def run(self) -> None:
        """Sync the circle while this person is a member; run until cancelled."""
        async with self.consensus:
            if not self._has_left:
                await hide_by_reference(self.records)
                async with (
                    self.participation,
                    self.sharing or nullcontext(),
                    asyncio.TaskGroup() as tasks,
                ):
                    answering = tasks.create_task(self.ticket_boxes.run())
                    listening = tasks.create_task(self._ticket_topics.run())
                    await self.participation.ended.wait()
                    answering.cancel()
                    listening.cancel()
                await self._note_left()
            await asyncio.Event().wait()

    def check_relays(self) -> None:
        """Poll the circle's relays now."""
        self.participation.boxes.check_now()
        self.ticket_boxes.check_now()
        self._ticket_topics.check_now()
        if self.sharing is not None:
            self.sharing.check_now()

    async def end(self) -> None:
        """Stop taking part, because this person left on another device."""
        self._has_left = True
        await self._note_left()
        self.participation.ended.set()
        self._deps.changed(self)

    async def invite(
        self, uses: int, valid_seconds: int, *, is_admin: bool = False
    ) -> tuple[str, int]:
        """Return a ticket, and when it expires in Unix milliseconds.

        Raises `ConflictError`.
        """
        made = await self.inviting.invite(uses, valid_seconds, is_admin=is_admin)
        self.ticket_boxes.expect()
        self._ticket_topics.check_now()
        return made

    async def revoke_tickets(self) -> None:
        """End all tickets that this device has given."""
        await self.inviting.revoke()
        self._ticket_topics.check_now()

    async def remove(self, member: AuthorKey) -> None:
        """Remove a member for good; the others get a new key.

        Raises `NotFoundError` or `ConflictError`.
        """
        self._check_member(member)
        secret = self._deps.participation.clocks.randomness(KEY_BYTES)
        await self.records.end_membership(
            member,
            lambda roster, author, keys: remove_person(
                roster, author, keys, member, secret
            ),
        )

    async def make_admin(self, member: AuthorKey) -> None:
        """Make a member an admin for good, unless they are one.

        Raises `NotFoundError` or `ConflictError`.
        """
        self._check_member(member)
        check_founder(self.records.sets, self.records.author)
        if member not in self.records.sets.founders:
            await self.records.add_statement(
                lambda roster, author, _: make_admin(roster, author, member)
            )

    async def vouch(self, member: AuthorKey) -> None:
        """Vouch for a member, who then counts as if a founder had invited them.

        Raises `NotFoundError` or `ConflictError`.
        """
        self._check_member(member)
        await self.records.add_statement(
            lambda roster, author, _: vouch(roster, author, member)
        )

    async def leave(self) -> None:
        """Leave for good. Raises `ConflictError` if this person is gone already."""
        if not self.is_active:
            raise ConflictError(_NOT_IN_IT)
        await self.records.end_membership(
            self.records.author, lambda roster, author, _: leave(roster, author)
        )
        self._deps.participation.announce()

    async def anchor(self, address: str | None) -> tuple[bytes, Sequence[AuthorKey]]:
        """Sign the current consensus result and upload it to a relay.

        `address` may end with `#` and an access code; None is the relay that reads the
        circle. Returns the hash of the result, and the members who computed another one
        from the same records. Raises `InvalidError` or `ConflictError`.
        """
        if not self.is_active:
            raise ConflictError(_NOT_IN_IT)
        if address is None:
            if self.sharing is None:
                raise InvalidError(
                    "relay",
                    Message(
                        "circle.reader_needed",
                        "must be given, because no relay reads this circle",
                    ),
                )
            address = self.sharing.reader.address
        while (result_hash := self._result_hash()) is None:
            await self.consensus.result()
        now_ms = self._deps.participation.clocks.wall_ms()
        return result_hash, await bring_anchor(
            self.records, result_hash, now_ms, address, self.sharing
        )

    async def mark_seen(self, names: Collection[bytes]) -> None:
        """Mark posts and replies as seen, and notify the event subscribers."""
        if await self.records.mark_seen(names):
            self._deps.changed(self)

    def overview(self) -> CircleView:
        """Return the circle's members, record counts and sync status, for display."""
        return circle_view(
            self.records,
            self.participation,
            self.sharing,
            self._result_hash(),
            is_left=self._is_left,
        )

    @property
    def _is_left(self) -> bool:
        member = person(self.records.roster, self.records.author)
        return self._has_left or (member is not None and member.has_left)

    def _new_consensus(self) -> CircleConsensus:
        clocks = self._deps.participation.clocks
        return CircleConsensus(
            self.id,
            self.preset,
            ConsensusInputs(
                self._visible_contributions,
                self.invitations,
                lambda: epoch_at(clocks.wall_ms()),
            ),
            self._deps.threads,
            on_result=self._note,
        )

    async def _visible_contributions(self) -> Sequence[Contribution]:
        found = await self.records.read_contributions(without_encoding)
        return [each for each in found if each.id not in self._hidden]

    def _result_hash(self) -> bytes | None:
        """Return the hash of the present consensus, None if it is not computed yet."""
        return self.consensus.known_hash()

    async def _note(self, result: Result) -> None:
        """Add a result to the history, and tell members its hash for comparison."""
        self.participation.sessions.announce_state()
        await self.history.note(result)

    def _on_change(self, change: RecordsChange) -> None:
        for author in change.gone:
            self.consensus.forget(author)
        former, self._hidden = self._hidden, self.records.sets.moderation.hidden
        # A text can come after the decision to hide it, and replace a visible one.
        has_hidden = any(each.id in self._hidden for each in change.contributions)
        if change.has_lost or has_hidden or former != self._hidden:
            self.consensus.reload()
        self.consensus.put(change.contributions)
        if change.are_members_changed:
            self._aliases = aliases(self.records.roster)
            self.consensus.members_changed()
            self._ticket_topics.check_now()
        self.participation.changed(change)
        if self.sharing is not None:
            self.sharing.changed(change)
        self._deps.changed(self)

    async def _note_left(self) -> None:
        def write(connection: Connection) -> None:
            write_circle_state(connection, self.id, CircleMembershipState.LEFT)
            delete_vectors_of_left_circles(connection)

        if self._is_left:
            await self._deps.store.write(write)

    def _check_member(self, author: AuthorKey) -> None:
        if not self.is_active:
            raise ConflictError(_NOT_IN_IT)
        if author not in self.records.members:
            raise NotFoundError(_NO_MEMBER)


_NOT_IN_IT: Final = Message(
    "circle.not_a_member", "You are not in this circle any more; nothing was changed."
)
_NO_MEMBER: Final = Message(
    "circle.member_not_found",
    "No member of this circle has that id; 'fractality circle show' lists the members.",
)
