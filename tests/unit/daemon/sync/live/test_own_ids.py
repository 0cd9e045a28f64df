"""Client ids as an editor knows them, and as they are stored."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdt.errors import MalformedError
from crdt.ids import FIRST_DERIVED_CLIENT
from crdt.yjs.client_aliases import FIRST_ALIAS, alias
from crdt.yjs.derived_clients import DRAFT_CLIENT, first_update
from crdt.yjs.document import merge
from daemon.sync.live.own_ids import OwnIds, clients_in
from daemon.sync.live.y_protocol import Update

RESERVED = st.integers(FIRST_DERIVED_CLIENT, 2**53 - 1)
ADA = 2**53 - 1


def written(client, text="mill"):
    return Update(first_update(text, client)[1])


@given(RESERVED, RESERVED)
def test_aliases_are_ids_of_editors_in_the_same_order(one, other):
    """Devices of every release accept them."""
    low, high = sorted((one, other))

    assert FIRST_ALIAS <= alias(low) <= alias(high) < DRAFT_CLIENT


@given(RESERVED, st.text("aé茶🍵", min_size=1))
def test_an_update_comes_back_as_it_was_sent(client, text):
    """Only the id differs in the store."""
    ids, sent = OwnIds([client]), written(client, text)

    assert clients_in(sent) == {client}
    assert ids.to_store(sent) == written(alias(client), text)
    assert ids.to_editor(ids.to_store(sent)) == sent


def test_letters_under_both_ids_are_refused():
    """A document that has them twice is noticed."""
    both = merge([written(ADA).update, written(alias(ADA)).update])

    with pytest.raises(MalformedError):
        OwnIds([ADA]).to_store(Update(both))
    assert not OwnIds([ADA]).asks_with({ADA, alias(ADA)})


def test_who_has_an_alias_goes_on_getting_it():
    """Its state vector says under which id it has the letters."""
    ids, stored = OwnIds([ADA]), written(alias(ADA))

    assert ids.asks_with({alias(ADA)})
    assert ids.to_editor(stored) == stored


def test_no_alias_is_sent_before_the_editor_has_asked():
    """The letters may be its own, from before it reconnected."""
    ids, stored = OwnIds(), written(alias(ADA)).update

    assert not ids.can_get(stored)
    assert ids.can_get(written(7).update)
    ids.asks_with(())
    assert ids.can_get(stored)
