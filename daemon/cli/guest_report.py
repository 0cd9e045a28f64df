"""Writes the report of members and guests as Markdown.

Rule: it always says how guests got in, and what that cannot prevent.
"""

from collections.abc import Iterator
from typing import Final

from daemon.cli.circle_report import (
    hash_line,
    hidden_lines,
    result_lines,
    title_lines,
)
from daemon.cli.text import many
from daemon.client import Document

OPEN_LINK: Final = "An open link cannot stop one person from voting many times."


def guest_markdown_of(report: Document) -> str:
    """Return the report of members' and guests' votes as Markdown."""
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
    yield from result_lines(report)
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
