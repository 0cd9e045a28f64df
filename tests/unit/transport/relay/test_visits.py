"""What a device and a relay prove to each other, and who stands between them cannot."""

import asyncio
from collections.abc import Awaitable

import msgspec
import pytest

from crdt.ids import SpaceId
from crdt.keys.crypto import SigningKey
from crdt.keys.identity import Identity
from tests.support.links.known_devices import HIGHER, LOWER, STRANGER
from tests.support.links.relay_visits import (
    RELAY_KEYS,
    SPACE,
    MemorySocket,
    ModelPolicy,
    policy_for,
    receive_visit,
    relay_server,
    socket_pair,
    visited,
)
from transport.dialing.reasons import RelayFailure
from transport.link import Link, LinkClosedError, LinkEnd
from transport.relay.allowances import BoxPlace, SpaceDevice, allowances_of
from transport.relay.failures import RelayError
from transport.relay.greeting import (
    MAX_PAGE_BYTES,
    MAX_VISIT_BYTES,
    EnterSpace,
    RecoverSpaces,
    RefusalCause,
    Signer,
    VisitRefused,
    read_answer,
    sign_exporter,
)
from transport.relay.receiving import BoxVisit, pages
from transport.relay.relay_address import RelayInvitation, parse_relay_address
from transport.relay.visiting import (
    enter,
    enter_box_over,
    enter_over,
    join,
    join_over,
    recover,
    recover_over,
)
from transport.streams.connection import SecureConnection

PERSON = SigningKey(b"\x33" * 32)


async def failure_of(visit: Awaitable[object]) -> RelayFailure:
    """Return why a visit failed."""
    with pytest.raises(RelayError) as caught:
        await visit
    return caught.value.failure


@pytest.mark.parametrize(
    ("who", "space"), [(STRANGER, SPACE), (LOWER, SpaceId(bytes(16)))]
)
async def test_only_devices_of_a_space_enter_it(who: Identity, space: SpaceId) -> None:
    """A relay answers a stranger as it answers who asks for an unknown space."""
    policy = policy_for(LOWER, HIGHER)
    key = policy.keys.public_key

    failure = await visited(
        policy, lambda socket: failure_of(enter_over(socket, key, space, who))
    )

    assert failure is RelayFailure.UNKNOWN_HERE


async def test_a_restored_device_is_known_by_its_enrolment() -> None:
    """A relay learns who enrolled a visitor, and not from an enrolment of another."""
    policy = ModelPolicy(joined={SPACE: LOWER.person_public_key})
    key = policy.keys.public_key
    thief = msgspec.structs.replace(STRANGER, enrolment=LOWER.enrolment)

    failure = await visited(
        policy, lambda socket: failure_of(enter_over(socket, key, SPACE, thief))
    )
    here, there = socket_pair()
    async with asyncio.timeout(60), asyncio.TaskGroup() as tasks:
        receiving = tasks.create_task(receive_visit(there, policy.keys, policy))
        link = await enter_over(here, key, SPACE, LOWER)
    await link.aclose()

    assert failure is RelayFailure.UNKNOWN_HERE
    visit = receiving.result()
    assert isinstance(visit, tuple)
    await visit[1].aclose()


async def test_a_relay_with_another_key_is_told_nothing() -> None:
    """A device leaves if the relay is not the one of its roster."""
    policy = policy_for(LOWER, HIGHER)
    key = RELAY_KEYS.public_key

    failure = await visited(
        policy, lambda socket: failure_of(enter_over(socket, key, SPACE, LOWER))
    )

    assert failure is RelayFailure.NOT_PROVED


async def test_who_stands_between_is_found_out() -> None:
    """Who ends the encryption on both sides and passes all on gets no link."""
    policy = policy_for(LOWER, HIGHER)
    device, to_device = socket_pair()
    to_relay, relay = socket_pair()

    async def stand_between() -> None:
        as_relay = SecureConnection(to_device, is_server=True)
        as_device = SecureConnection(to_relay, is_server=False)
        await asyncio.gather(as_relay.open(), as_device.open())
        await as_relay.send(await as_device.receive(MAX_VISIT_BYTES))
        with pytest.raises(ConnectionError):
            await as_relay.receive(MAX_VISIT_BYTES)
        await as_device.aclose()

    async with asyncio.timeout(60), asyncio.TaskGroup() as tasks:
        tasks.create_task(stand_between())
        receiving = tasks.create_task(receive_visit(relay, policy.keys, policy))
        key = policy.keys.public_key
        failure = await failure_of(enter_over(device, key, SPACE, LOWER))

    assert failure is RelayFailure.NOT_PROVED
    assert receiving.result() is None


