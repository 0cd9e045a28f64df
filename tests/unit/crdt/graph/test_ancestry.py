"""An erased copy of a shared note still names that note, and nothing of its content."""

from crdt.graph.ancestry import Ancestry, ancestry_of, erased_ancestry, with_ancestry
from crdt.graph.erasure import erased_entries
from crdt.graph.origin import Origin, with_origin
from crdt.graph.records import Node
from crdt.graph.schema import fold_node

ANCESTRY = Ancestry("family", "n1", "request", ["0123456789ab"], "Pin.md", [], ["tag"])


def erased(*, expired):
    metadata = with_origin(with_ancestry(ANCESTRY), Origin("notes", "box/Dose.md"))
    deleted_ms = 2 if expired else None
    node = Node("box/Dose", "Dose", "note", metadata, "default", 1, 1, 1, deleted_ms)
    entries = erased_entries(node, {}, client=1, now_ms=3, written=0, expired=expired)
    return fold_node(node.key, entries)


def test_an_erased_copy_names_its_ancestor_without_hashes_or_paths():
    """A hash of the file would let a reader of the store confirm a guess."""
    node = erased(expired=False)

    assert erased_ancestry(node).note == ANCESTRY.note
    assert ancestry_of(node) is None
    assert not any(each in str(node) for each in (*ANCESTRY.versions, ANCESTRY.item))


def test_an_expired_copy_names_no_ancestor():
    """It was only deleted, so nobody needs to hear that the shared note lives on."""
    assert erased_ancestry(erased(expired=True)) is None
