"""The command that lists conflicts and settles them."""

from contextlib import suppress
from datetime import datetime
from typing import Final

import click

from crdt.graph.conflict_copies import original_name
from daemon.cli.commands.completion import NODE_KEY
from daemon.cli.output import hint, print_json
from daemon.cli.session import Session, pass_session
from daemon.cli.text import command_line, many, safe_line, shell_word
from daemon.client import Client, Document, ProblemError, node_path

_KINDS: Final = {
    "edits": "changed in two ways",
    "stale_save": "saved by an editor that had not loaded the first version",
    "copy": "a conflict copy; the first side is the original, the second this copy",
}
_CAUSES: Final = {
    "edits": "changed on two devices; the first side is the file, the second this copy",
    "stale_save": "saved by a program that had not loaded a change; the first side"
    " keeps that change, the second is this copy, as it was saved",
    "changed_back": "another device's setting was changed back; the first side is the"
    " file, the second this copy, which has that setting",
    "first_sync": "a device had its own file when it opted in; the first side is that"
    " of the device that began, the second this copy",
}
_SHOWN_LINES: Final = 12
_PAGE: Final = 1000


@click.command(short_help="List conflicting edits, and keep one side or both.")
@click.argument("note", required=False, type=NODE_KEY)
@click.argument("identity", metavar="[ID]", required=False)
@click.option(
    "--keep",
    type=click.Choice(["first", "second", "both"]),
    help="Resolve the conflicts of NOTE, or only the one with this ID.",
)
@pass_session
def conflicts(
    session: Session, *, note: str | None, identity: str | None, keep: str | None
) -> None:
    """List the places in which edits contradict each other, and conflict copies.

    NOTE is a key or the path of a file in its folder. --keep applies to all devices,
    and one undo takes it back. Editing the place, or deleting the copy, also resolves a
    conflict.
    """
    if keep and note is None:
        raise click.UsageError("--keep needs a NOTE.")
    client = session.client()
    found = [e for e in _listed(client, note) if identity in (None, e["id"])]
    if keep and not found:
        raise click.ClickException("There is no such conflict. Nothing was changed.")
    if keep:
        found = (
            [each for each in found if _settle(client, each, keep)]
            if identity
            else _settle_all(client, note, found, keep)
        )
    if session.as_json:
        print_json({"items": found})
    elif keep:
        click.echo(f"Settled {many(len(found), 'conflict')}.")
    elif not found:
        click.echo("No conflicts.")
    else:
        for each in found:
            _print_conflict(each)
        key, first = found[0]["key"], found[0]["id"]
        command = command_line("conflicts", key, first, options="--keep first")
        hint(f"To resolve one: {command} (second, both)")


def _listed(client: Client, note: str | None) -> list[Document]:
    page = client.get("/v1/conflicts", {"limit": _PAGE})
    found: list[Document] = page["items"]
    while page["next"]:
        page = client.get("/v1/conflicts", {"limit": _PAGE, "cursor": page["next"]})
        found += page["items"]
    if note is None:
        return found
    by_key = [each for each in found if note in (each["key"], each["original"])]
    by_path = [each for each in found if each["path"] == note]
    if not by_key and len(keys := {each["key"] for each in by_path}) > 1:
        names = ", ".join(sorted(map(shell_word, keys)))
        raise click.UsageError(f"Several notes have this path. Give a key: {names}")
    of_settings = [
        each for each in found if each["cause"] and original_name(each["path"]) == note
    ]
    return by_key or by_path or of_settings


def _settle_all(
    client: Client, note: str | None, found: list[Document], keep: str
) -> list[Document]:
    """Settle the conflicts that were found by a note's key or path, in one step."""
    key = note if note and note == found[0]["original"] else found[0]["key"]
    if found[0]["cause"]:  # the editor's files are no nodes, so each copy stands alone
        return [each for each in found if _settle(client, each, keep)]
    answer = client.call("POST", node_path(key, "conflicts"), {"keep": keep})
    settled: list[Document] = answer["items"]
    return settled


def _settle(client: Client, conflict: Document, keep: str) -> bool:
    """Resolve a conflict; return False if it was resolved in the meantime."""
    path = node_path(conflict["key"], f"conflicts/{conflict['id']}")
    try:
        client.call("POST", path, {"keep": keep})
    except ProblemError as error:
        if error.status != 404:
            raise
        return False
    return True


def _print_conflict(conflict: Document) -> None:
    name = safe_line(conflict["path"] or conflict["key"])
    line = f", line {conflict['line']}" if conflict["line"] else ""
    kind = _CAUSES.get(conflict["cause"]) or _KINDS.get(conflict["kind"], "a conflict")
    click.echo(f"{name}{line} (ID {safe_line(conflict['id'])}): {kind}")
    for side in ("first", "second"):
        author, lines = _author(conflict[f"{side}_author"]), list[str]()
        if conflict[side] is not None:
            lines = conflict[side].strip("\r\n").splitlines() or ["(nothing)"]
        if (more := len(lines) - _SHOWN_LINES) > 0:
            lines[_SHOWN_LINES:] = [f"… and {many(more, 'more line')}"]
        for at, text in enumerate([*lines, f"({author})"] if author else lines):
            click.echo(f"  {'' if at else side:8}{safe_line(text.expandtabs(4))}")
    click.echo()


def _author(author: Document) -> str:
    """Return who wrote a side and when, in local time, as far as that is known."""
    parts = [author["name"]]
    if author["time"]:
        with suppress(OverflowError, OSError, ValueError):  # not in the system's range
            local = datetime.fromisoformat(author["time"]).astimezone()
            parts.append(f"{local:%Y-%m-%d %H:%M}")
    return ", ".join(filter(None, parts))
