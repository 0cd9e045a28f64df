"""What of a note is offered as its excerpt, and compared with posts."""

import pytest

from daemon.circles.publishing.generic_titles import numbered_series, says_nothing
from daemon.circles.publishing.note_excerpts import (
    compared_text,
    excerpt_of,
    has_text,
    whole_text,
)
from daemon.formats.markdown.visible_text import visible_blocks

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


def excerpt(text, *more):
    return excerpt_of(visible_blocks(text), *more)


def whole(text):
    return whole_text(visible_blocks(text), "Paging".__ne__, {"Paging": bytes(16)}.get)


def test_an_excerpt_marks_the_visible_parts_that_it_omits():
    """Fields and comments leave no trace."""
    assert excerpt(NOTE) == (
        "# Deadlock\n\n"
        "A **deadlock** is when threads wait for Locks forever.\n[…]\n"
        "- Break one of the four conditions […] now.\n"
        "- Only, Links, In, Here\n[…]"
    )


@pytest.mark.parametrize(
    "text",
    [
        "## Do\n- Cool it.\n\n## Never\n- Ice\n\t- or butter",
        "It is:\n$$E = m v^2$$\nSo it grows.",
        "It is $$\na ^2\n\n+\nb\n$$\nand more.\n\n- Next",
        "> [!note] Sum\n> $$\n> a<b>c\n> $$\n>\n> Done.",
        "For $x<y>z$ and $[0,1](t)$, pay $5.",
        "Call `f(std::move x)` if `a == [[1, 2], [3]]`, or use `==`.",
    ],
)
def test_visible_text_stays_as_it_was_written(text):
    """In the excerpt and in the whole note."""
    assert (excerpt(text), whole(text)) == (text, text)


def test_html_changes_no_number():
    """Without its tags, a power would be another number."""
    assert excerpt("10<sup>3</sup>, <s>5</s> 6 ml") == "10^(3), ~~5~~ 6 ml"


def test_an_excerpt_ends_with_a_block_that_announces_nothing():
    """A formula is never cut."""
    first, formula = "A sentence. " * 5, f"$$\n{'a. + ' * 90}\n$$"
    expected = f"{first.strip()}\n\n[…]"
    assert excerpt(f"{first}\n\n## Next\nIt is:\n{formula}", 100) == expected
    assert excerpt(f"{first}So {formula}", 100) == expected


def test_a_whole_note_has_code_tables_and_links_to_posts():
    """A link to another note loses its name."""
    kept = '```c\nprintf("%%", a[[0]]); #x\n\n```\n\n| a | b |\n|---|---|\n| 1 | '
    link = f"[pages](post:{'0' * 32})"
    assert whole(f"{kept}[[Paging\\|pages]], [[Diary]] |") == f"{kept}{link}, … |"


def test_only_sentences_are_compared():
    """The thresholds of matches were set for plain prose."""
    text = (
        "## A heading of some words\n- Short\n$$\nab cd ef gh\n$$\n- It **is** so here."
    )
    assert compared_text("Title", text) == "Title: It is so here."
    assert compared_text("Title", "- Short") == ""


@pytest.mark.parametrize(
    "link", ["[[My diary]]", "[[a/My diary#May|my diary]]", "[My diary](My%20diary.md)"]
)
def test_a_private_note_is_not_named(link):
    """Neither by its name, nor by an alias that repeats it."""
    lines = visible_blocks(f"I wrote about it in {link} too.")
    text = excerpt_of(lines, is_private=bool)
    assert text == "I wrote about it in … too."


@pytest.mark.parametrize(
    "sentence",
    ["Five words make a sentence. ", "死锁是指进程互相等待。", "né où été ça "],
)
def test_lengths_are_in_bytes(sentence):
    """No character is cut in two."""
    excerpt = excerpt_of(visible_blocks(sentence * 200), 500)
    assert 250 < len(excerpt.removesuffix("\n\n[…]").encode()) <= 500
    assert len(compared_text("Title", excerpt).encode()) <= 280
    assert sentence.strip() in excerpt


def test_titles_without_a_subject():
    """A number or a date is no subject; one letter can be."""
    titles = "Chapter 2", "Week 3 notes", "2026-01-05", "Untitled 1", "ch04", "Summary"
    assert all(map(says_nothing, titles))
    assert not any(map(says_nothing, ("Chapter 2: Paging", "TCP", "C++", "C", "死锁")))


def test_titles_are_judged_alike_in_every_script():
    """Vowel signs are letters, and one word with running numbers is no subject."""
    assert all(map(says_nothing, ("Лекция 1", "第1章", "Lezione 3", "无标题 2")))
    assert not any(map(says_nothing, ("पानी", "कोशिका", "সূত্র", "น้ำ", "Борщ")))
    lessons = {"पाठ १", "पाठ २", "पाठ ३", "पाठ 9", "Óra 1", "óra-02", "Óra 3."}
    subjects = {"Python 2", "Python 3", "Windows 7", "Windows 10", "Óra 4: Atom"}
    assert numbered_series(lessons | subjects) == lessons


def test_leading_tags_are_skipped_with_their_list():
    """Without its label, the list would read as the note's first statement."""
    assert (
        excerpt("Tags:\n- [[Math]]\n---\n## Type: odd\n- [[A]]") == "## Type: odd\n- A"
    )


@pytest.mark.parametrize(
    ("callout", "is_kept"),
    [
        ("> [!info]\n> course:: Minerals", False),
        ("> [!info]- About this note\n> #rocks", False),
        ("> [!info]\n> - hard", True),
        ("> [!tip] Mind your fingers", True),
    ],
)
def test_a_callout_goes_with_its_content(callout, is_kept):
    """A title that says something is content."""
    blocks = visible_blocks(f"{callout}\n\n> Quartz scratches glass.\n")

    for text in excerpt_of(blocks), whole_text(blocks, bool, lambda _: None):
        assert ("[!" in text, "Quartz" in text) == (is_kept, True)


def test_a_heading_is_text_if_it_is_a_sentence_or_a_formula():
    """The headings of a template are not."""
    notes = "## Wind carries soil away", "## $F = ma$", "## Key points\n## ==Links=="

    assert [has_text(visible_blocks(each)) for each in notes] == [True, True, False]
