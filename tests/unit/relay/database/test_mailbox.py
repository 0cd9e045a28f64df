"""The mailbox keeps what it acknowledged, in order, once, and within the quota."""

import asyncio
from collections.abc import AsyncIterator, Sequence
from typing import Final

import pytest

from crdt.errors import ConflictError, NotFoundError, StoreError, StoreInUseError
from crdt.ids import DeviceId, SpaceId
from crdt.vectors import EMPTY_VECTOR, ChainHead, VersionVector
from relay.database.connecting import connect, lock
from relay.database.mailbox import Mailbox
from relay.database.stored_space import NewEnvelope, QuotaError, StoredCheckpoint
from tests.support.relay.postgres import run_sql

SPACE: Final = SpaceId(b"space of a test!")
OTHER_SPACE: Final = SpaceId(b"another space...")
PERSON: Final = b"p" * 32
LAPTOP: Final = DeviceId(b"laptop of a test")
PHONE: Final = DeviceId(b"phone of a test.")
CHECKPOINT: Final = b"checkpoint one.."
NEXT_CHECKPOINT: Final = b"checkpoint two.."
QUOTA: Final = 1000


def chain(
    *contents: bytes, device: DeviceId = LAPTOP, after: int = 0
) -> list[NewEnvelope]:
    """Return envelopes with these contents, numbered from `after` + 1 on."""
    return [
        NewEnvelope(device, number, hash_of(number), content)
        for number, content in enumerate(contents, after + 1)
    ]


def hash_of(number: int) -> bytes:
    """Return the hash of envelope `number`; the mailbox only stores it."""
    return number.to_bytes(32)


def heads(**sequences: int) -> dict[DeviceId, ChainHead]:
    """Return the heads of the laptop and the phone."""
    devices = {"laptop": LAPTOP, "phone": PHONE}
    return {
        devices[name]: ChainHead(sequence, hash_of(sequence))
        for name, sequence in sequences.items()
    }


@pytest.fixture
async def mailbox(dsn: str) -> AsyncIterator[Mailbox]:
    """Return a mailbox that keeps one space."""
    async with Mailbox(dsn, patience_seconds=5) as mailbox:
        await mailbox.register(SPACE, PERSON, QUOTA)
        yield mailbox


async def give_checkpoint(
    mailbox: Mailbox,
    parts: Sequence[bytes],
    covered: dict[DeviceId, ChainHead],
    identity: bytes = CHECKPOINT,
    least: VersionVector = EMPTY_VECTOR,
) -> None:
    """Give a whole checkpoint from the laptop, which has to cover `least`."""
    for number, part in enumerate(parts):
        await mailbox.put_part(SPACE, identity, LAPTOP, number, part)
    await mailbox.complete(SPACE, identity, len(parts), covered, least)


async def test_envelopes_come_back_in_order(mailbox: Mailbox) -> None:
    """A reader gets what follows its last envelope, in pages of the size it wants."""
    await mailbox.append(SPACE, chain(b"one", b"two", b"three"))
    await mailbox.append(SPACE, chain(b"four", after=3))

    assert await mailbox.envelopes(SPACE, LAPTOP, 0, 100) == [
        b"one",
        b"two",
        b"three",
        b"four",
    ]
    assert await mailbox.envelopes(SPACE, LAPTOP, 1, 8) == [b"two", b"three"]
    assert await mailbox.envelopes(SPACE, LAPTOP, 2, 1) == [b"three"]
    assert await mailbox.envelopes(SPACE, LAPTOP, 4, 100) == []
    assert await mailbox.envelopes(SPACE, PHONE, 0, 100) == []
    assert await mailbox.envelopes(OTHER_SPACE, LAPTOP, 0, 100) == []


async def test_two_may_bring_the_same(mailbox: Mailbox) -> None:
    """Envelopes that several devices bring at once are stored and counted once."""
    new = chain(b"one", b"two", b"three")

    await asyncio.gather(
        *(mailbox.append(SPACE, new[:length]) for length in (3, 1, 2, 3, 3))
    )

    assert await mailbox.envelopes(SPACE, LAPTOP, 0, 100) == [b"one", b"two", b"three"]
    stored = await mailbox.read(SPACE)
    assert stored is not None
    assert stored.heads == heads(laptop=3)
    assert stored.bytes == len(b"onetwothree")


