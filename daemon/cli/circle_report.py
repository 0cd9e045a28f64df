"""Writes the report of a circle as Markdown.

Rule: people's texts stay text, whatever program shows the Markdown.
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Final

from daemon.cli.circles import SHORT_KEY
from daemon.cli.text import many, safe_line
from daemon.client import Document

_MARKUP: Final = re.compile(r"[\\`*_\[\]<>&|~#$@!=%^{}]|:(?=//)|(?<=www)\.")
_BLOCK: Final = re.compile(r"^[-+]|(?<=\d)[.)](?= |$)")
_TALLY: Final = "These are the totals."
TALLIES: Final = {
    "too_few": (
        "Too few votes to find leanings: that needs 20 people with 7 votes"
        f" each. {_TALLY}"
    ),
    "no_sides": f"The votes show no distinct leanings beyond chance. {_TALLY}",
}
WITHOUT_GUESTS: Final = (
    "This counts only members' votes. Founders, and all members once it is public, get"
    " the report with guests' votes by: fractality guests report"
)
_NAMES: Final = "ABCDE"
_VERDICTS: Final = {
    "common": "Common ground",
    "rejected": "Rejected",
    "divided": "Divisive",
    "mixed": "No clear result",
    "too_few": "Too few votes",
}
_WITH_GROUPS: Final = {
    "common": "Each leaning agrees, and so do more than two thirds of all who decided.",
    "rejected": (
        "Each leaning disagrees, and so do more than two thirds of all who decided."
    ),
    "divided": "One leaning agrees, and another disagrees.",
}
_WITHOUT_GROUPS: Final = {
    "common": "More than two thirds of those who decided agree.",
    "rejected": "More than two thirds of those who decided disagree.",
    "divided": "Not counting passes, at least a third voted against the rest.",
}
_CONFIDENCE: Final = (
    "A majority is claimed only with 90 % confidence. The report speaks for those who"
    " voted, who need not be representative."
)


def markdown_of(name: str, report: Document, *, has_guests: bool = False) -> str:
    """Return the report of the circle with this name."""
    return "\n".join(_lines(name, report, has_guests=has_guests)) + "\n"


def votes_in_words(votes: Document) -> str:
    """Format a tally of votes as a phrase."""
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


def result_lines(report: Document) -> Iterator[str]:
    """Yield a report's opinion groups, posts by verdict and vote table as Markdown."""
    groups, texts = report["groups"], _told_apart(report["texts"])
    yield f"{_CONFIDENCE}\n"
    yield from _group_lines(report) if groups else [TALLIES[report["basis"]]]
    for verdict, meaning in (_WITH_GROUPS if groups else _WITHOUT_GROUPS).items():
        yield f"\n## {_VERDICTS[verdict]}\n\n{meaning}\n"
        yield from _listed([each for each in texts if each["verdict"] == verdict])
    yield "\n## All posts\n"
    counts = Counter(each["verdict"] for each in texts)
    unlisted = report["turnout"]["texts"] - len(texts)
    counts["too_few"] += unlisted
    yield " ".join(f"{name}: {counts[each]:,}." for each, name in _VERDICTS.items())
    if texts:
        yield "Votes are given as for / against / passed.\n"
        yield from _table(texts)
    if unlisted:
        yield f"\nNot listed: {many(unlisted, 'more post')} with too few votes."


def _group_lines(report: Document) -> Iterator[str]:
    texts = {each["id"]: each for each in _told_apart(report["texts"])}
    yield (
        f"## Leanings\n\nThe votes show {len(report['groups'])} leanings. Many people"
        " usually stand between them. Who leans which way is not shown. People"
        " with fewer than 7 votes are in none, but count in the totals."
    )
    for at, group in enumerate(report["groups"]):
        people = _people(group["people"])
        yield f"\n**Leaning {_NAMES[at]}**, {people}, stands out on:\n"
        for each in filter(None, map(texts.get, group["distinctive"])):
            votes = each["groups"][at]
            stance = "Agrees" if _lead(votes) > 0 else "Disagrees"
            yield f"- {stance}: “{_text(each['text'])}” ({votes_in_words(votes)})"


