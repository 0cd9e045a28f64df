"""Aliases: other devices tell editors apart, but cannot find their client ids."""

import json

import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdt.ids import FIRST_DEVICE_CLIENT
from daemon.sync.live.aliases import alias_of, hide_clients
from daemon.sync.live.y_protocol import YPresence

ADA = 3_141_592_653
SECRET = b"a secret of this run"


@given(client=st.integers(0, 2**53 - 1))
def test_an_alias_could_be_an_editor(client: int) -> None:
    """An alias is stable, depends on the secret, and lies where editors have ids."""
    alias = alias_of(client, SECRET)

    assert alias == alias_of(client, SECRET) != alias_of(client, b"another secret")
    assert 0 <= alias < FIRST_DEVICE_CLIENT


@pytest.mark.parametrize("separators", [(",", ":"), (", ", ": ")])
def test_cursors_stay_where_they_are(separators: tuple[str, str]) -> None:
    """A position names the same character elsewhere, also as a string within JSON."""
    position = {"tname": "t", "item": {"client": ADA, "clock": 7}, "assoc": 0}
    written = json.dumps(position, separators=separators)
    state = {"anchor": position, "head": written, "colour": "#30bced"}
    told = YPresence(ADA, 1, json.dumps(state, separators=separators))

    (hidden,) = hide_clients([told], {ADA}, SECRET)

    assert hidden == YPresence(alias_of(ADA, SECRET), 1, told.state)
