"""Removals that the recovery phrase signs, or to which the device has consented."""

import json
from functools import partial
from pathlib import Path

import pytest
from msgspec.structs import replace

from crdt.errors import ConflictError
from crdt.keys.crypto import Domain
from crdt.roster.authoring import remove
from crdt.roster.circle_devices import DeviceRemovals
from crdt.roster.circle_roster import decode_founding
from crdt.roster.member_devices import MemberDevices
from crdt.roster.membership import outranking
from crdt.roster.roster import Roster
from crdt.roster.rules import CircleAnchor, StatementFault
from crdt.roster.statement import (
    decode_statement,
    removal_consent,
    removal_message,
    sign_statement,
)
from crdt.vectors import EMPTY_CHAIN
from tests.support.replicas.roster_language import KEYS, PERSON, SPACE, device, tell

REPOSITORY = Path(__file__).parents[4]
THREE = """
    laptop founds
    laptop adds desk
    laptop adds nas
"""
WRITERS = """
    admin founds
    admin adds laptop as writer
    admin adds desk as reader
    admin adds relay as relay
"""


def test_the_phrase_undoes_a_removal_that_all_have_heard():
    """Also the thief's later removals and additions, though his is the first device."""
    world = tell(f"""{THREE}
        laptop removes desk
        laptop adds puppet
        laptop removes nas
        desk overrules laptop
        in: desk nas
        out: laptop puppet
        no rotation needed
        desk, nas can read
        laptop, puppet cannot read
    """)

    assert world.roster().reinstated == {device("desk").device, device("nas").device}


def test_the_phrase_confirms_a_removal_that_lost_by_seniority():
    """The owner had removed the laptop before she heard of the thief's removal."""
    tell(f"""{THREE}
        apart
        desk removes laptop
        laptop removes desk
        together
        out: desk
        desk overrules laptop
        in: desk nas
        laptop cannot read
    """)


def test_an_earlier_removal_by_the_stolen_device_stays():
    """The owner may have made it herself, long before the theft."""
    tell(f"""{THREE}
        laptop removes nas
        laptop removes desk
        desk overrules laptop
        in: desk
    """)


def test_a_thief_cannot_sign_for_the_phrase_or_reuse_its_signature():
    """Nor does such a statement get its ancestors heard."""
    world = tell(f"{THREE}\napart\nlaptop removes desk")
    laptop, nas = world.player("laptop"), world.player("nas").roster
    genuine = world.force("laptop", "overrules", "nas")
    key = laptop.identity.signing_key()
    message = removal_message(SPACE, key.public_key, genuine.parents, genuine.body)
    others = world.force("desk", "overrules", "nas").body.person_signature

    for signature in (key.sign(Domain.PHRASE_REMOVAL, message), others):
        body = replace(genuine.body, person_signature=signature)
        forged = sign_statement(SPACE, key, genuine.parents, body)
        sent = [each.encoded for each in (*laptop.roster.statements, forged)]

        assert laptop.roster.fault_of(forged) is StatementFault.NO_AUTHORITY
        assert outranking(nas, sent) == []


def test_a_reader_removes_a_device_that_has_consented():
    """The key changes without an admin."""
    tell(f"""{WRITERS}
        desk removes laptop, refused: its author may not state this
        relay retires laptop, refused: its author may not state this
        desk retires laptop
        out: laptop
        admin, desk can read
        laptop cannot read
    """)


@pytest.mark.parametrize(("name", "space"), [("laptop", SPACE), ("admin", bytes(16))])
def test_a_consent_holds_for_one_device_and_one_space(name, space):
    """So a member cannot remove an admin."""
    desk = tell(WRITERS).player("desk")

    with pytest.raises(ConflictError, match="may not state this"):
        remove(
            desk.roster,
            desk.identity,
            desk.keys,
            device("admin").device,
            cut=EMPTY_CHAIN,
            new_epoch_secret=bytes(32),
            consent=removal_consent(device(name), space),
        )


def test_an_admin_removes_the_survivor_of_two_that_removed_each_other():
    """Seniority does not say which of the two is stolen."""
    world = tell(f"""{WRITERS}
        apart
        desk retires laptop
        laptop retires desk
        together
        out: desk
    """)

    assert MemberDevices(world.roster(), KEYS).unwanted == {device("laptop").device}


