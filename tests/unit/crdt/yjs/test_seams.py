"""What two persons wrote in the same place stays apart when their texts merge."""

import re

import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdt.replica.commands.text_merging import merged_texts

_texts = st.lists(
    st.sampled_from(
        ("tea", "milk", "oat", "10", ":", ",", " ", "\n", "- ", "é", "🥚", "我")
    ),
    max_size=8,
).map("".join)


def _words(text: str) -> set[str]:
    return {*re.findall(r"\w+", text.replace("我", " "))}


@given(_texts, _texts, _texts)
def test_merging_makes_no_new_word(read: str, written: str, present: str) -> None:
    """Each word of a merged text is in one of the texts."""
    merged = merged_texts(read, written, present)
    assert _words(merged) <= _words(read) | _words(written) | _words(present)


@pytest.mark.parametrize(
    ("read", "written", "present", "merged"),
    [
        ("at 10:00\n", "at 11:00\n", "at 12:00\n", "at 12:00\nat 11:00\n"),
        ("at ten\n", "at one\n", "at two\n", "at two\nat one\n"),
        ("milk\noil\n", "oat\noil\n", "tea\noil\n", "tea\noat\noil\n"),
        ("", "- call mum", "- buy milk", "- buy milk\n- call mum"),
        ("# Day\r\n", "# Day\r\n- a", "# Day\r\n- b", "# Day\r\n- b\r\n- a"),
        ("x, y", "x y", "x,y", "x,y\nx y"),
        ("see [[tea]]", "see [[milk]]", "see [[oat]]", "see [[oat]]\nsee [[milk]]"),
        ("[a](tea.md)", "[a](milk.md)", "[a](oat.md)", "[a](oat.md)\n[a](milk.md)"),
        ("我走", "我来", "我去", "我去\n我来"),
    ],
)
def test_lines_stay_lines_and_words_stay_words(
    read: str, written: str, present: str, merged: str
) -> None:
    """A line that both wrote becomes two, so words and links stay whole."""
    assert merged_texts(read, written, present) == merged
