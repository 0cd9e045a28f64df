"""Lists what is about to go to a shared space, and asks about embedded files."""

from collections.abc import Sequence

import click

from daemon.cli.asking import confirm
from daemon.cli.output import hint
from daemon.cli.text import many, safe_line
from daemon.client import Document

embedded_option = click.option(
    "--with-embedded/--without-embedded",
    default=None,
    help="Copy attachments that the notes embed from outside into the shared space's"
    " folder.  [default: ask, or else not]",
)


def print_paths(heading: str, paths: Sequence[str]) -> None:
    """Print a heading and the paths, if there are any, on stderr."""
    if paths:
        click.echo(heading, err=True)
        click.echo("\n".join(f"  {safe_line(each)}" for each in paths), err=True)


def review_crossing(
    plan: Document, *, with_embedded: bool | None, may_ask: bool
) -> bool:
    """Print the plan of a move to a shared space; return whether to include embedded
    attachments.
    """
    count = many(len(plan["files"]), "file")
    print_paths(f"All members can read {count}:", plan["files"])
    print_paths(
        "These embedded notes are outside, and stay there:", plan["embedded_notes"]
    )
    print_paths("These embedded attachments are outside:", plan["embedded"])
    if with_embedded is None and plan["embedded"]:
        if may_ask:
            return confirm("Copy these attachments into the shared space's folder?")
        hint("Members do not get them. To include them, add --with-embedded.")
    return bool(with_embedded)
