"""A home that is made from the 24 words and what a source gives."""

import asyncio
from collections.abc import Sequence
from pathlib import Path
from typing import Final

import pytest

from crdt.errors import ConflictError
from crdt.ids import SpaceId, format_id
from crdt.keys.crypto import PersonKeys
from crdt.keys.identity import Identity
from crdt.keys.phrase import new_phrase
from crdt.keys.space_keys import new_space_keys
from crdt.roster.authoring import found_space
from daemon.core.home.setup import InitResult
from daemon.sync.recovery.recovering_home import recover_home
from daemon.sync.recovery.source import FoundStatements, NothingFoundError
from tests.support.replicas.homes import new_home, open_home
from tests.support.replicas.roster_language import ENTROPY, KEYS, SPACE, device, tell

WORDS: Final = new_phrase(ENTROPY)
OWN: Final = [
    each.encoded for each in tell("ada founds\n ada adds phone").roster().statements
]
OTHER: Final = new_space_keys(b"\x09" * 32)
"""A space that a thief made in the person's name, with their first device."""


def recovered(
    home: Path, statements: Sequence[bytes], space: SpaceId | None = None
) -> InitResult:
    """Make a home from statements that some source gives."""

    async def source(person: PersonKeys, identity: Identity) -> FoundStatements:
        assert identity.person_public_key == person.signing_key.public_key
        return FoundStatements(statements, ((device("phone").device, "192.0.2.1:1"),))

    recovering = recover_home(
        home,
        WORDS,
        source,
        space=space,
        name="new",
        key_source="key-file",
        ask_passphrase=None,
        environment={},
    )
    return asyncio.run(recovering)


def test_a_recovered_home_opens_with_all_keys(tmp_path: Path) -> None:
    """It is a member like any other, and knows where another device is."""
    made = recovered(tmp_path / "new", OWN)

    with open_home(tmp_path / "new") as (replica, held):
        assert format_id(held.identity.device) == made.device
        assert replica.keys == KEYS
        assert held.identity.device in replica.roster.ranked
        assert len(replica.roster.statements) == len(OWN) + 1
        rows = replica.read_store(
            lambda connection: connection.execute(
                "SELECT peer, address FROM address"
            ).fetchall()
        )
    assert rows == [(device("phone").device, "192.0.2.1:1")]


def test_a_person_chooses_among_several_spaces(tmp_path: Path) -> None:
    """They are told apart by the names of their devices, which only members know."""
    both = [*OWN, found_space(device("ada"), OTHER)]

    with pytest.raises(ConflictError) as refusal:
        recovered(tmp_path / "new", both)
    assert f"{format_id(SPACE)}: ada, phone" in str(refusal.value)
    assert format_id(OTHER.space) in str(refusal.value)
    assert not (tmp_path / "new").exists()

    recovered(tmp_path / "new", both, SPACE)
    with open_home(tmp_path / "new") as (replica, _):
        assert replica.keys == KEYS


def test_what_is_not_the_persons_makes_no_home(tmp_path: Path) -> None:
    """A source may lie or be empty."""
    for statements in ((), [found_space(device("eve"), OTHER)], [b"rubbish"]):
        with pytest.raises(NothingFoundError, match="Nothing was found there"):
            recovered(tmp_path / "new", statements)
    assert not (tmp_path / "new").exists()


def test_a_home_with_a_device_stays_as_it_is(tmp_path: Path) -> None:
    """Nothing is recovered over it."""
    made = new_home(tmp_path / "home")

    with pytest.raises(ConflictError, match="already"):
        recovered(tmp_path / "home", OWN)

    with open_home(tmp_path / "home") as (_, held):
        assert format_id(held.identity.device) == made.device
