"""Who may enter a space, add one, or recover one: a stranger learns nothing."""

from collections.abc import AsyncIterator

import pytest

from crdt.ids import SpaceId
from relay.database.mailbox import Mailbox
from relay.mailbox.boxes import Boxes
from relay.mailbox.spaces import Spaces
from relay.meetings.meetings import RelayMeetings
from relay.meetings.passing import PassedLinks, PassLimits
from relay.server.access_control import GUESSES, AccessControl, ClientPolicy
from tests.support.links.relay_visits import RELAY_KEYS
from tests.support.relay.keeping import CLOCKS, SPACE
from tests.support.replicas.replicas import Device, identity, scratch_folder
from transport.relay.greeting import RefusalCause

PERSON = identity(0).person_public_key
STRANGER = b"\x07" * 32


@pytest.fixture
async def policy(dsn: str) -> AsyncIterator[ClientPolicy]:
    """Return what decides about a visitor of a relay that keeps one space."""
    async with Mailbox(dsn) as mailbox:
        spaces = Spaces(RELAY_KEYS.device, mailbox, CLOCKS)
        boxes = Boxes(mailbox.boxes, 2**20, CLOCKS)
        meetings = RelayMeetings(PassedLinks(PassLimits()), spaces.is_member, int)
        access_control = AccessControl(
            RELAY_KEYS, "sesame", 2**20, spaces, mailbox, boxes, int, meetings
        )
        found = access_control.policy("192.0.2.1")
        assert isinstance(await found.join(SPACE, PERSON, "sesame"), bytes)
        with scratch_folder() as folder, Device(folder / "0", 0).running() as replica:
            known = replica.roster.statements
            async with spaces.opened(SPACE) as space:
                await space.keep_statements([each.encoded for each in known])
        yield found


@pytest.mark.parametrize("space", [SPACE, SpaceId(b"a guessed space!")])
async def test_a_guessed_space_tells_nothing(
    policy: ClientPolicy, space: SpaceId
) -> None:
    """The answer is the same for a space that is there and one that is not."""
    stranger = identity(40).device

    assert await policy.may_enter(space, stranger, None) is RefusalCause.UNKNOWN
    assert await policy.may_enter(space, stranger, STRANGER) is RefusalCause.UNKNOWN


async def test_members_enter(policy: ClientPolicy) -> None:
    """So does a device that the person has just enrolled."""
    assert await policy.may_enter(SPACE, identity(0).device, None) is None
    assert await policy.may_enter(SPACE, identity(40).device, PERSON) is None


async def test_members_are_known(policy: ClientPolicy) -> None:
    """Whom a person has only enrolled is none yet, nor is anybody of another space."""
    member, enrolled = identity(0).device, identity(40).device

    assert await policy.is_member(SPACE, member)
    assert not await policy.is_member(SPACE, enrolled)
    assert not await policy.is_member(SpaceId(b"a guessed space!"), member)


async def test_nobody_takes_a_space(policy: ClientPolicy) -> None:
    """Who guesses its id cannot add it in another person's name, even with the code."""
    taken = await policy.join(SPACE, STRANGER, "sesame")

    assert taken is RefusalCause.UNKNOWN
    assert [each async for each in policy.recover(STRANGER)] == []
    assert [each[0] async for each in policy.recover(PERSON)] == [SPACE]


async def test_guesses_of_the_code_are_few(policy: ClientPolicy) -> None:
    """After some wrong ones even the right one is not heard, from that address."""
    space = SpaceId(b"another space...")
    guesses = [await policy.join(space, PERSON, "x") for _ in range(GUESSES)]

    assert set(guesses[:-1]) == {RefusalCause.WRONG_CODE}
    assert await policy.join(space, PERSON, "sesame") is RefusalCause.BUSY
    elsewhere = policy.access_control.policy("192.0.2.2")
    assert isinstance(await elsewhere.join(space, PERSON, "sesame"), bytes)
