"""Writes the report of a circle as Markdown.

Rule: people's texts stay text, whatever program shows the Markdown.
"""

import re
from collections.abc import Callable, Iterator, Sequence
from typing import Final

from daemon.cli.text import many, safe_line
from daemon.client import Document

_MARKUP: Final = re.compile(r"[\\`*_\[\]<>&|~#$@!=%^{}]|:(?=//)|(?<=www)\.")
_BLOCK: Final = re.compile(r"^[-+]|(?<=\d)[.)](?= |$)")
_TALLY: Final = "These are the totals."
TALLIES: Final = {
    "too_few": (
        "Too few votes to find opinion groups: that needs 20 people with 7 votes"
        f" each. {_TALLY}"
    ),
    "no_sides": f"The votes show no distinct opinion groups beyond chance. {_TALLY}",
}
_LISTS_OF_SIDES: Final = (
    ("Common ground", "In each group, most of those who voted on it agree."),
    ("Divisive posts", "One group agrees, and the other disagrees."),
)
_LISTS_OF_TALLY: Final = (
    ("Most agreed", "At least three agree, and more than two thirds of all who voted."),
    ("Contested", "Not counting passes, at least a third voted against the rest."),
)


def markdown_of(name: str, report: Document) -> str:
    """Return the report of the circle with this name."""
    return "\n".join(_lines(name, report)) + "\n"


def votes_in_words(votes: Document) -> str:
    """Return a count of votes."""
    if not any(votes.values()):
        return "no votes yet"
    return (
        f"{votes['affirm']} for, {votes['dissent']} against, {votes['passed']} passed"
    )


def title_lines(name: str, report: Document) -> Iterator[str]:
    """Yield the title of a report, and its question and description if it has them."""
    yield f"# What {_text(name)} thinks\n"
    if question := report.get("question"):
        yield f"Question: **“{_text(question)}”**\n"
    if description := report.get("description"):
        for line in description.split("\n"):
            # A line could otherwise begin a list, a rule or a block of code.
            plain = _BLOCK.sub(r"\\\g<0>", _text(line.strip()))
            yield f"> {plain}  " if plain else ">"
        yield ""


def hidden_lines(report: Document) -> Iterator[str]:
    """Yield how many texts are hidden, if any are."""
    if hidden := report["turnout"].get("hidden"):
        yield f"A founder has hidden {many(hidden, 'more text')}.\n"


def list_lines(
    report: Document, counts: Callable[[Document], list[str]]
) -> Iterator[str]:
    """Yield both lists; `counts` words the votes on a text, apart from its sides."""
    titles = _LISTS_OF_SIDES if report["turnout"]["sides"] else _LISTS_OF_TALLY
    for (title, meaning), part in zip(titles, ("common", "divided"), strict=True):
        yield f"\n## {title}\n\n{meaning}\n"
        yield from _listed(report[part], counts)


def hash_line(report: Document) -> str:
    """Return the last line of a report."""
    return f"\nHash of this report: `{safe_line(report['hash'])}`"


def _lines(name: str, report: Document) -> Iterator[str]:
    turnout = report["turnout"]
    yield from title_lines(name, report)
    yield (
        f"{_people(turnout['authors'])} published"
        f" {many(turnout['texts'], 'post')}."
        f" {_people(turnout['voters'])} cast {many(turnout['votes'], 'vote')}.\n"
    )
    yield from hidden_lines(report)
    yield _basis(report)
    yield from list_lines(report, lambda x: [votes_in_words(x["votes"]).capitalize()])
    yield "\n## Topics\n"
    yield ("Topics group similar posts. Only the votes show what people think.\n")
    for topic in report["topics"]:
        yield from _topic(topic)
    if not turnout["topics"]:
        yield "None yet: a topic needs posts from three people."
    elif more := turnout["topics"] - len(report["topics"]):
        yield f"\nNot listed: {many(more, 'smaller topic')}."
    yield hash_line(report)


def _basis(report: Document) -> str:
    if report["basis"] != "sides":
        return TALLIES[report["basis"]]
    larger, smaller = report["turnout"]["sides"]
    return (
        f"The votes show two opinion groups: A with {larger} people, and B with"
        f" {smaller}. Who is in which group is not shown. People with fewer than 7"
        " votes are in no group, and at most two per invitation branch count."
    )


def _listed(
    texts: Sequence[Document], counts: Callable[[Document], list[str]]
) -> Iterator[str]:
    if not texts:
        yield "Nothing yet."
    for number, each in enumerate(texts, start=1):
        sides = zip("AB", each["sides"], strict=False)
        parts = counts(each)
        parts += (f"Group {name}: {votes_in_words(votes)}" for name, votes in sides)
        if each.get("by_guest"):
            parts.append("Proposed by a guest")
        yield f"{number}. “{_text(each['text'])}”  "
        yield f"{' ' * len(f'{number}. ')}{'. '.join(parts)}."


def _topic(topic: Document) -> Iterator[str]:
    yield f"- {_group(topic)}"
    for facet in topic["facets"]:
        yield f"  - {_group(facet)}"


def _group(group: Document) -> str:
    label = group["label"]
    mark = " **Divided.**" if label["divided"] else ""
    return (
        f"“{_text(label['text'])}” {_people(group['people'])} posted about it. On this"
        f" post: {votes_in_words(label['votes'])}.{mark}"
    )


def _people(count: int) -> str:
    return "1 person" if count == 1 else f"{count:,} people"


def _text(text: str) -> str:
    return _MARKUP.sub(r"\\\g<0>", safe_line(text))