async def test_a_proof_counts_on_one_connection_only() -> None:
    """A signature that a device gave on another connection lets nobody in."""
    proof = sign_exporter(LOWER.signing_key(), Signer.DEVICE, bytes(32), SPACE)
    enter_again = EnterSpace(SPACE, LOWER.public_key, proof)

    answer = await visited(
        policy_for(LOWER, HIGHER),
        lambda socket: say(SecureConnection(socket, is_server=False), enter_again),
    )

    assert read_answer(answer) == VisitRefused(RefusalCause.UNKNOWN)


async def say(connection: SecureConnection, visit: msgspec.Struct) -> bytes:
    """Send the message of a visitor; return the answer."""
    await connection.open()
    await connection.receive(MAX_VISIT_BYTES)
    await connection.send(msgspec.msgpack.encode(visit))
    return await connection.receive(MAX_VISIT_BYTES)


async def test_a_relay_consents_to_keep_a_space() -> None:
    """With the access code it signs the consent that the roster wants."""
    policy = ModelPolicy()

    joined = await visited(
        policy, lambda socket: join_over(socket, "sesame", SPACE, PERSON.public_key)
    )
    failure = await visited(
        policy,
        lambda socket: failure_of(join_over(socket, "", SPACE, PERSON.public_key)),
    )

    assert (joined.public_key, joined.hpke_key) == (
        RELAY_KEYS.public_key,
        RELAY_KEYS.hpke_key,
    )
    assert policy.joined == {SPACE: PERSON.public_key}
    assert failure is RelayFailure.WRONG_CODE


async def test_a_consent_that_the_relay_did_not_sign_is_refused() -> None:
    """A relay cannot have another one added in its place."""
    policy = ModelPolicy(consents_with=SigningKey(bytes(32)))

    failure = await visited(
        policy,
        lambda socket: failure_of(join_over(socket, "sesame", SPACE, bytes(32))),
    )

    assert failure is RelayFailure.NOT_PROVED


async def test_the_words_bring_back_all_statements() -> None:
    """Who has the person's key gets every statement, however many there are."""
    many = tuple(bytes([each]) * 60_000 for each in range(40))
    policy = ModelPolicy(
        statements={SPACE: many, SpaceId(bytes(16)): (b"founding",)},
        joined=dict.fromkeys((SPACE, SpaceId(bytes(16))), PERSON.public_key),
    )

    found = await visited(policy, lambda socket: recover_over(socket, PERSON))
    nothing = await visited(
        policy, lambda socket: recover_over(socket, SigningKey(bytes(32)))
    )

    assert found == policy.statements
    assert nothing == {}


async def test_statements_need_a_proof() -> None:
    """Who only knows the person's public key gets no statement."""
    policy = ModelPolicy({SPACE: set()}, {SPACE: (b"x",)}, {SPACE: PERSON.public_key})
    forged = RecoverSpaces(PERSON.public_key, bytes(64))

    async def ask(socket: MemorySocket) -> None:
        with pytest.raises(ConnectionError):
            await say(SecureConnection(socket, is_server=False), forged)

    await visited(policy, ask)


def test_pages_are_small_and_hold_all() -> None:
    """Pages have all statements in order, and each fits into a message."""
    statements = [bytes(size % 65_536) for size in range(0, 3_000_000, 9_973)]

    found = pages(statements)

    assert [each for page in found for each in page] == statements
    assert max(sum(map(len, page)) for page in found) <= MAX_PAGE_BYTES


