"""What is stored of the items of sources."""

from hypothesis import example, given
from hypothesis import strategies as st

from crdt.graph.items import ItemFields, ItemLink
from crdt.graph.records import Metadata, is_same
from crdt.store.sources.given_items import GivenItem, pack_fields, pack_links
from tests.support.replicas.histories import metadata


@given(metadata, metadata, st.floats(allow_nan=False, allow_infinity=False))
@example({"phone": 10**30}, {"a": -(10**30)}, 1.0)
def test_what_an_item_said_is_known(
    given: Metadata, linked: Metadata, weight: float
) -> None:
    """All metadata that a node can have come back as they were."""
    fields = ItemFields("a", "thought", "default", given)
    links = {
        ("child", "b"): ItemLink(weight, linked),
        ("child", "a"): ItemLink(1.0, {}),
    }

    item = GivenItem(1, "", pack_fields(fields), pack_links(links))

    assert is_same(item.fields, fields)
    assert is_same(list(item.links.items()), sorted(links.items()))
