"""What devices that know nothing of each other show, and who is answered."""

from collections.abc import AsyncIterator, Sequence
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Final

import msgspec
import pytest
from msgspec.structs import replace

from crdt.errors import MalformedError, PeerError
from crdt.ids import DeviceId
from crdt.keys.crypto import open_sealed, seal_to
from crdt.keys.device_names import SealedName, open_name
from crdt.keys.identity import new_identity
from crdt.replica.replica import Replica
from crdt.roster.authoring import add, remove, remove_by_phrase, rename
from crdt.roster.membership import RosterChange
from crdt.roster.roster import Roster
from crdt.roster.statement import (
    apply_for,
    decode_statement,
    sign_statement,
    statement_hash,
)
from crdt.roster.statement_kinds import Enrol, Remove, Rename, Role
from crdt.vectors import EMPTY_CHAIN
from daemon.core.clocks import Clocks
from daemon.core.writer.owner import Owner
from daemon.sync.connections.shown_statements import (
    LARGEST_SHOWN,
    MAX_HASHES,
    MAX_SHOWN,
    MAX_SHOWN_BYTES,
    Answered,
    fitting,
)
from daemon.sync.devices.introduction import (
    BURST,
    IntroductionRequest,
    Introductions,
    own_statements,
)
from tests.support.replicas.replicas import (
    SPACE_KEYS,
    START_MS,
    Device,
    identity,
    scratch_folder,
    team,
)
from tests.support.replicas.roster_language import PERSON_KEY

PAGE: Final = (
    Path(__file__).parents[5] / "docs" / "protocol" / "signalling.md"
).read_text()
FROM: Final = "192.0.2.1"
CLOCKS: Final = Clocks(
    wall_ms=lambda: START_MS,
    steady_ms=lambda: 0,
    awake_ms=lambda: 0,
    randomness=bytes,
    dice=lambda: 0.5,
)


@dataclass(frozen=True, slots=True)
class Party:
    """A running device that can be introduced."""

    device: Device
    introductions: Introductions
    told: list[RosterChange]

    @property
    def id(self) -> DeviceId:
        return self.device.identity.device

    @property
    def replica(self) -> Replica:
        return self.device.replica

    def say(self, statement: bytes) -> None:
        """State something here, where nobody hears it."""
        change = self.replica.receive_statements([statement], START_MS)
        assert len(change.statements) == 1


@asynccontextmanager
async def parties(*rosters: Sequence[int]) -> AsyncIterator[list[Party]]:
    """Run device 0, 1 and so on, each with the members that it knows of.

    One that knows nobody has no enrolment, and has to be added.
    """
    async with AsyncExitStack() as stack:
        folder = stack.enter_context(scratch_folder())
        found: list[Party] = []
        for number, members in enumerate(rosters):
            known = tuple(map(identity, members))
            own = None if known else replace(identity(number), enrolment=b"")
            device = Device(
                folder / str(number), number, members=known, own_identity=own
            )
            replica = stack.enter_context(device.running(clean=False))
            told: list[RosterChange] = []
            owner = Owner(partial(_same, replica), lambda: START_MS, lambda: 0, print)
            await stack.enter_async_context(owner)
            introductions = Introductions(
                device.identity,
                owner,
                partial(_roster, replica),
                told.append,
                CLOCKS,
            )
            found.append(Party(device, introductions, told))
        yield found


def _same(replica: Replica) -> Replica:
    return replica


def _roster(replica: Replica) -> Roster:
    return replica.roster


async def introduce(asker: Party, asked: Party) -> bytes | None:
    """Let a device show itself to another; return the answer, which it took in."""
    question = await asker.introductions.question(asked.id)
    assert question is not None
    answer = await asked.introductions.answer(question, FROM)
    if answer is not None:
        await asker.introductions.take(answer)
    return answer


