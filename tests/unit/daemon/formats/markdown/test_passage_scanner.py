"""The fast paths for links and tags give the results of the full parser."""

import random
import re

import pytest

from daemon.formats.markdown import links
from daemon.formats.markdown.parse_cache import clear_parse_caches
from daemon.formats.markdown.parsed_text import parse
from daemon.formats.markdown.passage_scanner import scan

PREFIXES = [
    *(" ", "  ", "  ", "   ", "    ", "\t", "\t", "- ", "- ", "* ", "+   ", "-\t"),
    *("-     ", "1. ", "01) ", "2. ", "1234. ", "1234567890. ", "> ", "> ", ">"),
]
CONTENTS = [
    *("prose", "#t{}", "[r]", "[r]: r{}.md", "|[[c{}]]|", "|-|", "%%", "\xa0", "#\0"),
    *("# h{}", "# h{} ##", "# h{}#", "##\t[[h{}]]", "#", "# #", "####### #t{}", "\f"),
    *("-", "--", "---", "- - -", "***", "_ _ _", "**", "=", "===", "= =", "1.", "2."),
    *("```", "````", "``` a", "```a`", "~~~", "~~~ `", "$$", "$$ #f{}", "a $$", "$$$"),
    *("$$a$$", "<!--", "-->", "<!-- [[n{}]] -->", "<div>", "</div>", "<b>", "<b>#t{}"),
    *("<pre>", "</pre>", "<?", "?>", "<!A", "<![CDATA[", "]]>", "<3"),
]
INLINE = [
    *("[a](https://b.c/d#e)", "[a](http.md)", "](", "https:", "[[w]]", "#", "#t", "a"),
    *"[]()<>`$\\*_! \n1é",
    "\n\n[a]: b\n\n",
]


def mixture(chance):
    prefixes = chance.sample(PREFIXES, 4)
    contents = ["", "[[a{}]]", "[[b{}]]", *chance.sample(CONTENTS, 4)]
    return chance.choice(["\n", "\n", "\r\n", "\r"]).join(
        "".join(chance.choices(prefixes, k=chance.choice([0, 0, 1, 1, 2, 3])))
        + chance.choice(contents).format(number)
        + chance.choice(["", "", "", "", " ", " \t"])
        for number in range(chance.randint(1, 16))
    )


def meaning(found, begins_with_title):
    texts = [each for each in found.texts if "[" in each or "#" in each]
    headings = found.heading, found.top_headings, begins_with_title
    return texts, found.definitions, headings


@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize("has_code", [True, False])
def test_the_scanner_finds_the_passages_of_the_parser(seed, has_code):
    """They are equal letter for letter, and few mixtures of lines are in doubt."""
    chance, compared = random.Random(f"{seed} {has_code}"), 0
    for text in (mixture(chance) for _ in range(600)):
        if scanned := scan(text, has_indented_code=has_code):
            full = parse(text, has_indented_code=has_code)
            expected = meaning(full.passages, full.begins_with_title)
            assert meaning(*scanned) == expected, text
            compared += 1

    assert compared > 450


@pytest.mark.parametrize("prefix", [">\t", "> " * 30, "- " * 30])
def test_a_text_in_doubt_keeps_its_links(prefix):
    """The parser reads tabs in quotes, and deep nesting."""
    text = f"{prefix}[[tea]]"

    assert scan(text, has_indented_code=True) is None
    assert [each.target for each in links.find(text).links] == ["tea"]


@pytest.mark.parametrize("seed", range(3))
def test_skipped_passages_have_no_links_or_tags(seed, monkeypatch):
    """A search of every passage finds no more."""
    chance = random.Random(seed)
    cases = [
        ("".join(chance.choices(INLINE, k=6)), chance.choice([*links.Dialect]))
        for _ in range(2_000)
    ]
    found = [links.find(*each) for each in cases]
    monkeypatch.setattr(links, "_LINK_OR_TAG", re.compile(""))
    clear_parse_caches()

    assert found == [links.find(*each) for each in cases]
