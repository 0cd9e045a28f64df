"""Parsing a text in chunks."""

import random

import pytest

from daemon.formats.markdown.parsed_text import markdown_lines, parse
from tests.support.work import lines_run

LINES = [
    *(
        "",
        "",
        "",
        "# [[h{}]]",
        "prose {}",
        "#t{}",
        "- [[a{}]]",
        "  - [[b{}]]",
        "2. #n{}",
    ),
    *("    [[code{}]]", "> [[q{}]]", "> ```", "```", "~~~", "  ```", "$$", "%%", "---"),
    *("===", "<!--", "-->", "<div>", "|[[c{}]]|", "|-|", "[r]: r{}.md", "^id", "-"),
]


def meaning(parsed):
    found = parsed.passages
    texts = [each for each in found.texts if "[" in each or "#" in each]
    kinds = [(each.kind, each.name, each.comment_marks) for each in parsed.roles]
    return texts, found.heading, found.top_headings, found.definitions, kinds


@pytest.mark.parametrize("seed", range(12))
def test_chunks_give_the_result_of_the_whole_text(seed):
    """No block depends on where a chunk ends, and each line gets one role."""
    chance = random.Random(seed)
    for _ in range(15):
        kinds, end = chance.sample(LINES, 12), chance.choice(["\n", "\r\n", "\r"])
        text = end.join(chance.choice(kinds).format(at) for at in range(120))

        whole = parse(text)

        assert meaning(parse(text, known={})) == meaning(whole)
        assert len(whole.roles) == len(markdown_lines(text))


@pytest.mark.parametrize("line", ["  - item {}\n", "|row {}|\n", "> quote {}\n"])
def test_one_long_block_takes_linear_time(line):
    """A chunk that holds no whole block grows by a factor."""

    def work(count):
        text = f"- {count}\n" + "".join(map(line.format, range(count)))
        return lines_run(lambda: parse(text, known={}))[0]

    assert work(1600) < 16 * work(200)
