"""Words are found however they are typed, in any script, and by keys of the index."""

import pytest
from hypothesis import assume, given
from hypothesis import strategies as st

from crdt.errors import InvalidError
from relay.collective.words import (
    index_keys,
    phrases_in,
    phrases_of,
    query_keys,
    spans_in,
)


@pytest.mark.parametrize(
    ("text", "query", "marked"),
    [
        ("Ein Café an der Straße", "STRASSE cafe", ["Café", "Straße"]),
        ("Safe cycle paths for cities", "city path", ["paths", "cities"]),
        ("A movie on the bus", "movies bus", ["movie", "bus"]),
        ("Новая ШКОЛА", "школа", ["ШКОЛА"]),
        ("שָׁלוֹם עולם", "שלום", ["שָׁלוֹם"]),
        ("我们需要自行车道", "自行车 我", ["我", "自行车"]),
        ("学校にWi-Fiが必要", "校にwi-fi", ["校にWi-Fi"]),
        ("자전거 도로가 필요", "도로", ["도로"]),
        ("Open at 9:30 for C++", "c++ 9:30", ["9:30", "C++"]),
    ],
)
def test_words_are_found(text: str, query: str, marked: list[str]) -> None:
    """By the index and in the text, where they are marked."""
    phrases = phrases_of(query)

    assert set(query_keys(phrases)) <= index_keys([text])
    assert phrases_in(text, phrases) == set(phrases)
    assert [text[start:end] for start, end in spans_in(text, phrases)] == marked


@pytest.mark.parametrize(
    ("text", "query"), [("cycle", "cyc"), ("车行自", "自行车"), ("30 of 9", "9:30")]
)
def test_parts_and_other_orders_are_not_found(text: str, query: str) -> None:
    """What is typed without a space is found only together."""
    assert phrases_in(text, phrases_of(query)) == set()


@given(st.text("as自行车-+é ", max_size=12), st.text("as自行车-+é ", max_size=4))
def test_the_index_misses_no_match(text: str, query: str) -> None:
    """A text that has the phrases has all keys of the query, of which there is one."""
    assume(query.strip("- "))
    phrases = phrases_of(query)
    keys = set(query_keys(phrases))

    assert keys
    assert keys <= index_keys([text]) or phrases_in(text, phrases) != set(phrases)


@pytest.mark.parametrize("query", ["", " ?! ", "\0", "a" * 281])
def test_a_query_without_words_or_too_long_is_refused(query: str) -> None:
    """By the name of its field."""
    with pytest.raises(InvalidError) as told:
        phrases_of(query)
    assert told.value.field == "words"
