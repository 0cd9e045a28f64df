"""Words with one stem find each other, and the vocabulary is loaded in steps."""

import unicodedata
from importlib.resources import files

import pytest

from crdt.graph.commands import PutBody, PutNode
from crdt.graph.scope import NodeScope
from crdt.read_model.graph_reader import GraphReader
from crdt.read_model.migrations import older_texts
from crdt.read_model.scoped_reader import ScopedReader
from crdt.read_model.text_search import text_index
from crdt.read_model.text_search.languages import stop_words
from crdt.store.database import Database
from daemon.core.writer.upkeep import Upkeep
from tests.support.replicas.replicas import STORE_KEY, Device
from tests.unit.crdt.read_model.test_graph_reader import running
from tests.unit.crdt.read_model.text_search.test_search import keys, write
from tests.unit.crdt.replica.test_erasing import do, erase

PAIRS = {
    "czech": [("městech", "městům"), ("český", "čeští"), ("ruka", "ruce")],
    "dutch": [
        ("deelstaat", "deelstaten"),
        ("opgepompte", "oppompen"),
        ("brief", "brieven"),
    ],
    "english": [("abbey's", "abbeys"), ("dying", "died"), ("ad", "ads")],
    "finnish": [("tappion", "tappiota"), ("kylässä", "kylällä")],
    "french": [("l\u2019école", "écoles"), ("créé", "créèrent"), ("cheval", "chevaux")],
    "german": [("Häuser", "Haeusern"), ("Straße", "Strassen")],
    "hungarian": [("kertből", "kertről")],
    "polish": [("kotów", "kotami")],
    "portuguese": [("informação", "informações")],
    "russian": [("Красный", "красного")],
    "spanish": [("comería", "comió")],
    "turkish": [
        ("kitab\u0131", "kitaplar"),
        ("İzmir'de", "İzmir'in"),
        ("ev", "evlerimiz"),
    ],
}
MIGRATION = files("crdt.store") / "migrations" / "0030_spellings.sql"
PORTUGUESE = " ".join(stop_words(["portuguese"]))


@pytest.mark.parametrize("language", PAIRS)
def test_forms_find_each_other(language):
    """Both ways, also where the stemmer needs accents or changes a word inside."""
    with running() as home:
        write(home, language=" ".join(stop_words([language])))
        for pair in PAIRS[language]:
            for typed, written in pair, reversed(pair):
                write(home, note=unicodedata.normalize("NFD", f"Xx {written}."))

                assert keys(home, f"{typed} xx", all_words=True) == ["note"], typed


def test_a_word_typed_without_accents_is_stemmed_as_the_notes_spell_it():
    """The word as typed still comes first."""
    with running() as home:
        write(home, language=PORTUGUESE, many="informações", one="informação")

        assert keys(home, "informacoes") == ["many", "one"]


def test_spellings_outside_a_scope_change_nothing():
    """Else a program could test whether other notes have a word."""
    with running() as home:
        write(home, language=PORTUGUESE, diary="Nada")
        home.write(
            PutNode("a", "informacao", "task"), PutNode("b", "informacoes", "task")
        )
        device, scope = home.device, NodeScope(types=("task",))
        with ScopedReader(device.database, device.replica.index, scope) as reader:

            def found():
                queries = "informações", "informacao"
                return [reader.search(each, limit=9, now_ms=0) for each in queries]

            before = found()
            home.write(PutBody("diary", "informação informações"))

            assert found() == before
            assert "a" in keys(home, "informações")


def test_spellings_are_erased_with_their_node():
    """They leave the index and the vocabulary."""
    with running() as home:
        device = home.device

        def held():
            keys(home, "anything")
            blocks = device.database.writer.execute("SELECT block FROM node_text_data")
            return (
                any("ãosecreta".encode() in block for (block,) in blocks),
                any(device.replica.index.vocabulary.starting_with("zzq", range(30))),
            )

        do(device, PutNode("a", "zzqãosecreta"), PutNode("b", "Berries"))
        assert held() == (True, True)

        erase(device, "a")

        assert held() == (False, False)


def test_an_older_store_is_searched_while_it_gets_spellings(tmp_path, monkeypatch):
    """The newest nodes come first, and a restart goes on where it was."""
    device = Device(tmp_path)
    with monkeypatch.context() as older, device.running():
        older.setattr(text_index, "spellings_in", lambda _: {})
        do(device, PutNode("language", PORTUGUESE))
        do(device, PutNode("a", "informação"))
        do(device, PutNode("b", "B"), PutBody("b", "organização"))
    with Database(tmp_path, STORE_KEY) as database:
        database.writer.execute(MIGRATION.read_text())
    monkeypatch.setattr(older_texts, "_RESPELLED_CHARACTERS", 1)

    def found(*queries):
        with GraphReader(device.database, device.replica.index) as reader:
            hits = (
                e for text in queries for e in reader.search(text, limit=9, now_ms=0)
            )
            return [each.node.key for each in hits]

    written, plurals = ("informação", "organização"), ("informações", "organizações")
    with device.running() as replica:
        assert (found(*written), found(*plurals)) == (["a", "b"], [])
        assert replica.maintenance.add_spellings()
        assert (found(*written), found(*plurals)) == (["a", "b"], ["b"])
    with device.running() as replica:
        upkeep = Upkeep(replica, lambda: device.now_ms, lambda: 0)
        while upkeep.wait_seconds() is not None:
            upkeep.step()
        assert found(*plurals) == ["a", "b"]
        assert not replica.maintenance.add_spellings()


@pytest.mark.parametrize("steps", [1, 3, 99])
def test_words_are_loaded_in_steps_between_writes(monkeypatch, steps):
    """A search loads the rest. No word is lost or doubled, wherever it sorts."""
    monkeypatch.setattr(text_index, "_TERMS_AT_ONCE", 2)
    words = ["apple", "berry", "grape", "lemon", "mango", "melon", "peach"]
    with running() as home:
        home.write(PutNode("1", " ".join(words[1:-1]) + " melons 4711 b2b"))
        has_more = [home.reader.load_some_words() for _ in range(steps)]
        home.write(PutNode("2", f"{words[0]} {words[-1]}"))

        assert has_more[-1] == (steps < 99)
        assert keys(home, "apples") == keys(home, "peaches") == ["2"]
        assert sorted(home.device.replica.index.vocabulary.of_length(5)) == words
        assert not home.reader.load_some_words()
