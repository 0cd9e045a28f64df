"""How a session begins, and what is understood of how it ends."""

from msgspec.structs import replace

from tests.support.links.sessions import (
    DIGEST,
    ME,
    PEER,
    ROSTER,
    SPACE,
    hello,
    of_kind,
)
from transport.space_sync.actions import Holdings, LoadStatements, SessionName
from transport.space_sync.frames import Condition, Hello, Statements
from transport.space_sync.session import SyncSession
from transport.space_sync.states import State


def test_both_sides_compare_what_the_hellos_told() -> None:
    """A roster that changes before or after our Hello does not part the two sides.

    Else one would wait for an answer that the other does not owe.
    """
    changed = replace(ROSTER, fingerprint=b"\1" * 32, hashes=(b"\1" * 32,))
    for is_early in (True, False):
        name = SessionName(SPACE, ME, PEER, bytes(8), 1)
        session = SyncSession(name, Holdings({}, DIGEST), ROSTER, Condition.READY, 0)
        if is_early:
            session.roster_changed(changed, 0)
        told = of_kind(session.start(0, 0), Hello)
        if not is_early:
            session.roster_changed(changed, 0)

        actions = session.receive(hello({}), 0)

        assert [each.roster for each in told] == [ROSTER.fingerprint]
        assert session.state is State.SYNCING
        assert of_kind(actions, LoadStatements) == [LoadStatements(changed.hashes)]
        assert not of_kind(actions, Statements)
