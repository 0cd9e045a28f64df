"""Prints posts of other people with their excerpts."""

import textwrap
import time
from collections.abc import Callable, Iterable
from typing import Final

import click

from daemon.cli.output import hint
from daemon.cli.text import cut, many, safe_line
from daemon.client import Document

_COLUMNS: Final = 88
_SHORT: Final = 160
_POLL_SECONDS: Final = 1.0


def print_posts(
    posts: Iterable[Document], *, is_whole: bool = False, names_circle: bool = False
) -> None:
    """Print each title with its author, and the beginning of its excerpt or all."""
    for post in posts:
        who = "you" if post["mine"] else post["alias"]
        who = f"{who} in {post['circle_name']}" if names_circle else who
        if count := post.get("replies"):
            who += f", {count} {'reply' if count == 1 else 'replies'}"
        click.echo(
            f"  {safe_line(post['title'])}  {click.style(safe_line(who), dim=True)}"
        )
        lines = [safe_line(each) for each in post["excerpt"].splitlines()]
        for line in lines if is_whole else [cut(" ".join(lines), _SHORT)]:
            for part in textwrap.wrap(line, _COLUMNS - 4):
                click.echo(f"    {part}")


def embedded(ask: Callable[[], Document]) -> Document:
    """Repeat the request `ask` until no text awaits embedding; return its response."""
    answer, is_told = ask(), False
    while answer.get("pending") and not answer.get("cause"):
        time.sleep(_POLL_SECONDS)
        answer = ask()
        if answer.get("pending") and not is_told:
            hint(f"Embedding {many(answer['pending'], 'text')} first …")
            is_told = True
    return answer
