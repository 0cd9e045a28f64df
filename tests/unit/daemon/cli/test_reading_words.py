"""The 24 words are taken in each form in which people have them."""

import io
from random import Random

import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdt.errors import InvalidError
from crdt.keys.phrase import new_phrase, parse_phrase
from daemon.cli.asking import read_words
from daemon.core.home.words import words_shown
from daemon.system.first_run.shown_words import ShownWords


def in_columns(phrase):
    words = phrase.split()
    rows = (f"{n}. {words[n - 1]} {n + 12}. {words[n + 11]}" for n in range(1, 13))
    return "\n".join(rows) + "\n"


FORMS = {
    "all that init printed": words_shown,
    "its grid": lambda phrase: words_shown(phrase).split("\n\n")[1],
    "numbered columns": in_columns,
    "commas": lambda phrase: phrase.upper().replace(" ", ", ") + "\n",
    "four letters": lambda phrase: "".join(f"{each[:4]}\n" for each in phrase.split()),
}


@pytest.mark.parametrize("form", FORMS)
@given(entropy=st.binary(min_size=32, max_size=32))
def test_a_form_is_read(form, entropy):
    """The API and the terminal take it, and the terminal reads no line too many."""
    text = FORMS[form](new_phrase(entropy))
    typed = io.StringIO(text + "a passphrase\n")
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("sys.stdin", typed)
        read = read_words()

    assert parse_phrase(text) == parse_phrase(read) == entropy
    assert typed.read() == "a passphrase\n"


@pytest.mark.parametrize("slip", ["aba", "abandox", "abandoned"])
def test_a_slip_is_named_by_its_number(slip):
    """Neither three letters nor a wrong end are taken for a word."""
    words = new_phrase(bytes(32)).split()
    words[6] = slip

    with pytest.raises(InvalidError, match="word 7 is not in the word list"):
        parse_phrase(words_shown(" ".join(words)))


def test_a_word_too_many_is_not_passed_over():
    """Nobody knows which of the two is meant."""
    typed = in_columns(new_phrase(bytes(32))).replace("24. ", "24. able ")

    with pytest.raises(InvalidError, match="has 25 words"):
        parse_phrase(typed)


def test_the_three_answers_may_be_short_and_numbered():
    """They are read as all 24 are."""
    shown = ShownWords.of(new_phrase(bytes(range(32))), Random(1))
    words = shown.words.split()

    shown.check([f"{number}. {words[number - 1][:4]}" for number in shown.asked])
