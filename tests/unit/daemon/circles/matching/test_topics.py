"""The titles of a topic, and the notes that count as written on it."""

from types import SimpleNamespace

import pytest

from daemon.circles.matching.comparison import ComparedNotes, ComparedPosts, Comparison
from daemon.circles.matching.note_index import indexed_note
from daemon.circles.matching.post_index import IndexedPost
from daemon.circles.matching.topics import MemberTopic


@pytest.mark.parametrize(
    ("titles", "count"),
    [
        (["Hookes Law", "Hookes Law Spring", "Hooke's Law (Physics)"], 1),
        (["Wave length", "Wavelengths"], 1),
        (["Stacks", "Queues", "Priority queues"], 2),
    ],
)
def test_a_second_title_names_something_else(titles, count):
    """Other spellings and further words do not."""
    posts = [SimpleNamespace(title=each) for each in titles]

    topic = MemberTopic(b"", titles[0], 3, posts, (), is_posted=False, saved=None)

    assert topic.titles == titles[:count]


@pytest.mark.parametrize(
    ("body", "gaps"), [("#sea\n", [b"t"]), ("Lime builds up.", [])]
)
def test_an_empty_note_has_matches_but_hides_no_gap(body, gaps):
    """Its title is that of the topic."""
    note, vector = indexed_note("a", "Reefs", body, is_file=True), b"\x7f\0"
    post = IndexedPost(b"p", b"ben", b"r", vector, title="Reefs", model=b"")
    embedding = (lambda text: vector if text else b""), len(vector)

    compared = Comparison(
        ComparedNotes([note], *embedding), ComparedPosts([post], *embedding)
    )

    assert (len(compared.all_matches()), compared.gaps({b"t": [b"p"]})) == (1, gaps)
