"""A note file can be written again as it was."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdt.ids import MAX_BODY_BYTES
from daemon.formats.markdown import note_text

_pieces = ("\ufeff", "---", "\r\n", "\n", "\r", "a: 1", "a: [", "text", " ", "é")


@given(st.lists(st.sampled_from(_pieces), max_size=12).map("".join))
def test_nothing_of_a_file_is_lost(text: str) -> None:
    """Mark, front matter, line ends and body give the same bytes again."""
    parted = note_text.part(text.encode())

    assert text.encode() == parted.form.file_of(parted.body)


def test_a_body_has_one_kind_of_line_end_if_the_file_has() -> None:
    """Files of Windows look the same as all others."""
    windows = note_text.part(b"\xef\xbb\xbf---\r\na: 1\r\n---\r\none\r\ntwo")
    mixed = note_text.part(b"one\r\ntwo\n")

    assert ("one\ntwo", {"a": 1}) == (windows.body, windows.fields)
    assert mixed.body == "one\r\ntwo\n"


def test_pictures_inside_a_text_are_left_out_only_if_it_is_too_large() -> None:
    """The words are kept, and it is said what is missing."""
    picture = "![](data:image/png;base64," + "iVBORw0K" * 1000 + ")"
    large = f"before {picture * 600} after"

    assert note_text.fitting(picture) == (picture, [])
    body, missing = note_text.fitting(large)
    assert body == f"before {'![](data:image/png;base64,)' * 600} after"
    assert missing == ["600 files inside its text were left out: it is too large"]


@pytest.mark.parametrize("letter", ["x", "é"])
def test_of_an_endless_text_the_begin_is_kept(letter: str) -> None:
    """As much as a body may have."""
    body, missing = note_text.fitting(letter * (MAX_BODY_BYTES + 1))

    assert len(body.encode()) == MAX_BODY_BYTES
    assert "only the first" in missing[0]


def test_the_line_ends_of_an_old_mac_are_read_and_kept():
    """The file can be written again, byte for byte."""
    content = b"---\rtitle: Punt\r---\rIt floats.\r"

    text = note_text.part(content)

    assert (text.fields, text.body) == ({"title": "Punt"}, "It floats.\n")
    assert text.form.file_of(text.body) == content
