"""Edits of a note's properties in the graph change only their own lines of its file."""

import pytest

from crdt.graph.commands import AddNode, PatchNode, PutEdge
from crdt.graph.origin import origin_of
from crdt.read_model.graph_view import visible_node
from tests.support.replicas.mirrored import exchange, with_folders
from tests.support.replicas.moved_vaults import ask, fill, undo

BOOK = (
    "---\nstatus: 'open' # so far\nrating:\nprice: 1.50\ntags: [a, b]\n"
    "by:\n- '[[Author]]' # first\n- Other\nread: ~\n---\nText.\n"
)


@pytest.fixture(params=["\n", "\r\n"])
def book(request):
    """Return two devices, and a check that both have the book with some changes."""
    with with_folders(2) as devices:

        def check(*changes):
            exchange(*devices)
            text = BOOK
            for old, new in changes:
                text = text.replace(old, new)
            text = text.replace("\n", request.param)
            assert [each.read()["Book.md"] for each in devices] == [text, text]
            assert len(devices[0].read()) == 2

        fill(devices[0], {"Book.md": BOOK.replace("\n", request.param)})
        fill(devices[0], {"Author.md": "Writes.\n"})
        check()
        yield *devices, check


def test_an_edit_and_its_undo_keep_all_other_bytes(book):
    """A null removes only the property that it names."""
    one, _, check = book
    for patch, old, new in [
        ({"status": "done"}, "open", "done"),
        ({"price": "2.50"}, "1.50", "2.50"),
        ({"rating": None}, "rating:\n", ""),
        ({"tags": ["b", "a"]}, "a, b", "b, a"),
    ]:
        one.do(PatchNode("Book", metadata=patch))
        check((old, new))
        undo(one)
        check()


def test_a_rename_and_a_tag_keep_all_other_bytes(book):
    """Lists keep their styles."""
    one, _, check = book
    ask(one, keys=["Author"], name="Writer")
    one.do(
        AddNode("tag:c", "#c", "tag"),
        PutEdge(source="Book", target="tag:c", type="tagged"),
    )
    check(("Author", "Writer"), ("a, b", "a, b, c"))


def test_edits_of_two_devices_both_stay(book):
    """The stored lines have them, so that a device of any release writes these."""
    one, other, check = book
    one.do(PatchNode("Book", metadata={"price": "2.50"}))
    other.do(PatchNode("Book", metadata={"tags": ["a"]}))
    check(("1.50", "2.50"), ("a, b", "a"))
    front = origin_of(visible_node(one.replica, "Book")).front
    assert "price: 2.50\ntags: [a]\n" in front
