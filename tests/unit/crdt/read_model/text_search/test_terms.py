"""Terms: what can be typed in several ways is one, and SQLite finds the same terms."""

import unicodedata
from itertools import pairwise

import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.read_model.text_search.terms import count_terms, find_terms, term_forms
from crdt.read_model.text_search.text_index import replace_texts
from crdt.store.database import Database
from tests.support.replicas.replicas import STORE_KEY, scratch_folder

texts = st.text(max_size=40) | st.text(
    "aB9é\u0301+#@.%$_ -'船が\u3099ก็הָ⚓\ufe0f", max_size=30
)


@given(st.lists(texts, min_size=30, max_size=30))
def test_sqlite_finds_the_same_terms(drawn: list[str]) -> None:
    """The index of a text has its terms in their order, and nothing else."""
    with scratch_folder() as folder, Database(folder, STORE_KEY) as database:
        rows = database.writer.execute
        node = Node(NodeKey("k"), "", "thought", {}, "default", 0, 0, 1)
        replace_texts(
            database.writer,
            [(number, node, text) for number, text in enumerate(drawn, 1)],
            are_new=True,
        )
        rows(
            "CREATE VIRTUAL TABLE temp.word USING fts5vocab(main, node_text, instance)"
        )
        for number, text in enumerate(drawn, 1):
            held = rows(
                "SELECT term FROM temp.word WHERE doc = ? AND col = 'body'"
                " ORDER BY offset",
                (number,),
            ).fetchall()
            assert [term for (term,) in held] == term_forms(text)


@given(texts)
def test_terms_stand_where_they_are_found(text: str) -> None:
    """Their places are in order, and what stands there has the same form."""
    composed = unicodedata.normalize("NFC", text)
    found = list(find_terms(composed))

    assert [term.form for term in found] == term_forms(text)
    assert count_terms(text) == len(found)
    for before, after in pairwise(found):
        assert before.end <= after.start or before.start == after.start


@pytest.mark.parametrize(
    "alike",
    [
        ("Zaunkönig", "Zaunko\u0308nig", "zaunkonig", "ZAUNKÖNIG"),
        ("Łódź", "lodz"),
        ("straße", "STRASSE"),
        ("\uff21\uff22\uff23", "abc"),
        ("שָׁלוֹם", "שלום"),
        ("مُحَمَّد", "محمد", "محـمد"),
        ("٣٤", "34"),
        ("⚓", "⚓\ufe0f"),
        ("가", "\u1100\u1161"),
        ("が", "か\u3099"),
    ],
)
def test_what_is_typed_otherwise_is_alike(alike: tuple[str, ...]) -> None:
    """Accents, vowel points, widths and composed letters make no difference."""
    assert len({tuple(term_forms(each)) for each in alike}) == 1


@pytest.mark.parametrize(
    ("one", "other"), [("か", "が"), ("हिन्दी", "हन्द"), ("ปา", "ปี"), ("c", "c++")]
)
def test_what_means_something_else_is_not_alike(one: str, other: str) -> None:
    """Marks that are a part of a letter count, and so do signs that make a word."""
    assert term_forms(one) != term_forms(other)
