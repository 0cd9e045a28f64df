"""From what a person types to what is found and shown."""

import html
import re
import unicodedata

from hypothesis import example, given
from hypothesis import strategies as st

from crdt.read_model.words.text_search import (
    MAX_WORDS,
    SoughtWord,
    highlight,
    match_expression,
    relevance,
    words,
)

typed = st.text(max_size=40) | st.text('a"*:^()-+ ANDORNEAR', max_size=30)
labels = st.text(max_size=60) | st.lists(
    st.sampled_from(("one", "two", "öne", "<b>", "&amp;", "_", "o")), max_size=60
).map(" ".join)
word_lists = (
    st.lists(
        st.sampled_from(("one", "ONE", "two", "o", "öne", "b", "amp")),
        min_size=1,
        max_size=3,
    )
    .map(" ".join)
    .map(words)
)


@given(typed.filter(words), st.booleans())
def test_no_typed_word_is_an_operator(
    query: str,
    every: bool,  # noqa: FBT001 - drawn, not passed
) -> None:
    """Every word stands in quotes, without any character that means something."""
    wanted = words(query)

    expression = match_expression(wanted, every=every)

    quoted = expression.removesuffix("*").split(" AND " if every else " OR ")
    assert len(quoted) == len(wanted) <= MAX_WORDS
    assert all(re.fullmatch(r'"[^"*:^()+-]+"', word) for word in quoted)


@given(labels, word_lists)
@example("x" * 500 + " one " + "y" * 500, words("one"))
@example("<one>&\"'", words("one"))
def test_a_highlight_is_escaped_text(label: str, wanted: list[SoughtWord]) -> None:
    """Without its marks a highlight is a piece of the text, escaped, and not long."""
    shown = highlight(label, wanted)

    if shown is None:
        return
    plain = html.unescape(shown.replace("<mark>", "").replace("</mark>", ""))
    composed = unicodedata.normalize("NFC", label)
    assert plain.removeprefix("…").removesuffix("…") in composed or plain in composed
    assert len(plain) <= 162
    for tag in re.findall(r"<[^>]*>", shown):
        assert tag in ("<mark>", "</mark>")


def test_words_are_found_without_case_and_accents() -> None:
    """What the index takes as one word is marked as one."""
    assert (
        highlight("Ein Zaunkönig", words("zaunkonig")) == "Ein <mark>Zaunkönig</mark>"
    )
    assert (
        highlight("ein zaunkonig", words("ZAUNKÖNIG")) == "ein <mark>zaunkonig</mark>"
    )
    assert highlight("Zaunkönig", words("zaun")) == "<mark>Zaunkönig</mark>"
    assert highlight("Zaunkönig und Zaun", words("zaunk zaun")) == (
        "<mark>Zaunkönig</mark> und <mark>Zaun</mark>"
    )
    assert highlight("Ein Zaunkönig", words("König")) is None


@given(labels, word_lists)
def test_relevance_is_a_share(label: str, wanted: list[SoughtWord]) -> None:
    """Relevance lies between none and all, and is some where a word is marked."""
    share = relevance(label, wanted)

    assert 0 <= share <= 1
    if highlight(label, wanted[-1:]) is not None:
        assert share > 0


def test_the_better_label_comes_first() -> None:
    """More words, whole words and a shorter label each count."""
    order = ["one two", "one two three four", "one twofold", "two", "zero"]
    shares = [relevance(label, words("one two")) for label in order]

    assert shares == sorted(shares, reverse=True)
    assert len(set(shares)) == len(shares)
