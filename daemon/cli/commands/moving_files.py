"""Commands that move and rename notes, files and folders, with the links to them."""

import sys
from collections.abc import Sequence
from http import HTTPStatus
from pathlib import Path

import click

from daemon.cli.crossing_report import embedded_option, review_crossing
from daemon.cli.output import hint, print_json
from daemon.cli.session import Session, pass_session
from daemon.cli.shapes import items
from daemon.cli.text import many
from daemon.client import Client, Document, ProblemError, node_path
from daemon.formats.folder_marker import marked_around


@click.command("move", short_help="Move notes, files or folders, and update links.")
@click.argument("paths", metavar="PATH...", nargs=-1, required=True)
@click.option(
    "--to",
    metavar="FOLDER",
    required=True,
    help="The new folder. It is created if it is missing.",
)
@embedded_option
@pass_session
def move(
    session: Session, *, paths: tuple[str, ...], to: str, with_embedded: bool | None
) -> None:
    """Move each PATH into another folder, on all devices, and update links.

    PATH and FOLDER are paths on this computer, or paths that begin with the source,
    such as notes/Farm/Mill.md. PATH may also be a node's key. Nothing is overwritten,
    and 'fractality undo' reverts the move.

    A move into or out of a shared space's folder changes who can read the files. It
    updates only their embeds, and 'fractality undo' does not revert it.
    """
    client = session.client()
    folders = items(client.get("/v1/notes-folders"))
    places = [_on_disk(each, folders) for each in (to, *paths)]
    if len({marked_around(each) for each in places if each}) > 1 and all(places):
        _cross(session, [*map(str, places)], with_embedded=with_embedded)
        return
    asked = {"to": _in_source(to, folders) or to}
    _send(session, "Moved", asked | _keys_and_paths(client, paths, folders))


@click.command("rename", short_help="Rename a note, file or folder, and update links.")
@click.argument("path")
@click.argument("name")
@pass_session
def rename(session: Session, *, path: str, name: str) -> None:
    """Give PATH another NAME in its folder, on all devices, and update links.

    PATH is as in 'fractality folder move'. The name of a note needs no .md.
    """
    client = session.client()
    folders = items(client.get("/v1/notes-folders"))
    _send(session, "Renamed", {"name": name} | _keys_and_paths(client, [path], folders))


def _on_disk(text: str, folders: Sequence[Document]) -> Path | None:
    """Return the path on this computer that a text names; None if it may be a key."""
    path, (source, _, rest) = Path(text).expanduser(), text.partition("/")
    if not path.exists():
        for each in folders:
            if each["source"] == source:
                return Path(each["path"], rest)
    is_path = path.exists() or path.is_absolute() or marked_around(path.absolute())
    return path.resolve() if is_path else None


def _cross(
    session: Session, places: Sequence[str], *, with_embedded: bool | None
) -> None:
    client, asked = session.client(), {"to": places[0], "paths": places[1:]}
    plan = client.call("POST", "/v1/spaces/move", asked | {"dry_run": True})
    is_included = bool(plan["space"]) and review_crossing(
        plan, with_embedded=with_embedded, may_ask=sys.stdin.isatty()
    )
    done = client.call(
        "POST", "/v1/spaces/move", asked | {"with_embedded": is_included}
    )
    count = len(done["files"])
    if session.as_json:
        print_json(
            {"files": count, "texts": 0, "empty_folders": {}, "former_places": {}}
        )
    elif done["space"]:
        click.echo(f"Moved {many(count, 'file')} to the shared space.")
    else:
        click.echo(f"Moved {many(count, 'file')} to your personal space.")
        click.echo("The members have them in the shared space's trash for 30 days.")


def _keys_and_paths(
    client: Client, given: Sequence[str], folders: Sequence[Document]
) -> Document:
    """Sort arguments into node `keys` and `paths`; an existing file counts as
    a path.
    """
    keys, paths = list[str](), list[str]()
    for each in given:
        path = _in_source(each, folders) if Path(each).expanduser().exists() else None
        if path is None and _is_key(client, each):
            keys.append(each)
        else:
            paths.append(path or each)
    return {"keys": keys, "paths": paths}


def _in_source(text: str, folders: Sequence[Document]) -> str | None:
    """Convert a local path to `source/item`; None if it is in no notes folder."""
    path = Path(text).expanduser().resolve()
    for each in folders:
        if path.is_relative_to(each["path"]):
            return "/".join((each["source"], *path.relative_to(each["path"]).parts))
    return None


def _is_key(client: Client, text: str) -> bool:
    try:
        client.get(node_path(text))
    except ProblemError as error:
        if error.status >= HTTPStatus.INTERNAL_SERVER_ERROR:
            raise
        return False
    return True


def _send(session: Session, verb: str, asked: Document) -> None:
    done = session.client().call("POST", "/v1/tree/move", asked)
    if session.as_json:
        print_json(done)
    elif done["files"]:
        texts = many(done["texts"], "note")
        links = f" Updated links in {texts}." if done["texts"] else ""
        click.echo(f"{verb} {many(done['files'], 'file')}.{links}")
        hint("To revert it: fractality undo")
    elif done["empty_folders"]:
        click.echo(f"{verb} {many(len(done['empty_folders']), 'empty folder')}.")
    else:
        click.echo("Nothing was changed.")
