"""Pasted HTML becomes the Markdown of an import, and its losses are named."""

import pytest

from daemon.formats.note_apps.pasted_html import pasted_markdown
from tests.support.clipboards import AS_MARKDOWN, WIKIPEDIA
from tests.support.work import lines_run


@pytest.mark.parametrize("html", AS_MARKDOWN, ids=["Wikipedia", "Docs", "Word"])
def test_real_clipboards(html):
    """Each keeps its meaning; only that of Wikipedia has no picture to lose."""
    markdown, remarks = pasted_markdown(html)

    assert markdown == AS_MARKDOWN[html]
    assert bool(remarks) == (html != WIKIPEDIA)


def test_addresses_that_lead_nowhere_are_counted():
    """Their words stay. None can run, or mean a note or an attachment."""
    markdown, remarks = pasted_markdown(
        '<a href=" JavaScript:x()">a</a> <a href="java\nscript:x()">b</a> <a href="c">c'
        '</a> <a href="#top">d</a> <img src="blob:1" alt="e"> <img data-src="data:,x">'
        '<a href="zotero://f">f</a> <img src="//a.example/g.png">'
    )

    assert markdown == "a b c d e [f](zotero://f) ![g.png](https://a.example/g.png)"
    assert [each.code for each in remarks] == [
        "paste.dropped_pictures",
        "import.dropped_addresses",
    ]
    assert ": 2." in remarks[0]
    assert remarks[1].endswith(": 3.")


def test_a_cell_gets_lines_in_place_of_blocks():
    """Cells of a pasted table stay apart, so that two numbers do not become one."""
    html = "<h1>a</h1><pre>b<br>c</pre><table><tr><td>1<td>2<tr><td>3</table>"

    assert pasted_markdown(html, is_cell=True) == ("a\n\n`b`\n\n`c`\n\n1 2\n\n3", [])


@pytest.mark.parametrize(
    ("tex", "written"),
    [
        ("$5 + $6", r"$\$5 + \$6$"),
        ("$x^2$", "$x^2$"),
        (r"\$5", r"$\$5$"),
        (r"a\\$", r"$a\\\$$"),
        (r"\text{costs $5}", r"$\text{costs \$5}$"),
        (r"\text{if $x^{2}$}", r"$\text{if $x^{2}$}$"),
        ("a\\ ", r"$a\ {}$"),
    ],
)
def test_no_sign_ends_a_formula_early_or_late(tex, written):
    """A dollar is escaped, unless it begins a formula within text."""
    assert pasted_markdown(f"<math alttext='{tex}'></math>")[0] == written


@pytest.mark.parametrize(
    ("items", "written"),
    [
        ([(2, "o"), (2, "o"), (1, "·")], "- x\n- x\n- x"),
        ([(1, "3."), (3, "§"), (3, "§"), (1, "4.")], "3. x\n   - x\n   - x\n4. x"),
        ([(1, "·"), (1, "1)")], "- x\n1. x"),
        ([(1, "a)")], "- a) x"),
    ],
)
def test_the_paragraphs_of_a_word_list(items, written):
    """Levels may be skipped, and a number that Markdown lacks stays as text."""
    html = "".join(
        f"<p style='mso-list:l0 level{level} lfo1'>"
        f"<span style='mso-list:Ignore'>{mark} </span>x</p>"
        for level, mark in items
    )

    assert pasted_markdown(html)[0] == written


def test_a_long_word_list_takes_linear_work():
    """The line ends between its paragraphs are passed only once."""
    item = "<p style='mso-list:l0 level1'><span style='mso-list:Ignore'>o</span>x</p>\n"

    short, long = (lines_run(pasted_markdown, item * n)[0] for n in (100, 1000))

    assert long < 11 * short