async def test_a_restored_device_makes_itself_known() -> None:
    """Its enrolment is taken in, and it learns whom it did not know of."""
    async with parties((0, 5), (0, 5)) as (laptop, restored):
        own = laptop.device.identity
        laptop.say(rename(laptop.replica.roster, own, SPACE_KEYS, own.device, "new"))
        assert restored.replica.roster.member(restored.id) is not None
        assert laptop.replica.roster.member(restored.id) is None

        assert await introduce(restored, laptop) is not None

        assert laptop.replica.roster.member(restored.id) is not None
        assert len(laptop.told) == 1
        named = restored.replica.roster.member(laptop.id)
        assert named is not None
        assert open_name(SPACE_KEYS, laptop.id, named.sealed_name) == "new"
        assert laptop.replica.roster.fingerprint == restored.replica.roster.fingerprint


def removal(author: Party, removed: Party) -> bytes:
    """Return the statement by which a device removes another one."""
    device = author.device
    encoded, _ = remove(
        author.replica.roster,
        device.identity,
        device.keys,
        removed.id,
        cut=EMPTY_CHAIN,
        new_epoch_secret=b"\x05" * 32,
    )
    return encoded


def renamed(party: Party, name: str) -> bytes:
    """Let a device give itself a name, where nobody hears it; return the statement."""
    statement = rename(
        party.replica.roster, party.device.identity, SPACE_KEYS, party.id, name
    )
    party.say(statement)
    return statement


async def test_what_a_removed_device_states_is_not_stored() -> None:
    """It learns of its removal, and its statements do not reach the store."""
    async with parties((0, 1), (0, 1)) as (laptop, phone):
        laptop.say(removal(laptop, phone))
        before = laptop.replica.roster
        renamed(phone, "back again")

        assert await introduce(phone, laptop) is not None

        assert laptop.replica.roster is before
        own = phone.replica.roster.member(phone.id)
        assert own is not None
        assert own.is_removed


async def test_a_proof_makes_a_restored_device_known() -> None:
    """It is what a device shows at an ntfy server. A founder needs none."""
    async with parties((0, 5), (0, 5)) as (laptop, restored):
        assert laptop.introductions.own_proof() == b""

        await laptop.introductions.take_proof(
            restored.id, restored.introductions.own_proof()
        )

        assert laptop.replica.roster.member(restored.id) is not None


async def test_a_proof_brings_back_a_removed_device_only_with_the_phrase() -> None:
    """The laptop has heard the thief first."""
    everyone = 0, 1, 2
    async with parties(everyone, everyone, everyone) as (laptop, stolen, desk):
        await introduce(stolen, laptop)
        await introduce(desk, laptop)
        await introduce(stolen, laptop)
        laptop.say(removal(stolen, desk))
        await laptop.introductions.take_proof(desk.id, desk.introductions.own_proof())
        assert laptop.replica.roster.members[desk.id].is_removed
        by_phrase, _ = remove_by_phrase(
            desk.replica.roster,
            desk.device.identity,
            desk.device.keys,
            stolen.id,
            cut=EMPTY_CHAIN,
            new_epoch_secret=b"\x06" * 32,
            signer=PERSON_KEY,
        )
        desk.say(by_phrase)

        await laptop.introductions.take_proof(desk.id, desk.introductions.own_proof())

        members = laptop.replica.roster.members
        assert members[stolen.id].is_removed
        assert not members[desk.id].is_removed


async def test_a_senior_device_is_not_heard_after_its_removal() -> None:
    """Its backdated removal of the remover would bring it back."""
    async with parties((0, 1), (0, 1)) as (laptop, phone):
        phone.say(removal(phone, laptop))
        laptop.say(removal(laptop, phone))

        await introduce(laptop, phone)

        assert phone.replica.roster.ranked == (phone.id,)