async def test_a_gap_is_refused(mailbox: Mailbox) -> None:
    """An envelope is not stored without the ones before it."""
    with pytest.raises(ConflictError):
        await mailbox.append(SPACE, chain(b"two", after=1))
    with pytest.raises(ConflictError):
        await mailbox.append(SPACE, [*chain(b"one"), *chain(b"three", after=2)])

    assert await mailbox.envelopes(SPACE, LAPTOP, 0, 100) == []


async def test_a_full_space_stores_nothing(mailbox: Mailbox) -> None:
    """What exceeds the quota is refused as a whole, and stops no other space."""
    await mailbox.register(OTHER_SPACE, PERSON, QUOTA)

    refused, stored = await asyncio.gather(
        mailbox.append(SPACE, chain(b"small", bytes(QUOTA))),
        mailbox.append(OTHER_SPACE, chain(b"small")),
        return_exceptions=True,
    )

    assert isinstance(refused, QuotaError)
    assert stored is None
    assert await mailbox.envelopes(SPACE, LAPTOP, 0, 100) == []
    assert await mailbox.envelopes(OTHER_SPACE, LAPTOP, 0, 100) == [b"small"]
    await mailbox.append(SPACE, chain(bytes(QUOTA)))
    with pytest.raises(QuotaError):
        await mailbox.append(SPACE, chain(b"x", after=1))
    await mailbox.append(SPACE, chain(bytes(QUOTA)))  # it is stored already
    await mailbox.register(SPACE, PERSON, QUOTA + 1)
    await mailbox.append(SPACE, chain(b"x", after=1))


async def test_an_unknown_space_is_refused(mailbox: Mailbox) -> None:
    """Nothing is stored for a space that nobody registered."""
    for write in (
        mailbox.append(OTHER_SPACE, chain(b"one")),
        mailbox.add_statements(OTHER_SPACE, [(b"hash", b"statement")]),
        mailbox.note_acknowledged(OTHER_SPACE, PHONE, {LAPTOP: 1}),
        mailbox.put_part(OTHER_SPACE, CHECKPOINT, LAPTOP, 0, b"part"),
    ):
        with pytest.raises(NotFoundError):
            await write

    assert await mailbox.read(OTHER_SPACE) is None


async def test_bytes_are_never_sql(mailbox: Mailbox, dsn: str) -> None:
    """What devices send is stored as it is, even if it looks like a statement."""
    evil = b"'); DROP TABLE relay.space; --\x00$1"
    device = DeviceId(evil[:16])

    await mailbox.add_statements(SPACE, [(evil, evil)])
    await mailbox.append(SPACE, chain(evil, device=device))
    await mailbox.note_acknowledged(SPACE, device, {device: 1})
    await mailbox.put_part(SPACE, evil[:16], device, 0, evil)

    stored = await mailbox.read(SPACE)
    assert stored is not None
    assert stored.statements == (evil,)
    assert stored.acknowledged == {device: {device: 1}}
    assert await mailbox.envelopes(SPACE, device, 0, 100) == [evil]
    assert await mailbox.part(SPACE, evil[:16], 0) == evil
    assert await run_sql(dsn, "SELECT count(*) FROM relay.space") == 1


async def test_statements_keep_their_order(mailbox: Mailbox) -> None:
    """Each statement is stored once, in the order of arrival, even if it is full."""
    await mailbox.add_statements(SPACE, [(b"z", b"first"), (b"a", b"second")])
    await mailbox.add_statements(SPACE, [(b"a", b"second"), (b"m", bytes(QUOTA))])

    stored = await mailbox.read(SPACE)

    assert stored is not None
    assert stored.statements == (b"first", b"second", bytes(QUOTA))
    assert stored.bytes == len(b"firstsecond") + QUOTA


async def test_an_acknowledgement_never_goes_back(mailbox: Mailbox) -> None:
    """What a reader had once, it is believed to have."""
    await asyncio.gather(
        mailbox.note_acknowledged(SPACE, PHONE, {LAPTOP: 5, PHONE: 1}),
        mailbox.note_acknowledged(SPACE, PHONE, {LAPTOP: 7}),
    )
    await mailbox.note_acknowledged(SPACE, PHONE, {LAPTOP: 6})

    stored = await mailbox.read(SPACE)

    assert stored is not None
    assert stored.acknowledged == {PHONE: {LAPTOP: 7, PHONE: 1}}


