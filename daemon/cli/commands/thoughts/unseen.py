"""Prints the unseen changes of shared spaces, for `fractality log --new`."""

from datetime import UTC, datetime
from typing import Final

import click

from daemon.cli.output import Column, hint, print_json, print_table
from daemon.cli.session import Session
from daemon.cli.shapes import items
from daemon.cli.text import ago, safe_line
from daemon.client import Document

_COLUMNS: Final = (
    Column("arrived"),
    Column("change"),
    Column("note", wide=True),
    Column("by"),
    Column("for you", wide=True, spare=True),
)


def print_unseen(session: Session, *, marks_seen: bool) -> None:
    """Print the changes of the chosen space, or else of all shared ones."""
    lists = [(name, e, e.get("/v1/unseen")) for name, e in session.clients()]
    lists = [each for each in lists if items(each[2])]
    if session.as_json:
        changes = [
            {**each, "space": client.space}
            for _, client, answer in lists
            for each in items(answer)
        ]
        print_json({"items": changes})
    elif not lists:
        hint("Other members have changed nothing since you looked.")
    else:
        for name, _, answer in lists:
            if name is not None:
                click.echo(f"{safe_line(name)}:")
            print_table(_COLUMNS, [*map(_row, items(answer))])
        if not marks_seen:
            hint(session.in_space("To mark them as seen: fractality log --mark-seen"))
    for _, client, answer in lists if marks_seen else ():
        client.call("POST", "/v1/seen", {"position": answer["position"]})


def _row(change: Document) -> tuple[str, ...]:
    name = change["source"]["item"] if "source" in change else change["label"]
    former, mention = change["former_name"], change["mention"]
    return (
        ago(change["arrived_at"], datetime.now(UTC)),
        change["kind"],
        safe_line(f"{former} -> {name}" if former else name),
        safe_line((", " if change["certain"] else " or ").join(change["members"])),
        safe_line(mention["line"]) if mention else "",
    )