async def test_new_statements_of_one_address_are_limited() -> None:
    """Beyond the limit a member is still answered, but nothing of it is stored."""
    async with parties((0, 1), (0, 1)) as (laptop, phone):
        for number in range(BURST + 1):
            statement = renamed(phone, f"phone {number}")
            assert await introduce(phone, laptop) is not None
            is_stored = statement_hash(statement) in laptop.replica.roster.hashes
            assert is_stored == (number < BURST)


def test_only_enrolled_devices_are_heard_and_only_for_themselves() -> None:
    """A stranger's statement is dropped, under its own name and under another one."""
    founder, restored = identity(0), identity(5)
    stranger = new_identity(b"\x02" * 32, bytes(range(64)), "Eve", "eve")
    founding, enrolling = (each.encoded for each in team((founder, restored)))
    person = founder.person_public_key
    roster = Roster.of_space(SPACE_KEYS.space, person, [decode_statement(founding)])
    assert stranger.enrolment is not None
    body = Enrol(stranger.enrolment, SealedName(bytes(48)), None)
    space, key = SPACE_KEYS.space, stranger.signing_key()
    foreign = sign_statement(space, key, roster.heads, body).encoded

    shown = [enrolling, foreign]

    assert own_statements(roster, person, restored.device, shown) == (enrolling,)
    assert own_statements(roster, person, stranger.device, shown) == ()
    assert own_statements(roster, person, founder.device, shown) == ()


async def test_a_removed_device_learns_of_it_and_of_nothing_after_it() -> None:
    """It is shown the statement that removes it, and nobody's new name."""
    async with parties((0, 1), (0, 1)) as (laptop, phone):
        laptop.say(removal(laptop, phone))
        renamed(laptop, "new")

        await introduce(phone, laptop)

        own = phone.replica.roster.member(phone.id)
        assert own is not None
        assert own.is_removed
        bodies = [type(each.body) for each in phone.replica.roster.statements]
        assert Remove in bodies
        assert Rename not in bodies


async def test_a_device_learns_that_its_inviter_was_removed() -> None:
    """Its addition is void. It would dial the members for ever, without an answer."""
    async with parties((0, 1), (0, 1), ()) as (laptop, lost, new):
        applicant = apply_for(new.device.identity, SPACE_KEYS.space)
        inviter = lost.device.identity
        addition = add(lost.replica.roster, inviter, SPACE_KEYS, applicant, Role.ADMIN)
        lost.say(addition)
        statements = [each.encoded for each in lost.replica.roster.statements]
        new.replica.receive_statements(statements, START_MS)
        laptop.say(removal(laptop, lost))
        laptop.say(addition)
        renamed(laptop, "new")
        assert new.id in new.replica.roster.ranked

        await introduce(new, laptop)

        assert new.replica.roster.ranked == (laptop.id,)
        assert Rename not in [type(e.body) for e in new.replica.roster.statements]


async def test_who_is_in_step_is_shown_nothing() -> None:
    """The answer to a device that lacks nothing is empty, and nobody is told."""
    async with parties((0, 1), (0, 1)) as (laptop, phone):
        answer = await introduce(phone, laptop)

        assert answer is not None
        info = b"fractality/1 introduction answer\0" + phone.id
        plain = open_sealed(phone.device.identity.hpke_seed, info, answer)
        assert msgspec.msgpack.decode(plain, type=Answered).statements == ()
        assert laptop.told == phone.told == []


@pytest.mark.parametrize("what", ["stranger", "not sealed", "malformed", "for others"])
async def test_nobody_else_is_answered(what: str) -> None:
    """Silence for who is unknown and proves nothing, and for what is malformed."""
    async with parties((0, 1)) as (laptop,):
        info = b"fractality/1 introduction\0" + laptop.id
        member = laptop.replica.roster.member(laptop.id)
        assert member is not None
        asked = IntroductionRequest(1, identity(7).device, (), ())
        if what == "malformed":
            asked = IntroductionRequest(2, identity(1).device, (), ())
        if what == "for others":
            info = b"fractality/1 introduction\0" + identity(1).device
        sealed = seal_to(member.hpke_key, info, msgspec.msgpack.encode(asked))
        if what == "not sealed":
            sealed = bytes(len(sealed))

        assert await laptop.introductions.answer(sealed, FROM) is None
        assert laptop.told == []


