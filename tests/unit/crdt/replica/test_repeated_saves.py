"""A save does not parse again what earlier saves wrote."""

from crdt.graph.commands import PutBody, PutNode
from crdt.yjs import document
from tests.support.replicas.read_sources import readings


def test_a_save_parses_only_its_own_change(monkeypatch) -> None:
    """Reading the present text before the change must not empty the cache."""
    words = [f"word{number}" for number in range(100)]
    parse, sizes = document.parse, []

    def counting(update, profile):
        sizes.append(len(update))
        return parse(update, profile)

    with readings() as it:
        it.do(PutNode("note", "Note"), PutBody("note", " ".join(words)))
        for at in range(0, 80, 2):
            words[at] = "other"
            it.do(PutBody("note", " ".join(words)))
            monkeypatch.setattr(document, "parse", counting)

        assert it.text("note") == " ".join(words)
        assert 0 < max(sizes) < len(" ".join(words)) / 4