@pytest.mark.parametrize(
    ("role", "verb"), [("admin", "removes"), ("reader", "retires")]
)
def test_an_escrowed_key_undoes_a_removal_that_all_have_heard(role, verb):
    """The thief's device is the senior one, and no admin takes part."""
    world = tell(f"""
        admin founds
        admin adds laptop as {role}
        admin adds desk as {role}
        laptop {verb} desk
        apart
        desk reclaims laptop
    """)
    sent = [each.encoded for each in world.player("desk").roster.statements]
    admin = world.player("admin")

    admin.hear(map(decode_statement, outranking(admin.roster, sent)))

    assert admin.roster.ranked == (device("admin").device, device("desk").device)
    assert not MemberDevices(admin.roster, KEYS).unwanted


def test_an_escrowed_key_voids_what_the_thief_did_later():
    """Also through a device that he added."""
    tell(f"""{THREE}
        apart
        desk reclaims laptop
        laptop adds puppet
        puppet removes desk
        laptop removes nas
        together
        in: desk nas
        out: laptop puppet
    """)


@pytest.mark.parametrize(
    "removals",
    [
        "laptop removes desk\nguest removes laptop",
        "guest removes desk",
        "laptop removes desk\nnas reclaims laptop\nguest removes nas",
    ],
)
def test_an_escrowed_key_brings_nobody_back_whom_an_admin_removed(removals):
    """A backdated removal of an own device would void that admin's invitation."""
    world = tell(f"{THREE}\napart\ndesk reclaims laptop")
    sent = [each.encoded for each in world.player("desk").roster.statements]
    roster = tell(f"{THREE}\nlaptop adds guest\n{removals}").roster()

    assert outranking(roster, sent) == []


def test_a_thief_cannot_sign_with_the_key_of_another_device():
    """His own key gives him no rank against it."""
    world = tell(THREE)
    laptop = world.player("laptop")
    genuine = world.force("laptop", "reclaims", "desk")
    key = laptop.identity.signing_key()
    message = removal_message(SPACE, key.public_key, genuine.parents, genuine.body)
    signature = key.sign(Domain.PHRASE_REMOVAL, message)
    body = replace(genuine.body, device_signature=signature)

    forged = sign_statement(SPACE, key, genuine.parents, body)

    assert laptop.roster.fault_of(genuine) is None
    assert laptop.roster.fault_of(forged) is StatementFault.NO_AUTHORITY


def test_the_golden_removal_by_escrow():
    """It undoes the removal before it."""
    golden = json.loads((REPOSITORY / "tests/vectors/removals.json").read_text())
    told = [decode_statement(bytes.fromhex(e)) for e in golden["escrow"]["statements"]]

    roster = Roster.of_space(SPACE, PERSON, told)

    assert type(told[-1].body).__name__ == "RemoveByEscrow"
    assert roster.void == {told[-2].hash}
    assert [each.hex() for each in roster.ranked] == golden["escrow"]["present"]


def test_the_golden_removals():
    """Each of the three kinds decodes, verifies, and removes what it did."""
    golden = json.loads((REPOSITORY / "tests/vectors/removals.json").read_text())
    space, circle = (
        [decode_statement(bytes.fromhex(each)) for each in golden[name]["statements"]]
        for name in ("space", "circle")
    )
    founding = decode_founding(circle[0].encoded)

    roster = Roster.of_space(SPACE, PERSON, space)
    of_circle = Roster.from_statements(
        CircleAnchor(founding.hash, founding.space), circle
    )

    kinds = [type(each.body).__name__ for each in (*space[-2:], circle[-1])]
    assert kinds == ["RemoveByPhrase", "RemoveWithConsent", "RemoveDevices"]
    assert [each.hex() for each in roster.ranked] == golden["space"]["present"]
    removed, kept = (bytes.fromhex(golden["circle"][e]) for e in ("removed", "kept"))
    find = partial(DeviceRemovals(of_circle).find, circle[-1].author_key)
    assert find(removed) == find(bytes(16), [bytes(16), removed]) == circle[-1].hash
    assert find(kept, [removed]) is find(bytes(16), [kept, removed]) is None