async def test_what_others_state_in_its_name_is_worth_nothing() -> None:
    """Statements of another person make nobody known: silence again."""
    async with parties((0, 1)) as (laptop,):
        member = laptop.replica.roster.member(laptop.id)
        assert member is not None
        forged = [bytes(each.encoded) for each in team((identity(0), identity(6)))]
        forged[-1] = forged[-1][:-1] + bytes([forged[-1][-1] ^ 1])
        asked = IntroductionRequest(1, identity(6).device, (), tuple(forged))
        info = b"fractality/1 introduction\0" + laptop.id
        sealed = seal_to(member.hpke_key, info, msgspec.msgpack.encode(asked))

        assert await laptop.introductions.answer(sealed, FROM) is None
        assert laptop.replica.roster.member(identity(6).device) is None


async def test_who_is_unknown_is_not_asked() -> None:
    """Nothing can be sealed to a device whose key is not known."""
    async with parties((0, 1)) as (laptop,):
        assert await laptop.introductions.question(identity(7).device) is None


async def test_an_answer_that_is_not_one_is_refused() -> None:
    """Neither bytes that do not open nor those that break the format are taken in."""
    async with parties((0, 1)) as (laptop,):
        member = laptop.replica.roster.member(laptop.id)
        assert member is not None
        with pytest.raises(PeerError):
            await laptop.introductions.take(b"\0" * 100)
        info = b"fractality/1 introduction answer\0" + laptop.id
        sealed = seal_to(member.hpke_key, info, msgspec.msgpack.encode((1, 2, 3)))
        with pytest.raises(MalformedError):
            await laptop.introductions.take(sealed)


def test_the_page_says_what_the_code_does() -> None:
    """The limits of the page are those in force."""
    words = " ".join(PAGE.split())
    assert f"at most {MAX_HASHES})" in words
    assert f"no more than {MAX_SHOWN} statements and {MAX_SHOWN_BYTES // 1024} KiB" in (
        words
    )
    assert f"at most {LARGEST_SHOWN:,} bytes" in words


def test_one_large_statement_is_shown_alone() -> None:
    """A key for a full circle is more than several small statements may come to."""
    large, huge = bytes(LARGEST_SHOWN), bytes(LARGEST_SHOWN + 1)
    small = [bytes(MAX_SHOWN_BYTES // 2)] * 3

    assert fitting([large, *small]) == (large,)
    assert fitting([huge, *small]) == ()
    assert fitting(small) == tuple(small[:2])
    assert len(fitting([b"s"] * 1000)) == MAX_SHOWN
    assert fitting([]) == ()


async def test_a_removed_device_with_unsent_statements_learns_of_its_removal() -> None:
    """The answer omits what it has, although the other one knows none of its heads."""
    async with parties((0, 1), (0, 1)) as (laptop, phone):
        for number in range(MAX_SHOWN):
            phone.say(renamed(laptop, f"laptop {number}"))
        renamed(phone, "unsent")
        laptop.say(removal(laptop, phone))

        await introduce(phone, laptop)

        assert phone.replica.roster.members[phone.id].is_removed


async def test_the_newest_of_many_statements_are_shown() -> None:
    """Such as the one by which a lost device's key adds the restored device."""
    async with parties((0, 1), (0, 1)) as (laptop, desk):
        for number in range(MAX_SHOWN):
            desk.say(renamed(laptop, f"laptop {number}"))
        renamed(laptop, "unsent")

        await introduce(laptop, desk)

        assert desk.replica.roster.fingerprint == laptop.replica.roster.fingerprint
