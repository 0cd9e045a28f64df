"""The command that posts a list of texts to a circle."""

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
_POLIS_COLUMN: Final = "comment-body"
_COLUMNS: Final = (_POLIS_COLUMN, "comment_text", "statement", "text")
_BEFORE_HEADER: Final = re.compile(r"\s*(?:sep=.\s+)?")


@click.command("post", short_help="Publish a list of statements.")
@click.argument("file", type=click.File("rb"))
@click.option(
    "--circle", "which", metavar="CIRCLE", help="The circle, if you are in several."
)
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@pass_session
def post(session: Session, file: BinaryIO, *, which: str | None, yes: bool) -> None:
    """Publish each line of FILE as a post; - reads standard input.

    A CSV file needs a column named statement, text or, as in Polis, comment-body.
    Statements that the circle has already are skipped. The others, up to 200, are
    published all or none.
    """
    from daemon.formats.foreign.whole_file import ReadOptions, whole

    content = whole(iter(partial(file.read, 65_536), b""), ReadOptions()).decode()
    is_table = str(file.name).lower().endswith((".csv", ".tsv"))
    texts = statements_in(content, is_table=is_table)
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
    """Return the texts to post from a list or a CSV table, or raise `InvalidError`."""
    column, lines = _cells(content) if is_table else (None, content.splitlines())
    texts = [" ".join(each.split()) for each in lines if each.strip()]
    if not texts:
        raise InvalidError("file", "it has no statement")
    # Strip list markers only if all have one: "1. Mai" may begin a sentence.
    is_marked = len(texts) > 1 and all(map(_MARKER.match, texts))
    if is_marked and column != _POLIS_COLUMN:
        return [_MARKER.sub("", each) for each in texts]
    return texts


def _cells(content: str) -> tuple[str, list[str]]:
    """Return the name and the cells of a CSV table's text column, without the rows that
    Polis moderators rejected. Raises `InvalidError`.
    """
    from consensus.guests.polis_export import text_of_cell  # slow to load

    (_, head), *rows = _rows(content) or [(1, [])]
    names = [each.strip().lower() for each in head]
    column = next((each for each in _COLUMNS if each in names), None)
    if column is None:
        raise InvalidError("file", "its first row names no column statement or text")
    if names.count(column) > 1:
        raise InvalidError("file", f"it has several columns named {column}")
    while not names[-1]:
        names.pop()
    cells = []
    for line, row in rows:
        if "".join(row[len(names) :]).strip():
            raise InvalidError(
                "file",
                f"line {line} has more cells than the first row has names. Put a"
                " statement that contains the separator in double quotes",
            )
        named = dict(zip(names, row, strict=False))
        if column not in named and "".join(row).strip():
            raise InvalidError("file", f"line {line} ends before the column {column}")
        if named.get("moderated") != "-1":
            cells.append(text_of_cell(named.get(column, "")))
    return column, cells


def _rows(content: str) -> list[tuple[int, list[str]]]:
    """Return the rows of a table, each with the number of its last line."""
    table = _BEFORE_HEADER.sub("", content, count=1)
    first = next(iter(table.splitlines()), "")
    skipped = len(content[: len(content) - len(table)].splitlines())
    reader = csv.reader(
        io.StringIO(table, newline=""),
        # Without a delimiter in the header, a comma belongs to the statement.
        delimiter=max("\t,;", key=first.count),
        skipinitialspace=True,
        strict=True,
    )
    try:
        return [(skipped + reader.line_num, row) for row in reader]
    except csv.Error as error:
        detail = f"line {skipped + reader.line_num} is no valid CSV: {error}"
        raise InvalidError("file", detail) from None
