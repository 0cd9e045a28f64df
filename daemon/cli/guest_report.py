"""Writes the report of members and guests as Markdown.

Rule: it always says how guests got in, and what that cannot prevent.
"""

from collections.abc import Iterator
from typing import Final

from daemon.cli.circle_report import (
    TALLIES,
    hash_line,
    hidden_lines,
    list_lines,
    title_lines,
    votes_in_words,
)
from daemon.cli.text import many
from daemon.client import Document

OPEN_LINK: Final = "An open link cannot stop one person from voting many times."


def guest_markdown_of(report: Document) -> str:
    """Return the report."""
    return "\n".join(_lines(report)) + "\n"


def _lines(report: Document) -> Iterator[str]:
    turnout = report["turnout"]
    yield from title_lines(report["name"], report)
    yield (
        f"On {many(turnout['texts'], 'post')}, {many(turnout['members'], 'member')}"
        f" cast {many(turnout['member_votes'], 'vote')}, and"
        f" {many(turnout['guests'], 'guest')} cast"
        f" {many(turnout['guest_votes'], 'vote')}. The round is"
        f" {'open' if report['is_open'] else 'closed'}.\n"
    )
    yield _access(report) + "\n"
    yield from hidden_lines(report)
    yield _basis(report)
    yield from list_lines(report, _counts)
    yield hash_line(report)


def _access(report: Document) -> str:
    if report["access"] != "codes":
        return f"Guests joined through an open link. {OPEN_LINK}"
    turnout = report["turnout"]
    said = (
        f"Each guest needed a one-time code, of which {turnout['codes']:,} were made."
    )
    if uncounted := turnout["uncounted_guests"]:
        said += f" Not counted: {many(uncounted, 'guest')} who voted without one."
    return said


def _basis(report: Document) -> str:
    if report["basis"] != "sides":
        return TALLIES[report["basis"]]
    larger, smaller = (
        f"{many(each['members'], 'member')} and {many(each['guests'], 'guest')}"
        for each in report["turnout"]["sides"]
    )
    return (
        f"The votes show two opinion groups: A with {larger}, and B with {smaller}."
        " People with fewer than 7 votes are in no group."
    )


def _counts(text: Document) -> list[str]:
    parts = [
        f"Members: {votes_in_words(text['members'])}",
        f"Guests: {votes_in_words(text['guests'])}",
    ]
    if text["members_differ"]:
        parts.append("**The members who voted see this differently**")
    return parts