async def test_visits_over_http() -> None:
    """A device joins, enters and recovers at a relay's real address."""
    policy = policy_for(LOWER, HIGHER)
    policy.statements[SPACE] = (b"founding",)
    said: list[bytes] = []
    ends: list[LinkEnd] = []

    async def listen(_: SpaceId, link: Link) -> None:
        said.append(await link.receive())
        with pytest.raises(LinkClosedError) as caught:
            await link.receive()
        ends.append(caught.value.end)

    async with relay_server(policy, listen) as address:
        invitation = RelayInvitation(address, "sesame")
        joined = await join(invitation, SPACE, PERSON.public_key)
        link = await enter(address, joined.public_key, SPACE, LOWER)
        await link.send(b"hello")
        await link.aclose()
        found = await recover(address, PERSON)

    assert (said, ends) == ([b"hello"], [LinkEnd.CLOSED_BY_PEER])
    assert found == policy.statements


async def test_what_is_no_relay_is_called_so() -> None:
    """A failed visit says whether somebody answers at the address."""

    async def nobody(_: SpaceId, link: Link) -> None:
        await link.aclose()

    async with relay_server(ModelPolicy(), nobody) as address:
        elsewhere = parse_relay_address(str(address))
        lost = msgspec.structs.replace(elsewhere, path="/elsewhere")

        assert await failure_of(recover(lost, PERSON)) is RelayFailure.NO_RELAY

    assert await failure_of(recover(address, PERSON)) is RelayFailure.UNREACHABLE


async def test_who_has_key_and_allowance_enters_a_box() -> None:
    """The relay knows the box by its key; a made-up allowance leads nowhere."""
    key = SigningKey(b"b" * 32)
    policy = ModelPolicy(boxes={key.public_key})
    allowance = allowances_of(policy.keys.signing_seed, SPACE)[3]

    here, there = socket_pair()
    async with asyncio.timeout(60), asyncio.TaskGroup() as tasks:
        receiving = tasks.create_task(receive_visit(there, policy.keys, policy))
        link = (await enter_box_over(here, allowance, key)).link
    visit = receiving.result()
    assert isinstance(visit, BoxVisit)
    assert visit.place == BoxPlace(allowance[:16], key.public_key)
    await link.send(b"a frame")
    assert await visit.link.receive() == b"a frame"
    await link.aclose()
    await visit.link.aclose()

    for other, given, failure in (
        (key, bytes(32), RelayFailure.UNKNOWN_HERE),
        (SigningKey(b"c" * 32), allowance, RelayFailure.FULL),
    ):
        found = await visited(
            policy,
            lambda socket, other=other, given=given: failure_of(  # type: ignore[misc]  # bound at once
                enter_box_over(socket, given, other)
            ),
        )
        assert found is failure


async def test_a_relay_knows_whose_allowance_it_is() -> None:
    """Only a device of the space that has the allowance counts as its own."""
    key = SigningKey(b"b" * 32)
    policy = ModelPolicy({SPACE: {LOWER.device}}, boxes={key.public_key})
    seed = policy.keys.signing_seed
    given, foreign = (
        allowances_of(seed, each)[0] for each in (SPACE, SpaceId(b"another space..."))
    )
    found = []
    for device, allowance in ((LOWER, given), (LOWER, foreign), (HIGHER, given)):
        here, there = socket_pair()
        async with asyncio.TaskGroup() as tasks:
            receiving = tasks.create_task(receive_visit(there, policy.keys, policy))
            own = SpaceDevice(SPACE, device)
            entered = await enter_box_over(here, allowance, key, own)
        visit = await receiving
        assert isinstance(visit, BoxVisit)
        assert visit.is_own == entered.is_own
        found.append(entered.is_own)
        await entered.link.aclose()
        await visit.link.aclose()

    assert found == [True, False, False]


async def test_nobody_enters_a_box_without_its_key() -> None:
    """The signature of another key ends the visit, whatever allowance is shown."""
    box, thief = SigningKey(b"b" * 32), SigningKey(b"t" * 32)
    policy = ModelPolicy(boxes={box.public_key})
    allowance = allowances_of(policy.keys.signing_seed, SPACE)[0]
    thief.public_key = box.public_key  # type: ignore[misc]  # a thief pretends

    failure = await visited(
        policy, lambda socket: failure_of(enter_box_over(socket, allowance, thief))
    )

    assert failure is RelayFailure.BROKE_OFF
