"""Commands that change, link and remove nodes."""

import os
import re
from collections.abc import Iterable
from functools import partial
from typing import IO, Final

import click

from crdt.errors import NotFoundError
from crdt.graph.records import DEFAULT_EDGE_TYPE
from crdt.ids import MAX_BODY_BYTES
from daemon.cli import editing
from daemon.cli.commands.completion import NODE_KEY, keys_beginning, several_keys
from daemon.cli.editing import json_or_text
from daemon.cli.numbering import key_of_number
from daemon.cli.numbers import Number
from daemon.cli.output import hint, print_json
from daemon.cli.session import Session, pass_session
from daemon.cli.shapes import items, label_of
from daemon.cli.steps import carry_out, check_present
from daemon.cli.text import command_line, number, safe_line
from daemon.client import Client, Document, Query, node_path

_AMOUNT: Final = re.compile(r"\+?(\d+\.?\d*|\.\d+)([eE][-+]?\d+)?", re.ASCII)


def _assignment(
    ctx: click.Context, param: click.Parameter, given: Iterable[str]
) -> Document:
    """Return `name=value` options as metadata; a value is read as JSON if it can be."""
    metadata: Document = {}
    for each in given:
        name, equals, value = each.partition("=")
        if not name or not equals:
            raise click.BadParameter("must look like name=value", ctx, param)
        metadata[name] = json_or_text(value)
    return metadata


@click.command(short_help="Change notes.")
@partial(several_keys, are_piped=False)
@click.option("--label", help="New label of the note.")
@click.option("--type", "node_type", help="New type of the note.")
@click.option("--network", help="New network of the note.")
@click.option(
    "--set",
    "metadata",
    metavar="NAME=VALUE",
    multiple=True,
    callback=_assignment,
    help="Set a metadata value, as JSON or text. Can be repeated.",
)
@click.option(
    "--unset",
    "removed",
    metavar="NAME",
    multiple=True,
    help="Remove a metadata value. Can be repeated.",
)
@click.option(
    "--body-file",
    type=click.File("rb"),
    help="Replace the body with the content of this file; - reads standard input.",
)
@pass_session
def edit(
    session: Session,
    /,
    *,
    keys: tuple[str, ...],
    metadata: Document,
    removed: tuple[str, ...],
    body_file: IO[bytes] | None,
    **named: str | None,
) -> None:
    """Change each note KEY. Fields that no option names are left unchanged.

    Without options, the notes open in your editor ($EDITOR), one after the other.
    """
    named["type"] = named.pop("node_type")
    changes: Document = {name: each for name, each in named.items() if each is not None}
    if metadata or removed:
        changes["metadata"] = metadata | dict.fromkeys(removed)
    client = session.client()
    # One byte above the limit is enough for the daemon to refuse the text.
    body = None if body_file is None else body_file.read(MAX_BODY_BYTES + 1)
    if len(keys) > 1 and (body is not None or "label" in changes):
        text = "--label and --body-file are for one note; nothing was changed"
        raise click.UsageError(text)
    check_present(client, keys)
    if changes:
        carry_out(client, [{"op": "patch_node", "key": key, **changes} for key in keys])
    for key in keys:
        is_changed = True
        if body is not None:
            _put_body(client, key, body, _source(body_file))
        elif not changes:
            is_changed = _edit_by_hand(client, key)
        node = client.get(node_path(key))
        if session.as_json:
            print_json(node)
            continue
        done = "Changed" if is_changed else "Did not change"
        click.echo(f"{done} {safe_line(key)}: {label_of(node)}")


def _put_body(
    client: Client,
    key: str,
    body: bytes,
    source: Query | None = None,
    read_tag: str = "",
) -> None:
    client.send(
        "PUT",
        node_path(key, "body"),
        body,
        content_type="text/plain; charset=utf-8",
        query={**(source or {}), "links": "all"},
        read_tag=read_tag,
    )


def _source(file: IO[bytes] | None) -> Query | None:
    """Return the `source` query with a file's path, so that the daemon applies only the
    changes since its last upload; None for stdin.
    """
    name = getattr(file, "name", None)  # a stream in memory has none
    if not isinstance(name, str) or name in {"-", "<stdin>"}:
        return None
    return {"source": os.path.abspath(name)}


def _edit_by_hand(client: Client, key: str) -> bool:
    """Let the person edit a node, and return whether they changed it.

    What cannot be stored stays in their file.
    """
    node = client.get(node_path(key))
    body, tag = client.read_text(node_path(key, "body")) if node["body"] else ("", "")
    with editing.in_editor(editing.as_text(node, body)) as written:
        changes, text = editing.changes(node, written)
        if changes:
            client.call("PATCH", node_path(key), changes)
        if text != body:
            _put_body(client, key, text.encode(), read_tag=tag)
    return bool(changes) or text != body