async def test_a_checkpoint_replaces_envelopes(mailbox: Mailbox) -> None:
    """Heads behind a checkpoint move to it, and what it covers can be pruned."""
    await mailbox.append(SPACE, chain(b"one", b"two", b"three"))
    await mailbox.append(SPACE, chain(b"old", device=PHONE))
    await mailbox.prune(SPACE, {LAPTOP: 3})
    assert len(await mailbox.envelopes(SPACE, LAPTOP, 0, 100)) == 3

    await give_checkpoint(mailbox, [b"part 0", b"part 1"], heads(laptop=2, phone=9))

    stored = await mailbox.read(SPACE)
    assert stored is not None
    assert stored.heads == heads(laptop=3, phone=9)
    assert stored.checkpoint == StoredCheckpoint(
        CHECKPOINT, LAPTOP, 2, heads(laptop=2, phone=9), 12
    )
    assert stored.bytes == len(b"onetwothree") + 12
    assert await mailbox.part(SPACE, CHECKPOINT, 1) == b"part 1"
    assert await mailbox.part(SPACE, CHECKPOINT, 2) is None
    assert await mailbox.envelopes(SPACE, PHONE, 0, 100) == []
    await mailbox.append(SPACE, chain(b"ten", device=PHONE, after=9))

    await mailbox.prune(SPACE, {LAPTOP: 1, PHONE: 10})
    assert await mailbox.envelopes(SPACE, LAPTOP, 0, 100) == []
    assert await mailbox.envelopes(SPACE, LAPTOP, 1, 100) == [b"two", b"three"]
    assert await mailbox.envelopes(SPACE, PHONE, 9, 100) == [b"ten"]
    stored = await mailbox.read(SPACE)
    assert stored is not None
    assert stored.bytes == len(b"twothreeten") + 12


async def test_a_newer_checkpoint_replaces_the_older(mailbox: Mailbox) -> None:
    """The older one goes with what it covers; one that lacks more is refused."""
    await mailbox.append(SPACE, chain(b"one", b"two", b"three"))
    await give_checkpoint(mailbox, [b"older"], heads(laptop=2))

    with pytest.raises(ConflictError):
        await give_checkpoint(
            mailbox, [b"x"], heads(laptop=1), NEXT_CHECKPOINT, {LAPTOP: 2}
        )
    await give_checkpoint(mailbox, [b"x"], heads(laptop=3), NEXT_CHECKPOINT)
    await mailbox.complete(SPACE, NEXT_CHECKPOINT, 1, heads(laptop=3), {})

    stored = await mailbox.read(SPACE)
    assert stored is not None
    assert stored.checkpoint == StoredCheckpoint(
        NEXT_CHECKPOINT, LAPTOP, 1, heads(laptop=3), 1
    )
    assert stored.bytes == len(b"three") + 1
    assert await mailbox.part(SPACE, CHECKPOINT, 0) is None
    assert await mailbox.envelopes(SPACE, LAPTOP, 2, 100) == [b"three"]


async def test_a_worse_checkpoint_can_replace_a_useless_one(mailbox: Mailbox) -> None:
    """What follows the new one without a gap stays; the rest has to come again."""
    await mailbox.append(SPACE, chain(b"one", b"two", b"three"))
    await mailbox.append(SPACE, chain(b"a", b"b", b"c", device=PHONE))
    await give_checkpoint(mailbox, [b"useless"], heads(laptop=2, phone=2))
    await mailbox.prune(SPACE, {LAPTOP: 2})

    await give_checkpoint(mailbox, [b"x"], heads(laptop=1, phone=1), NEXT_CHECKPOINT)

    stored = await mailbox.read(SPACE)
    assert stored is not None
    assert stored.heads == heads(laptop=1, phone=3)
    assert await mailbox.envelopes(SPACE, LAPTOP, 0, 100) == []
    assert await mailbox.envelopes(SPACE, PHONE, 1, 100) == [b"b", b"c"]
    assert stored.bytes == len(b"bcx")


