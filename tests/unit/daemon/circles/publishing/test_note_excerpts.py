"""What of a note is offered as its excerpt, and compared with posts."""

import pytest

from daemon.circles.publishing.note_excerpts import (
    compared_text,
    excerpt_of,
    says_nothing,
)
from daemon.formats.markdown.visible_text import visible_lines

NOTE = """\
# Deadlock
tags: #os secret words in a field
status:: secret words in a field

A **deadlock** is when [[Thread|threads]] wait for [[OS/Locks#Kinds]] forever. #exam
%% secret words in a comment
that goes on and on %%
```
secret words in some code
```
| secret words | in a table |
- Break one of the [four conditions](https://example.org/secret) ![[secret.png]] now.
- [[Only]], [[Links]], [[In]], [[Here]]
![](data:image/png;base64,PICTURE)
<!-- secret words at the end
""".replace("PICTURE", "secret+bytes/" * 200)


def test_only_prose_is_taken():
    """Fields, comments, code, tables, addresses and embeds stay behind."""
    assert excerpt_of(visible_lines(NOTE)) == (
        "A deadlock is when threads wait for Locks forever.\n"
        "Break one of the four conditions now."
    )


@pytest.mark.parametrize(
    "link", ["[[My diary]]", "[[a/My diary#May|my diary]]", "[My diary](My%20diary.md)"]
)
def test_a_private_note_is_not_named(link):
    """Neither by its name, nor by an alias that repeats it."""
    lines = visible_lines(f"I wrote about it in {link} too.")
    text = excerpt_of(lines, is_private=bool)
    assert text == "I wrote about it in … too."


@pytest.mark.parametrize(
    "sentence",
    ["Five words make a sentence. ", "死锁是指进程互相等待。", "né où été ça "],
)
def test_lengths_are_in_bytes(sentence):
    """No character is cut in two."""
    excerpt = excerpt_of(visible_lines(sentence * 200), 500)
    assert 250 < len(excerpt.encode()) <= 500
    assert len(compared_text("Title", excerpt).encode()) <= 280
    assert sentence.strip() in excerpt


def test_titles_without_a_subject():
    """A number or a date is no subject; one letter can be."""
    titles = "Chapter 2", "Week 3 notes", "2026-01-05", "Untitled 1", "ch04", "Summary"
    assert all(map(says_nothing, titles))
    assert not any(map(says_nothing, ("Chapter 2: Paging", "TCP", "C++", "C", "死锁")))
