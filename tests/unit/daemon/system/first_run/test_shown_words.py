"""Which of the 24 words a new person is asked for, and which answers are right."""

from random import Random

import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdt.errors import InvalidError
from crdt.keys.phrase import new_phrase
from daemon.system.first_run.shown_words import ASKED_WORDS, ShownWords

SHOWN = st.builds(
    ShownWords.of,
    st.binary(min_size=32, max_size=32).map(new_phrase),
    st.builds(Random, st.integers()),
)


@given(SHOWN)
def test_the_words_that_were_asked_for_are_right(shown: ShownWords) -> None:
    """They are three different ones; case and white space do not matter."""
    words = shown.words.split()

    shown.check([f" {words[number - 1].upper()}\n" for number in shown.asked])

    assert len(set(shown.asked)) == ASKED_WORDS
    assert list(shown.asked) == sorted(shown.asked)


@given(SHOWN, st.integers(0, ASKED_WORDS - 1))
def test_a_wrong_word_is_named_by_its_number(shown: ShownWords, place: int) -> None:
    """The error repeats no word, for it may be written to a log."""
    answers = [shown.words.split()[number - 1] for number in shown.asked]
    answers[place] = "wrong"

    with pytest.raises(InvalidError) as refusal:
        shown.check(answers)

    assert str(refusal.value) == (
        f"answers: word {shown.asked[place]} is wrong; check what you wrote down"
    )


@given(SHOWN)
def test_too_few_answers_are_refused(shown: ShownWords) -> None:
    """Whoever leaves the answers out has not shown that the words are written down."""
    with pytest.raises(InvalidError):
        shown.check([])