async def test_an_emptied_space_keeps_its_statements(mailbox: Mailbox) -> None:
    """Envelopes and checkpoint go, and with them what they count."""
    await mailbox.add_statements(SPACE, [(b"h", b"statement")])
    await mailbox.append(SPACE, chain(b"one", b"two"))
    await give_checkpoint(mailbox, [b"x"], heads(laptop=1))

    await mailbox.empty(SPACE)

    stored = await mailbox.read(SPACE)
    assert stored is not None
    assert (stored.heads, stored.checkpoint) == ({}, None)
    assert (stored.statements, stored.bytes) == ((b"statement",), len(b"statement"))


async def test_an_unfinished_checkpoint_changes_nothing(mailbox: Mailbox) -> None:
    """It is not that of the space before all parts are there, from one giver."""
    await mailbox.put_part(SPACE, CHECKPOINT, LAPTOP, 0, b"part 0")
    await mailbox.put_part(SPACE, CHECKPOINT, LAPTOP, 2, b"part 2")

    for parts in (1, 2, 3):
        with pytest.raises(ConflictError):
            await mailbox.complete(SPACE, CHECKPOINT, parts, heads(laptop=1), {})
    with pytest.raises(ConflictError):
        await mailbox.put_part(SPACE, CHECKPOINT, PHONE, 1, b"part 1")

    stored = await mailbox.read(SPACE)
    assert stored is not None
    assert stored.checkpoint is None
    assert stored.bytes == 0


async def test_unfinished_checkpoints_have_room_of_their_own(
    mailbox: Mailbox, dsn: str
) -> None:
    """A full space can get a checkpoint; the newest of a giver ends its others."""
    await mailbox.append(SPACE, chain(bytes(QUOTA)))
    await mailbox.put_part(SPACE, CHECKPOINT, LAPTOP, 0, bytes(QUOTA))
    with pytest.raises(QuotaError):
        await mailbox.put_part(SPACE, CHECKPOINT, LAPTOP, 1, b"x")
    with pytest.raises(QuotaError):
        await mailbox.put_part(SPACE, NEXT_CHECKPOINT, PHONE, 0, b"x")

    await mailbox.put_part(SPACE, NEXT_CHECKPOINT, LAPTOP, 0, b"x")
    assert await mailbox.part(SPACE, CHECKPOINT, 0) is None
    await mailbox.put_part(SPACE, CHECKPOINT, PHONE, 0, bytes(QUOTA - 1))

    await run_sql(dsn, "UPDATE relay.checkpoint SET begun_at = now() - interval '2d'")
    await mailbox.put_part(SPACE, b"checkpoint three", PHONE, 0, bytes(QUOTA))
    assert await mailbox.part(SPACE, NEXT_CHECKPOINT, 0) is None


async def test_a_space_has_one_person(mailbox: Mailbox) -> None:
    """Nobody else can register it."""
    with pytest.raises(ConflictError):
        await mailbox.register(SPACE, b"q" * 32, QUOTA)

    assert await mailbox.spaces_of(b"q" * 32) == []


async def test_a_request_that_cannot_be_stored_stops_no_other(mailbox: Mailbox) -> None:
    """If the database refuses one request, those of the same batch are stored."""
    too_large = 2**40

    refused, stored = await asyncio.gather(
        mailbox.put_part(SPACE, CHECKPOINT, LAPTOP, too_large, b"part"),
        mailbox.append(SPACE, chain(b"one")),
        return_exceptions=True,
    )

    assert isinstance(refused, StoreError)
    assert stored is None
    assert await mailbox.envelopes(SPACE, LAPTOP, 0, 100) == [b"one"]


async def test_an_earlier_release_does_not_run_beside(dsn: str) -> None:
    """It takes the lock for itself: whoever comes second is refused."""
    earlier = await connect(dsn)
    async with Mailbox(dsn):
        with pytest.raises(StoreInUseError, match="Another relay"):
            await lock(earlier)
    await lock(earlier)
    with pytest.raises(StoreInUseError, match="needs this database alone"):
        await Mailbox(dsn).__aenter__()
    await earlier.close()


async def test_nobody_waits_for_a_closed_mailbox(dsn: str) -> None:
    """Who still waits when the relay stops is told so, and not cancelled."""
    async with Mailbox(dsn) as mailbox:
        await mailbox.register(SPACE, PERSON, QUOTA)
        writes = [
            asyncio.create_task(mailbox.append(SPACE, chain(b"one"))) for _ in range(3)
        ]
        await asyncio.sleep(0)

    for answer in await asyncio.gather(*writes, return_exceptions=True):
        assert isinstance(answer, StoreError)