@click.command("rm", short_help="Move notes to the trash.")
@several_keys
@pass_session
def remove(session: Session, keys: tuple[str, ...]) -> None:
    """Move each note KEY to the trash. You can restore it for 30 days.

    With - as KEY, the keys are read from standard input, one per line.
    """
    client = session.client()
    check_present(client, keys)
    carry_out(client, [{"op": "delete_node", "key": key} for key in keys])
    if session.as_json:
        return
    for key in keys:
        click.echo(f"Moved {safe_line(key)} to the trash.")
    if keys:
        command = command_line("restore-node", keys[0] if len(keys) == 1 else "KEY")
        hint(f"To restore it within 30 days: {command}")


@click.command("restore-node", short_help="Restore a note from the trash.")
@partial(several_keys, are_whole=True)
@pass_session
def restore_node(session: Session, keys: tuple[str, ...]) -> None:
    """Restore each note KEY from the trash, with its body and its edges."""
    client = session.client()
    carry_out(client, [{"op": "restore_node", "key": key} for key in keys])
    for key in keys:
        if session.as_json:
            print_json(client.get(node_path(key)))
            continue
        click.echo(f"Restored {safe_line(key)}.")


@click.command(short_help="Link one node to another.")
@click.argument("source", metavar="A", type=NODE_KEY)
@click.argument("target", metavar="B", type=NODE_KEY)
@click.option("--type", "edge_type", help="Type of the edge.  [default: child]")
@click.option(
    "--weight",
    type=Number(),
    help="Weight of the edge.  [default: 1]",
)
@pass_session
def link(
    session: Session,
    *,
    source: str,
    target: str,
    edge_type: str | None,
    weight: float | None,
) -> None:
    """Create an edge from node A to node B.

    If an edge of this type already exists, its weight is replaced and its metadata is
    kept.
    """
    given = {"from": source, "to": target, "type": edge_type, "weight": weight}
    content = {name: value for name, value in given.items() if value is not None}
    client = session.client()
    query: Query = {
        "from": source,
        "to": target,
        "type": edge_type or DEFAULT_EDGE_TYPE,
    }
    for present in items(client.get("/v1/edges", query)):
        content |= {"metadata": present["metadata"]} if present["metadata"] else {}
    edge = client.call("PUT", "/v1/edges", content)
    if session.as_json:
        print_json(edge)
        return
    ends = f"{safe_line(source)} → {safe_line(target)}"
    click.echo(f"Linked {ends} ({safe_line(edge['type'])}).")


@click.command(short_help="Remove the link between two nodes.")
@click.argument("source", metavar="A", type=NODE_KEY)
@click.argument("target", metavar="B", type=NODE_KEY)
@click.option("--type", "edge_type", help="Only the edge of this type.")
@pass_session
def unlink(
    session: Session, *, source: str, target: str, edge_type: str | None
) -> None:
    """Remove the edges from node A to node B."""
    client = session.client()
    query = {"from": source, "to": target, "type": edge_type, "limit": 1000}
    found = items(client.get("/v1/edges", query))
    if not found:
        message = f"There is no such edge from {source} to {target}."
        raise NotFoundError(message)
    carry_out(client, [{"op": "delete_edge", "id": edge["id"]} for edge in found])
    if session.as_json:
        print_json({"items": found, "next": None})
        return
    types = ", ".join(safe_line(edge["type"]) for edge in found)
    click.echo(f"Unlinked {safe_line(source)} → {safe_line(target)} ({types}).")


class _PulseCommand(click.Command):
    """A command that also accepts `pulse KEY AMOUNT`."""

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        """Treat a number after a single key as the amount, unless it names a node."""
        given = self.make_parser(ctx).parse_args(list(args))[0]
        match given.pop("keys", None):
            case (key, amount) if not given and _is_amount(ctx, amount):
                args = ["--energy", amount, "--", key]
            case _:
                pass
        return super().parse_args(ctx, args)


def _is_amount(ctx: click.Context, text: str) -> bool:
    if ctx.resilient_parsing or not _AMOUNT.fullmatch(text):
        return False
    session: Session = ctx.find_root().obj
    client = session.client()
    if key_of_number(client, text) is not None:
        hint(
            f"{text} is a row number in the last list. To give an amount: --energy"
            f" {text}"
        )
        return False
    return text not in keys_beginning(client, text)


@click.command(cls=_PulseCommand, short_help="Add energy to notes.")
@several_keys
@click.option(
    "--energy",
    type=Number(min=0),
    default=1.0,
    show_default=True,
    help="Amount of energy to add.",
)
@pass_session
def pulse(session: Session, keys: tuple[str, ...], energy: float) -> None:
    """Add energy to each note KEY.

    Energy is an activity score that decays over time. With - as KEY, the keys are read
    from standard input.
    """
    client = session.client()
    check_present(client, keys)
    for key in keys:
        answer = client.call("POST", node_path(key, "pulse"), {"energy": energy})
        if session.as_json:
            print_json(answer)
            continue
        click.echo(f"{safe_line(key)} now has energy {number(answer['atp'])}.")
