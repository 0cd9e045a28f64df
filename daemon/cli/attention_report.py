"""Prints the daemon's list of what needs attention."""

from collections.abc import Sequence
from itertools import groupby
from typing import Final

import click

from daemon.cli.output import pasteable
from daemon.cli.session import Session
from daemon.cli.shapes import items
from daemon.cli.text import safe_line
from daemon.client import Client, Document

_COLOURS: Final = {"question": "red", "problem": "red", "waiting": "yellow"}


def fetch_attention(client: Client) -> list[Document]:
    """Return the items that need attention."""
    return items(client.get("/v1/attention"))


def stops_sync(entry: Document) -> bool:
    """Whether an attention item is serious enough to make a check fail."""
    return entry["level"] in ("question", "problem")


def attention_title(entry: Document) -> str:
    """Return the heading that names an attention item's subject."""
    space = f"space {entry['space_name']}" if entry["space"] else ""
    kind = entry["kind"].replace("_", " ")
    subject = "" if kind == "space" else f"{kind} {entry['subject']}".strip()
    return safe_line(", ".join(filter(None, (space, subject))) or "sync")


def print_attention(entries: Sequence[Document] | None) -> None:
    """Print the items that need attention, or a line saying that there are none."""
    if entries is not None:
        heading = "Needs attention" if entries else "Nothing needs attention."
        click.secho(f"\n{heading}", bold=True)
        print_entries(entries)


def print_entries(entries: Sequence[Document]) -> None:
    """Print attention items; a fix that several share is printed once."""
    for fix, group in groupby(entries, key=lambda each: each["fix"]):
        for each in group:
            level = click.style(
                f"{safe_line(each['level']):8}", fg=_COLOURS.get(each["level"])
            )
            click.echo(
                f"  {level}  {attention_title(each)}: {safe_line(each['cause'])}"
            )
        if fix:
            click.echo(f"            {pasteable(safe_line(fix))}")


def print_of_other_spaces(session: Session, kind: str) -> None:
    """Print the shared spaces' attention items of one kind, which a command for the
    personal space would omit.
    """
    if session.space is None and session.has_shared_spaces():
        found = fetch_attention(session.client())
        if entries := [e for e in found if e["space"] and e["kind"] == kind]:
            print_attention(entries)