def _told_apart(texts: Sequence[Document]) -> list[Document]:
    """Add its id to each post whose title another post has, too."""
    uses = Counter(each["text"] for each in texts)
    return [
        {**each, "text": f"{each['text']} ({each['id'][:SHORT_KEY]})"}
        if uses[each["text"]] > 1
        else each
        for each in texts
    ]


def _listed(texts: Sequence[Document]) -> Iterator[str]:
    if not texts:
        yield "Nothing yet."
    for number, each in enumerate(texts, start=1):
        parts = [f"{who}: {votes_in_words(x)}" for who, x in _counts(each).items()]
        if each["guests"] and _lead(each["guests"]) * _lead(each["members"]) < 0:
            parts.append("**The members who voted see this differently**")
        if each["by_guest"]:
            parts.append("Proposed by a guest")
        yield f"{number}. “{_text(each['text'])}”  "
        yield f"{' ' * len(f'{number}. ')}{'. '.join(parts)}."


def _table(texts: Sequence[Document]) -> Iterator[str]:
    head = ["Post", "Result", *_counts(texts[0])]
    yield f"| {' | '.join(head)} |"
    yield "|" + "---|" * len(head)
    for each in texts:
        votes = map(short_votes, _counts(each).values())
        cells = f"“{_text(each['text'])}”", _VERDICTS[each["verdict"]], *votes
        yield f"| {' | '.join(cells)} |"


def short_votes(votes: Document) -> str:
    """Return a count of votes for a table: for, against and passed."""
    return f"{votes['affirm']} / {votes['dissent']} / {votes['passed']}"


def _counts(text: Document) -> dict[str, Document]:
    """Return a text's vote tallies by heading: members, guests and each
    opinion group.
    """
    found = {"Members": text["members"], "Guests": text["guests"]}
    found |= {f"Group {_NAMES[at]}": each for at, each in enumerate(text["groups"])}
    return {who: votes for who, votes in found.items() if votes is not None}


def _lead(votes: Document) -> int:
    return int(votes["affirm"] - votes["dissent"])


def hash_line(report: Document) -> str:
    """Return a report's footer, with its analysis version and hash."""
    digest = safe_line(report["hash"])
    return f"\nMethod {report['method']:d}. Hash of this report: `{digest}`"


def _lines(name: str, report: Document, *, has_guests: bool) -> Iterator[str]:
    turnout = report["turnout"]
    yield from title_lines(name, report)
    yield (
        f"{_people(turnout['authors'])} published"
        f" {many(turnout['texts'], 'post')}."
        f" {many(turnout['voters'], 'member')} cast"
        f" {many(turnout['votes'], 'vote')}.\n"
    )
    yield from hidden_lines(report)
    if has_guests:
        yield f"{WITHOUT_GUESTS}\n"
    yield from result_lines(report)
    yield "\n## Topics\n"
    yield ("Topics group similar posts. Only the votes show what people think.\n")
    for topic in report["topics"]:
        yield from _topic(topic)
    if not turnout["topics"]:
        yield "None yet: a topic needs posts from three people."
    elif more := turnout["topics"] - len(report["topics"]):
        yield f"\nNot listed: {many(more, 'smaller topic')}."
    yield hash_line(report)


def _topic(topic: Document) -> Iterator[str]:
    yield f"- {_group(topic)}"
    for facet in topic["facets"]:
        yield f"  - {_group(facet)}"


def _group(group: Document) -> str:
    label = group["label"]
    mark = " **Divided.**" if label["divided"] else ""
    return (
        f"“{_text(label['text'])}” {_people(group['people'])} posted about it."
        f" Members on this post: {votes_in_words(label['votes'])}.{mark}"
    )


def _people(count: int) -> str:
    return "1 person" if count == 1 else f"{count:,} people"


def _text(text: str) -> str:
    return _MARKUP.sub(r"\\\g<0>", safe_line(text))
