"""Commands that list nodes by the time of their last change."""

from datetime import UTC, datetime, time
from functools import partial
from typing import Any, Final

import click

from daemon.cli.commands.thoughts.unseen import print_unseen
from daemon.cli.numbering import print_nodes
from daemon.cli.numbers import WholeNumber
from daemon.cli.output import Column, hint, print_json
from daemon.cli.paging import hint_at_limit, whole_list
from daemon.cli.session import Session, pass_session
from daemon.cli.shapes import items, label_of
from daemon.cli.text import ago, safe_line
from daemon.client import Client, Document

_COLUMNS: Final = (
    Column("changed"),
    Column("label", wide=True),
    Column("key", wide=True),
    Column("by", spare=True),
)
_MOST: Final = 1000


@click.command(short_help="List what was written or changed today.")
@pass_session
def today(session: Session) -> None:
    """List the notes that were created or changed since midnight, newest first."""
    midnight = datetime.combine(datetime.now().astimezone(), time()).astimezone(UTC)
    _print_recent(session, {"since": midnight.isoformat(), "limit": _MOST})


@click.command(short_help="List the latest changes.")
@click.option(
    "--limit",
    type=WholeNumber(1, _MOST),
    default=20,
    show_default=True,
    help="Maximum number of results.",
)
@click.option(
    "--new",
    "is_new",
    is_flag=True,
    help="List all that other members changed in shared spaces since you looked.",
)
@click.option(
    "--mark-seen", is_flag=True, help="Like --new, and mark these changes as seen."
)
@pass_session
def log(session: Session, limit: int, *, is_new: bool, mark_seen: bool) -> None:
    """List the most recently changed notes, and the device that changed each."""
    if is_new or mark_seen:
        print_unseen(session, marks_seen=mark_seen)
    else:
        _print_recent(session, {"limit": limit})


def _print_recent(session: Session, query: dict[str, str | int]) -> None:
    client = session.client()
    read = partial(whole_list, client) if "since" in query else client.get
    answer = read("/v1/nodes", {"order": "updated", **query})
    if session.as_json:
        print_json(answer)
        return
    found = items(answer)
    if not found:
        hint(f"Nothing was written {'today' if 'since' in query else 'yet'}.")
        return
    names = _device_names(client, found)
    now = datetime.now(UTC)
    rows = [
        (
            ago(node["updated_at"], now),
            label_of(node),
            safe_line(node["key"]),
            names.get(node["changed_by"], ""),
        )
        for node in found
    ]
    print_nodes(client, _COLUMNS, found, rows)
    if answer["next"]:
        hint_at_limit(answer, len(found))


def _device_names(client: Client, nodes: list[Document]) -> dict[Any, str]:
    """Map `changed_by` values to device names; empty if no other device changed
    a node.
    """
    if all(node["changed_by"] in {"local", None} for node in nodes):
        return {}
    devices = items(client.get("/v1/devices"))
    return {
        "local" if each["is_this"] else each["id"]: safe_line(each["name"])
        for each in devices
    }
