"""Commands for folders with notes that are kept in step with the graph."""

import sys
from pathlib import Path
from typing import Final

import click

from crdt.errors import NotFoundError
from daemon.cli.asking import confirm, with_source
from daemon.cli.output import (
    Column,
    pasteable,
    print_fields,
    print_json,
    print_table,
)
from daemon.cli.session import Session, pass_session
from daemon.cli.shapes import items
from daemon.cli.text import many, safe_line
from daemon.client import Document

NOTES_FOLDER_COLUMNS: Final = (
    Column("notes in", wide=True),
    Column("source"),
    Column("notes", right=True),
    Column("state", wide=True),
)
_SHOWN: Final = 10


@click.group("folder", short_help="Keep your notes in a folder, for any editor.")
def folder() -> None:
    """Keep a folder with Markdown notes in step with your thoughts, both ways.

    You edit the notes with any program, on each of your devices. The files are plain
    text: whoever can read the folder can read them.
    """


@folder.command("add", short_help="Keep a folder in step from now on.")
@click.argument("path", type=click.Path(path_type=Path, file_okay=False))
@click.option(
    "--source",
    metavar="NAME",
    help="The name of these notes on all devices.  [default: found by the notes]",
)
@click.option(
    "--with-new-thoughts",
    is_flag=True,
    help="Also write thoughts there that did not come from a file. Whoever can read the"
    " folder can read them then.",
)
@click.option(
    "--ignore",
    metavar="PATTERN",
    multiple=True,
    help="Leave out what this matches, as in .gitignore. It is added to the file"
    " .fractalityignore in the folder, which you can edit later. Can be repeated.",
)
@pass_session
def add(
    session: Session,
    path: Path,
    source: str | None,
    ignore: tuple[str, ...] = (),
    *,
    with_new_thoughts: bool,
) -> None:
    """Keep the folder PATH in step with your thoughts from now on.

    Each note becomes a thought. On your other devices, add a folder for the same notes:
    an empty one, or one that has them already.
    """
    wanted = path.expanduser().absolute()
    if not wanted.exists() and wanted.parent.is_dir():
        missing = f"There is no folder {safe_line(wanted)}."
        if sys.stdin.isatty() and not confirm(f"{missing} Make it?"):
            click.echo("Nothing was changed.")
            return
        click.echo(f"{missing} It is made now.", err=True)

    def send(name: str | None) -> Document:
        asked = {"path": str(wanted), "source": name, "new_thoughts": with_new_thoughts}
        more = {"ignore": ignore} if ignore else {}  # an older daemon may be running
        added: Document = session.client().call(
            "POST", "/v1/notes-folders", asked | more
        )
        return added

    answer = with_source(send, source, may_ask=not session.as_json)
    if session.as_json:
        print_json(answer)
        return
    shown, name = safe_line(answer["path"]), safe_line(answer["source"])
    click.echo(f"{shown} is now kept in step. Its notes are called '{name}'.")
    # No `hint`: it would name the home of this device.
    there = "On your other devices: fractality folder add FOLDER"
    click.secho(there, err=True, dim=True)


@folder.command("list", short_help="List the folders that are kept in step.")
@pass_session
def list_folders(session: Session) -> None:
    """List the folders with notes, and what is the matter with them."""
    found = items(session.client().get("/v1/notes-folders"))
    if session.as_json:
        print_json(found)
        return
    if not found:
        click.echo(pasteable("There is none. To add one: fractality folder add FOLDER"))
        return
    print_table(NOTES_FOLDER_COLUMNS, [notes_folder_row(each) for each in found])
    for each in found:
        if each["cause"] or each["left_out"] or each.get("remarks"):
            print_why_notes_folder(each)


@folder.command("remove", short_help="Keep a folder in step no longer.")
@click.argument("path", required=False, type=click.Path(path_type=Path))
@pass_session
def remove(session: Session, path: Path | None) -> None:
    """Keep the folder PATH in step no longer. Its files and their thoughts stay."""
    chosen = _chosen(session, path)
    session.client().call("DELETE", "/v1/notes-folders", query={"path": chosen})
    if session.as_json:
        print_json({"path": chosen})
        return
    click.echo(
        f"{safe_line(chosen)} is no longer kept in step. Its files stay, and so do your"
        " thoughts."
    )


@folder.command("pause", short_help="Leave a folder alone for now.")
@click.argument("path", required=False, type=click.Path(path_type=Path))
@pass_session
def pause(session: Session, path: Path | None) -> None:
    """Leave the folder PATH alone until you resume it."""
    _change(session, "pause", {"path": _chosen(session, path)}, "is left alone for now")


@folder.command("resume", short_help="Go on with a folder.")
@click.argument("path", required=False, type=click.Path(path_type=Path))
@click.option(
    "--deleted/--restore",
    default=None,
    help="If many files are gone: you deleted them, or you want them back.",
)
@pass_session
def resume(session: Session, path: Path | None, *, deleted: bool | None) -> None:
    """Go on with the folder PATH after a pause, a restore, or many lost files."""
    asked = {"path": _chosen(session, path), "deleted": deleted}
    _change(session, "resume", asked, "is kept in step again")


def notes_folder_row(found: Document) -> tuple[str, ...]:
    """Return the cells of `NOTES_FOLDER_COLUMNS`."""
    state = "in step" if found["in_step"] else "being compared"
    if found["left_out"] and not found["in_step"]:
        state = f"{many(len(found['left_out']), 'file')} left out"
    if stalled := _stall(found):
        state = f"{state} on this device; {stalled}"
    return (
        safe_line(found["path"]),
        safe_line(found["source"]),
        str(found["notes"]),
        safe_line(found["cause"]) if found["cause"] else state,
    )


def _stall(found: Document) -> str:
    """Return with whom the device of a folder cannot synchronise, if there is any."""
    names = ", ".join(map(safe_line, found.get("stalled_with", ())))
    return names and f"sync with {names} is stalled"


def print_why_notes_folder(found: Document) -> None:
    """Print what keeps a folder from being in step, and what a person can do."""
    click.echo(f"notes in {click.style(safe_line(found['path']), bold=True)}")
    fields = [("in step", "yes" if found["in_step"] else "not yet")]
    if stalled := _stall(found):
        fields.append(("but", f"{stalled}: see 'fractality why'"))
    if found["cause"]:
        fields.append(("cause", safe_line(found["cause"])))
    if found["fix"]:
        fields.append(("to do", pasteable(safe_line(found["fix"]))))
    lists = {"left out": found["left_out"], "remarks": found.get("remarks")}
    for title, reasons in lists.items():
        if reasons:
            print_fields([*fields, (title, many(len(reasons), "file"))], indent=2)
            fields = []
            for path, reason in list(reasons.items())[:_SHOWN]:
                click.echo(f"    {safe_line(path)}: {safe_line(reason)}")
    if fields:
        print_fields(fields, indent=2)


def _change(session: Session, verb: str, asked: Document, result: str) -> None:
    answer = session.client().call("POST", f"/v1/notes-folders/{verb}", asked)
    if session.as_json:
        print_json(answer)
        return
    click.echo(f"{safe_line(answer['path'])} {result}.")


def _chosen(session: Session, path: Path | None) -> str:
    """Return the absolute path of a folder; without `path` there must be only one."""
    if path is not None:
        return str(path.expanduser().absolute())
    found = items(session.client().get("/v1/notes-folders"))
    if len(found) != 1:
        message = f"There are {len(found)} such folders. Say which one you mean."
        raise NotFoundError(message)
    return str(found[0]["path"])
