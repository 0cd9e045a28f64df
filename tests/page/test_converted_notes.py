"""A converted note shows what its original shows in a browser."""

import os
import random
from html import escape

from daemon.formats.escaping import escaped_lines
from daemon.formats.note_apps.conversion import Conversion
from daemon.formats.note_apps.converted_notes import ConvertedNote
from daemon.formats.note_apps.html_text import markdown_of, parse_html
from daemon.formats.records import KnownNotes
from tests.support.shown_notes import comparing, rendered

SEED = int(os.environ.get("SEED", "1"))
PIECES = [
    *"*_`~=$%#^[]()<>\\|!&-+.:",
    *("a", "b", "1", "重", " ", " ", " ", "    ", "==", "%%", "~~", "---", "1. ", "- "),
    *("&amp;", "<b>", "[[a]]", "[ ] ", "https://example.org/a", "www.example.org/"),
]
INLINE = [
    *("b", "i", "s", "u", "sup", "sub", "mark", "span", "code"),
    'span style="text-decoration: line-through"',
    'span style="vertical-align: super"',
]
BLOCKS = [
    *("<div>{}</div>", "<p>{}<br>{}</p>", "<h2>{}</h2>", "<ul><li>{}</li></ul>"),
    "<div><input type=checkbox checked>a{}</div>",
    '<blockquote><a href="https://example.org/b">a{}</a></blockquote>',
    '<div style="white-space: pre-wrap">{}\n{}</div>',
    "<table><tr><td>{}</td><td>{}</td></tr></table>",
]


def words(dice):
    return "".join(dice.choices(PIECES, k=dice.randint(1, 5)))


def inline(dice, depth=2):
    if not depth or dice.random() < 0.4:
        return escape(words(dice))
    tag = dice.choice(INLINE)
    inner = "a*b" if tag == "code" else inline(dice, depth - 1)
    return (
        f"{inline(dice, depth - 1)}<{tag}>{inner}</{tag.split()[0]}>{inline(dice, 0)}"
    )


def wrong(browser, originals, texts):
    with comparing(browser) as differences:
        return [
            (text, found)
            for original, text, ours in zip(
                originals, texts, rendered(texts), strict=True
            )
            if (found := differences(original, ours))
        ]


def test_plain_text_is_shown_as_it_was_typed(browser):
    """Whatever signs of Markdown it has."""
    dice = random.Random(SEED)
    typed = ["\n".join(words(dice) for _ in range(6)) for _ in range(200)]

    assert wrong(browser, map(escape, typed), [*map(escaped_lines, typed)]) == []


def test_a_page_keeps_its_text_addresses_boxes_and_styles(browser):
    """Also where a style begins or ends among such signs."""
    dice, conversion = random.Random(SEED), Conversion(KnownNotes(), lambda *_: {})
    pages = [
        "".join(e.format(inline(dice), inline(dice)) for e in dice.choices(BLOCKS, k=2))
        for _ in range(200)
    ]

    texts = [
        markdown_of(parse_html(each), ConvertedNote(""), conversion, lambda _: None)
        for each in pages
    ]

    assert wrong(browser, pages, texts) == []


def test_addresses_and_the_words_of_web_pictures_keep_their_signs(browser):
    """The escapes that Markdown needs in an address are not a part of it."""
    dice, conversion = random.Random(SEED), Conversion(KnownNotes(), lambda *_: {})
    places = ("<p>{}</p>", "<table><tr><td>{}</td><td>b</td></tr></table>")
    converted, shown = [], []
    for place in places * 100:
        address = escape(f"https://example.org/?{words(dice)}a")
        said = escape(f"{words(dice)}a")
        shown += [place.format(f'<a href="{address}">{said}</a>')] * 2
        converted += [shown[-1], place.format(f'<img src="{address}" alt="{said}">')]

    texts = [
        markdown_of(parse_html(each), ConvertedNote(""), conversion, lambda _: None)
        for each in converted
    ]

    assert wrong(browser, shown, texts) == []
