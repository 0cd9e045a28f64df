"""Importing again never moves what a person wrote to another topic or row."""

from random import Random
from xml.sax.saxutils import quoteattr

import pytest

from crdt.graph.commands import DeleteEdge, PutBody, PutEdge
from crdt.ids import edge_id
from tests.support.replicas.read_sources import readings


def opml(tree):
    def topics(branches):
        return "".join(
            f"<outline text={quoteattr(text.strip())}>{topics(below)}</outline>"
            for text, below in branches.items()
        )

    return f"<opml><body>{topics(tree)}</body></opml>".encode()


def read(it, tree):
    return it.file("opml", opml(tree), "/clients.opml", may_delete=True)


def places(it):
    """Return the key of each topic, by the labels on the way to it."""
    labels = it.labels()
    parents = {child: key for key in labels for child in it.targets(key)}

    def path(key):
        return (*path(parents[key]), labels[key]) if key in parents else (labels[key],)

    return {path(key): key for key in labels}


def paths(tree, above=()):
    for text, below in tree.items():
        yield (*above, text)
        yield from paths(below, (*above, text))


def forget_last_import(it):
    """Leave what another device knows."""
    it.replica.write_store(lambda store: store.execute("DELETE FROM given_item"))


CLIENT = {"Price": {}, "2031": {"Price": {}}}


@pytest.mark.parametrize("is_other_device", [False, True])
@pytest.mark.parametrize("seed", range(6))
def test_each_topic_keeps_its_node(seed, is_other_device):
    """Branches with equal texts are added, removed and reordered."""
    dice = Random(seed)
    names = ["Apiary", "Bakery", "Cooper", "Dairy", "Forge", "Mill"]
    known = {}
    with readings() as it:
        for _ in range(4):
            tree = dict.fromkeys(dice.sample(names, dice.randint(2, 5)), CLIENT)
            read(it, tree)
            found = places(it)
            for path in paths(tree):
                assert it.text(found[path]) in ("", "/".join(path))
                assert known.get(path, found[path]) == found[path]
                it.do(PutBody(found[path], "/".join(path)))
            known = {path: found[path] for path in paths(tree)}
            if is_other_device:
                forget_last_import(it)


def test_a_text_that_was_unique_gets_a_twin_above():
    """The first topic keeps its node."""
    with readings() as it:
        read(it, {"Bakery": {"Price": {}}})
        key = places(it)["Bakery", "Price"]
        read(it, {"Apiary": {"Price": {}}, "Bakery": {"Price": {}}})

        assert places(it)["Bakery", "Price"] == key
        assert len(it.labels()) == 4


def test_a_unique_text_moves_and_a_new_root_changes_nothing_below():
    """Only the root is a new node."""
    with readings() as it:
        read(it, {"Clients": {"Bakery": CLIENT | {"Oven": {}}, "Forge": CLIENT}})
        before = places(it)
        read(it, {"Customers": {"Forge": CLIENT | {"Oven": {}}, "Bakery": CLIENT}})
        after = places(it)

    assert after["Customers", "Forge", "Oven"] == before["Clients", "Bakery", "Oven"]
    assert set(after.values()) - set(before.values()) == {after["Customers",]}


def test_a_topic_that_left_the_file_is_not_reused_elsewhere():
    """Its node stayed, because it was edited."""
    with readings() as it:
        read(it, {"Forge": {}, "Mill": {}, "Bakery": {"Price": {}}})
        key = places(it)["Bakery", "Price"]
        it.do(PutBody(key, "mine"))
        read(it, {"Forge": {}, "Mill": {}})
        read(it, {"Forge": {"Price": {}}, "Mill": {}})

        assert places(it)["Forge", "Price"] != key
        assert it.text(key) == "mine"


def test_a_topic_that_was_moved_in_the_graph_is_not_doubled():
    """Its place in the last import counts."""
    with readings() as it:
        read(it, {"Bakery": CLIENT, "Forge": CLIENT, "Mill": {}})
        at = places(it)
        key = at["Bakery", "Price"]
        it.do(
            DeleteEdge(edge_id(at["Bakery",], "child", key)), PutEdge(at["Mill",], key)
        )
        again = read(it, {"Forge": CLIENT, "Bakery": CLIENT, "Mill": {}})

        assert places(it)["Mill", "Price"] == key
        assert again.effects["new"] == 0


def test_equal_siblings_are_told_apart_by_their_children():
    """One common child is enough."""
    with readings() as it:
        read(it, {"Meeting": {"Roof": {}}, "Meeting ": {"Weir": {}}})
        (key,) = (
            e for e in it.labels() if places(it)["Meeting", "Roof"] in it.targets(e)
        )
        read(it, {"Meeting": {"Oven": {}}, "Meeting ": {"Roof": {}, "Gutter": {}}})

        assert {it.labels()[e] for e in it.targets(key)} == {"Roof", "Gutter"}


def test_equal_rows_are_told_apart_by_their_other_cells():
    """The table is sorted, one price changes, and one row takes another's place."""
    with readings() as it:
        rows = "Price,Bakery,10\nPrice,Forge,20\nPrice,Mill,30\n"
        it.file("csv", f"Label,client,sum\n{rows}".encode(), "/a.csv")
        for key in it.labels():
            it.do(PutBody(key, it.metadata(key)["client"]))
        rows = "Price,Apiary,5\nPrice,Forge,20\nPrice,Bakery,12\n"
        it.file("csv", f"Label,client,sum\n{rows}".encode(), "/a.csv")

        assert {(it.text(e), *it.metadata(e).values()) for e in it.labels()} == {
            ("", "Apiary", 5),
            ("Bakery", "Bakery", 12),
            ("Forge", "Forge", 20),
            ("Mill", "Mill", 30),
        }
