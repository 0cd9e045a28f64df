"""The command that publishes a list of statements."""

import csv
import io
import re
from functools import partial
from typing import BinaryIO, Final

import click

from crdt.errors import InvalidError
from daemon.cli.asking import confirm
from daemon.cli.circles import (
    chosen_circle,
    circle_path,
    paragraph,
)
from daemon.cli.exits import Exit
from daemon.cli.output import print_json
from daemon.cli.session import Session, pass_session
from daemon.cli.text import many, safe_line

_MARKER: Final = re.compile(r"^(?:[-*\u2022]|\d{1,3}[.)]) ")
_COLUMNS: Final = ("comment-body", "comment_text", "statement", "text")


@click.command("post", short_help="Publish a list of statements.")
@click.argument("file", type=click.File("rb"))
@click.option(
    "--circle", "which", metavar="CIRCLE", help="The circle, if you are in several."
)
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@pass_session
def post(session: Session, file: BinaryIO, *, which: str | None, yes: bool) -> None:
    """Publish each line of FILE as a post, up to 200; - reads standard input.

    A CSV file needs a column named statement, text or, as in Polis, comment-body.
    Statements that the circle has already are skipped.
    """
    from daemon.interchange.foreign.whole_file import ReadOptions, whole

    content = whole(iter(partial(file.read, 65_536), b""), ReadOptions()).decode()
    texts = statements_in(content, is_table=str(file.name).lower().endswith(".csv"))
    client = session.client()
    path = circle_path(chosen_circle(client, which), "posts")
    answer = client.call("POST", path, {"texts": texts, "dry_run": True})
    if answer["texts"]:
        for each in answer["texts"]:
            click.echo(f"  {safe_line(each)}", err=True)
        click.echo(paragraph(answer["notice"]), err=True)
        if not yes and not confirm("Publish them?"):
            click.echo("Nothing was published.", err=True)
            click.get_current_context().exit(Exit.FAILED)
        answer = client.call("POST", path, {"texts": texts})
    if session.as_json:
        print_json(answer)
    else:
        count = len(answer["texts"])
        click.echo(
            f"Published {many(count, 'post')}; {len(texts) - count} already there."
        )


def statements_in(content: str, *, is_table: bool) -> list[str]:
    """Return the statements of a list or table, or raise `InvalidError`."""
    lines = _cells(content) if is_table else content.splitlines()
    texts = [" ".join(each.split()) for each in lines if each.strip()]
    if not texts:
        raise InvalidError("file", "it has no statement")
    # Only if all have one: "1. Mai" may begin a sentence.
    is_marked = len(texts) > 1 and all(map(_MARKER.match, texts))
    return [_MARKER.sub("", each) for each in texts] if is_marked else texts


def _cells(content: str) -> list[str]:
    """Return a table's statements, without those that Polis's moderators rejected."""
    content = re.sub(r"\A\s*(?:sep=.\s+)?", "", content)
    first = next(iter(content.splitlines()), "")
    # Without a delimiter in the header, a comma belongs to the statement.
    delimiter = max("\t,;", key=first.count)
    try:
        head, *rows = [
            *csv.reader(
                io.StringIO(content, newline=""),
                delimiter=delimiter,
                skipinitialspace=True,
                strict=True,
            )
        ] or [[]]
    except csv.Error as error:
        raise InvalidError("file", f"it is no valid CSV: {error}") from None
    names = [each.strip().lower() for each in head]
    column = next((each for each in _COLUMNS if each in names), None)
    if column is None:
        raise InvalidError("file", "its first row names no column statement or text")
    found = (dict(zip(names, row, strict=False)) for row in rows)
    return [each.get(column, "") for each in found if each.get("moderated") != "-1"]
