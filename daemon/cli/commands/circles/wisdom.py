"""The command `wisdom`: finds the topics of a collective map that resemble a note."""

import sys
from collections.abc import Iterator
from typing import Final
from urllib.parse import quote

import click

from daemon.cli.asking import confirm
from daemon.cli.commands.completion import NODE_KEY
from daemon.cli.exits import Exit
from daemon.cli.numbers import WholeNumber
from daemon.cli.output import hint, print_json
from daemon.cli.session import Session, pass_session
from daemon.cli.shapes import items
from daemon.cli.text import safe_line
from daemon.client import Client, Document

_SECONDS: Final = 180.0
_SHORT_ID: Final = 8
_INDENT: Final = " " * (_SHORT_ID + 2)


@click.command(short_help="Search a collective map for topics similar to a note.")
@click.argument("key", type=NODE_KEY)
@click.option(
    "--at",
    "relay",
    metavar="RELAY",
    help="Relay that hosts the map.  [default: that of your first circle on a map]",
)
@click.option(
    "--model",
    type=click.Choice(["english", "multilingual", "granite"]),
    help="Embedding model.  [default: that of your circle on the map, or english]",
)
@click.option(
    "--limit",
    type=WholeNumber(1, 50),
    default=10,
    show_default=True,
    help="Maximum number of results.",
)
@click.option(
    "--keep", metavar="ID", help="Copy the result with this id into your graph."
)
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@pass_session
def wisdom(
    session: Session,
    /,
    *,
    key: str,
    limit: int,
    keep: str | None,
    yes: bool,
    **choice: str | None,
) -> None:
    """Search a collective map for topics similar to the note KEY.

    The note and its embedding stay on this device, which downloads whole cells of the
    map and searches them locally. The command first explains what the choice of cells
    reveals. Each result has the circles' own posts, each with the votes on it.
    """
    known = session.client()
    client = Client(known.home, known.port, known.token, _SECONDS)
    path = f"/v1/nodes/{quote(key, safe='')}"
    client.get(path)
    preview = client.call("POST", "/v1/collective/preview", choice)
    click.echo(f"{safe_line(preview['relay'])}: {preview['notice']}", err=True)
    if preview["fetched"] < preview["cells"] and not yes:
        _ask_first()
    question = {**choice, "limit": limit, "cells": preview["cells"]}
    answer = client.call("POST", f"{path}/collective", question)
    if keep is not None:
        answer = client.call("POST", f"{path}/collective/keep", _named(answer, keep))
    if session.as_json:
        print_json(answer)
    elif keep is not None:
        click.echo(f"Kept as {answer['key']}, linked to {safe_line(key)}.")
    else:
        _print(answer)


def _ask_first() -> None:
    if not sys.stdin.isatty():
        raise click.UsageError("Nothing was fetched. To accept this, add --yes.")
    if not confirm("Fetch them?"):
        click.get_current_context().exit(Exit.FAILED)


def _named(answer: Document, beginning: str) -> Document:
    found: list[Document] = [
        each for each in items(answer) if each["id"].startswith(beginning)
    ]
    if len(found) != 1:
        raise click.BadParameter(
            "does not match exactly one result", param_hint="--keep"
        )
    return found[0]


def _print(answer: Document) -> None:
    if not items(answer):
        click.echo("The map has nothing similar to this note.")
        return
    # Not a table: a text that is cut to fit can lose its "not".
    for each in items(answer):
        click.secho(f"{each['id'][:_SHORT_ID]}  {safe_line(each['label'])}", bold=True)
        for line in _details(each):
            click.echo(_INDENT + line)
        click.echo()
    hint("Similar posts can say the opposite. Only votes show agreement.")
    hint("To keep a result, add --keep ID.")


def _details(node: Document) -> Iterator[str]:
    holders = node["holders"]
    yield f"On this post: {_votes(node)}."
    yield (
        f"Similar posts by {node['people']:,} people in {node['circles']:,} circles;"
        f" {node['resonance']:.2f} near your note."
    )
    for each in holders:
        name, text = safe_line(each["name"]), safe_line(each["label"])
        yield f"  {_votes(each)} in {name}: {text}"
    if len(holders) < node["circles"]:
        yield f"  and {node['circles'] - len(holders):,} more"


def _votes(text: Document) -> str:
    if not text["affirm"] and not text["dissent"]:
        return "no votes of members"
    return f"{text['affirm']:,} for, {text['dissent']:,} against (members)"
