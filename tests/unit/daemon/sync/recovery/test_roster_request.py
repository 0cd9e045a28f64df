"""Who gets the statements of a roster for the 24 words, and who does not."""

from typing import Final

import pytest

from crdt.keys.crypto import person_keys
from crdt.keys.identity import Identity, new_identity
from crdt.roster.roster import Roster
from daemon.sync.recovery.roster_request import (
    HANDLER_NAME,
    answer_recovery,
    ask_device,
)
from daemon.sync.recovery.source import FoundStatements, NothingFoundError
from tests.support.replicas.roster_language import ENTROPY, World, device, tell
from transport.addresses import Address
from transport.dialing.endpoint import Endpoint

ADA: Final = person_keys(ENTROPY)
NEW: Final = new_identity(ENTROPY, b"\x77" * 64, "Ada", "new")


async def asked(
    world: World, answering: str, asking: Identity = NEW, entropy: bytes = ENTROPY
) -> FoundStatements:
    """Let a new device ask one of the roster, over a real socket."""
    roster = world.player(answering).roster

    async def answer(question: bytes, _source: str) -> bytes | None:
        return answer_recovery(device(answering), roster, question)

    async with Endpoint(0, {HANDLER_NAME: answer}) as endpoint:
        address = Address("127.0.0.1", endpoint.port)
        return await ask_device(address, person_keys(entropy), asking)


def hashes(roster: Roster) -> set[bytes]:
    """Return the statements of a roster, encoded."""
    return {each.encoded for each in roster.statements}


async def test_the_words_get_all_statements() -> None:
    """Also if there are more than one answer holds, and from a paired device."""
    renamed = "\n".join(f"ada renames ada to a{number}" for number in range(150))
    world = tell(f"ada founds\n ada adds phone\n{renamed}")

    found = await asked(world, "phone")

    assert set(found.statements) == hashes(world.roster())
    ((answering, _),) = found.addresses
    assert answering == device("phone").device


async def test_a_removed_device_learns_only_of_its_removal() -> None:
    """A thief has the person secret, and perhaps an enrolment: that of the device."""
    world = tell("ada founds\n phone enrols\n ada removes phone")
    before = hashes(world.roster())
    world.state("ada", "renames", "ada", "later")

    found = await asked(world, "ada", device("phone"))

    assert set(found.statements) == before


async def test_others_get_no_answer() -> None:
    """Another person's words open nothing, and a removed device does not answer."""
    world = tell("ada founds\n ada adds phone\n ada removes phone")
    eve = bytes(32)

    with pytest.raises(NothingFoundError):
        await asked(world, "ada", device("eve"), eve)
    with pytest.raises(NothingFoundError):
        await asked(world, "phone")


def test_rubbish_gets_no_answer() -> None:
    """It costs a key derivation and is dropped."""
    world = tell("ada founds")

    for question in (b"", bytes(32), bytes(300)):
        assert answer_recovery(device("ada"), world.roster(), question) is None


async def test_a_stolen_secret_does_not_make_words() -> None:
    """Who has only the person secret cannot show an enrolment of its own device."""
    world = tell("ada founds\n ada adds phone\n ada removes phone")
    thief = new_identity(bytes(32), b"\x66" * 64, "Ada", "thief")
    stolen = person_keys(ENTROPY)

    async def answer(question: bytes, _source: str) -> bytes | None:
        return answer_recovery(device("ada"), world.roster(), question)

    async with Endpoint(0, {HANDLER_NAME: answer}) as endpoint:
        with pytest.raises(NothingFoundError):
            await ask_device(Address("127.0.0.1", endpoint.port), stolen, thief)
