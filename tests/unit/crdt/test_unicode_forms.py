"""Normal forms of Unicode, also of texts that are made to take long."""

import unicodedata

from hypothesis import given
from hypothesis import strategies as st

from crdt import unicode_forms
from crdt.read_model.text_search.terms import term_forms
from crdt.unicode_forms import normalized


@given(st.sampled_from(("NFC", "NFD")), st.text("ae \u0301\u0316\u1100\u1161é。"))
def test_an_ordinary_text_gets_its_normal_form(form, text):
    """Exactly that of Python."""
    assert normalized(form, text) == unicodedata.normalize(form, text)


def test_a_run_of_marks_is_sorted_in_short_pieces(monkeypatch):
    """The time for one piece grows with its square."""
    lengths, whole = [], unicodedata.normalize

    def noting(form, text):
        lengths.append(len(text))
        return whole(form, text)

    monkeypatch.setattr(unicode_forms.unicodedata, "normalize", noting)
    assert term_forms("word a" + "\u0301\u0316" * 5000) == ["word", "a"]
    assert 0 < max(lengths) < 300
