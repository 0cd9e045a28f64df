"""Commands that attach files to thoughts, list them and read them."""

import mimetypes
import secrets
from collections.abc import Iterator
from pathlib import Path
from typing import Any, Final

import click
import msgspec

from daemon.attachments.described import FILE_FIELD, UNKNOWN_TYPE
from daemon.cli.commands.completion import NODE_KEY
from daemon.cli.commands.transfer import print_saved, refuse_existing, save_answer
from daemon.cli.output import Column, hint, print_json, print_table
from daemon.cli.paging import whole_list
from daemon.cli.progress import counted, progress
from daemon.cli.session import Session, pass_session
from daemon.cli.shapes import items
from daemon.cli.text import safe_line, size
from daemon.client import AnswerError, Client, Document, ProblemError, node_path
from daemon.formats.markdown.attachments import FILE_TYPE
from fractality_client.new_keys import END_BYTES, new_key

_CHUNK_BYTES: Final = 1024 * 1024
_MOST: Final = 1000
_COLUMNS: Final = (
    Column("name", wide=True),
    Column("size", right=True),
    Column("here"),
    Column("also on", wide=True),
    Column("key", wide=True),
)


@click.command(short_help="Attach files to a note.")
@click.argument(
    "paths",
    metavar="FILE...",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    nargs=-1,
    required=True,
)
@click.option("--to", "key", type=NODE_KEY, help="Link the files to this note.")
@pass_session
def attach(session: Session, paths: tuple[Path, ...], key: str | None) -> None:
    """Store each FILE as an attachment: an image, a document or any other file.

    Each file becomes a node, and syncs to your other devices in encrypted form.
    """
    client = session.client()
    if key is not None:
        client.get(node_path(key))  # raises a 404 before anything is written
    for path in paths:
        node = _attach_one(client, path, key)
        if session.as_json:
            print_json(node)
        else:
            place = f" to {safe_line(key)}" if key else ""
            told = size(node["metadata"][FILE_FIELD]["size"])
            click.echo(f"Attached {safe_line(path.name)}{place} ({told}).")


def _attach_one(client: Client, path: Path, to: str | None) -> Any:
    """Store a file, attach it to the note `to` if given, and return the file's node."""
    media_type = mimetypes.guess_type(path.name)[0] or UNKNOWN_TYPE
    with (
        progress("Attaching", path.stat().st_size) as bar,
        client.upload(
            "/v1/files" if to is None else node_path(to, "files"),
            counted(_chunks(path), bar),
            content_type=media_type,
            query={} if to is None else {"name": path.name},
            method="PUT" if to is None else "POST",
        ) as answer,
    ):
        stored = msgspec.json.decode("".join(answer.lines()))
    return client.get(node_path(stored["key"])) if to else _add(client, path, stored)


def _add(client: Client, path: Path, described: Document) -> Any:
    """Return the node of the uploaded attachment `described` that has the name of
    `path`; add it if there is none.
    """
    ends = bytes.fromhex(described["hash"]), secrets.token_bytes(END_BYTES)
    for end in ends:
        command: Document = {
            "op": "add_node",
            "key": new_key(path.name, end[:END_BYTES]),
            "label": path.name,
            "type": FILE_TYPE,
            "metadata": {FILE_FIELD: described},
        }
        if failures := client.batch([command]):
            raise ProblemError(failures[0]["problem"])
        node = client.get(node_path(command["key"]))
        if node["metadata"].get(FILE_FIELD, {}).get("hash") == described["hash"]:
            break  # otherwise the node's file was replaced since
    return node


def _chunks(path: Path) -> Iterator[bytes]:
    with path.open("rb") as file:
        while chunk := file.read(_CHUNK_BYTES):
            yield chunk


@click.command(short_help="List attachments, or save one.")
@click.argument("key", metavar="[KEY]", type=NODE_KEY, required=False)
@click.option(
    "--save",
    "target",
    type=click.Path(dir_okay=False, path_type=Path),
    help="Write the file of the node KEY to this path.",
)
@click.option("--force", is_flag=True, help="Replace the file if it exists.")
@pass_session
def files(
    session: Session, key: str | None, target: Path | None, *, force: bool
) -> None:
    """List attachments and the devices that have them.

    With KEY and --save, write that node's file to disk. If the file is not on this
    device, it is downloaded from a connected one.
    """
    if (key is None) != (target is None):
        message = "To save a file, give both its KEY and --save PATH."
        raise click.UsageError(message)
    client = session.client()
    if key is not None and target is not None:
        described = client.get(node_path(key))["metadata"].get(FILE_FIELD)
        if not isinstance(described, dict) or "hash" not in described:
            message = (
                f"The node {safe_line(key)} is not an attachment; 'fractality files'"
                " lists them."
            )
            raise AnswerError(message)
        refuse_existing(target, force=force)
        with client.stream(f"/v1/files/{described['hash']}") as content:
            written = save_answer(content, target, "Saving")
        print_saved(session, target, written, "Saved as")
        return
    answer = whole_list(client, "/v1/files", {"limit": _MOST})
    if session.as_json:
        print_json(answer)
        return
    found = items(answer)
    if not found:
        hint("There are no files yet. To attach one: fractality attach FILE --to KEY")
        return
    print_table(_COLUMNS, list(map(_row, found)))


def _row(file: Document) -> tuple[str, ...]:
    """Return an attachment's table row, for `_COLUMNS`."""
    share = file["received"] / file["size"] if file["size"] else 1
    others = ", ".join(map(safe_line, file["devices"]))
    return (
        safe_line(file["name"]),
        size(file["size"]),
        "yes" if share == 1 else f"{share:.0%}" if share else "no",
        others or "no other device",
        safe_line(file["nodes"][0]),
    )
