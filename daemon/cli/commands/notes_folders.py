"""Commands for notes folders, which sync with the graph."""

import sys
from pathlib import Path
from typing import Final

import click

from crdt.errors import NotFoundError
from daemon.cli.asking import confirm, with_source
from daemon.cli.attention_report import (
    fetch_attention,
    print_entries,
    print_of_other_spaces,
)
from daemon.cli.commands.moving_files import move, rename
from daemon.cli.folder_path import FolderPath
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
_STATUS_NOTE: Final = (
    "Keep a note at the top of the folder that lists conflicts and whatever else needs"
    " attention. It does not sync, and goes when all is well. It is on unless you"
    " turn it off."
)


@click.group("folder", short_help="Sync a folder of Markdown notes, for any editor.")
def folder() -> None:
    """Sync a folder of Markdown notes with your graph, in both directions.

    You can edit the notes with any editor, on any of your devices. The files are not
    encrypted: anyone who can read the folder can read them.
    """


folder.add_command(move)
folder.add_command(rename)


@folder.command("add", short_help="Start syncing a notes folder.")
@click.argument("path", type=FolderPath())
@click.option(
    "--source",
    metavar="NAME",
    help="Name of these notes on all devices.  [default: detected from the notes]",
)
@click.option(
    "--with-new-thoughts",
    is_flag=True,
    help="Also write notes that did not come from a file into the folder. Anyone who"
    " can read the folder can then read them.",
)
@click.option(
    "--ignore",
    metavar="PATTERN",
    multiple=True,
    help="Ignore files that match this .gitignore pattern. It is added to"
    " .fractalityignore in the folder, which you can edit later. Can be"
    " repeated.",
)
@click.option(
    "--share-existing",
    is_flag=True,
    help="With --space, for a folder inside a personal notes folder: share the files"
    " that are already in it.",
)
@click.option("--status-note/--no-status-note", default=None, help=_STATUS_NOTE)
@click.option(
    "--deleted",
    is_flag=True,
    help="For a folder that you had stopped syncing: delete its missing files on all"
    " devices, instead of writing them again.",
)
@pass_session
def add(
    session: Session,
    path: Path,
    source: str | None,
    ignore: tuple[str, ...] = (),
    *,
    with_new_thoughts: bool,
    share_existing: bool,
    status_note: bool | None = None,
    deleted: bool = False,
) -> None:
    """Start syncing the notes folder PATH with your graph.

    On your other devices, add either an empty folder or one that already contains the
    same notes.

    With --space, all members of that space can read what is in the folder. It may be
    inside a personal notes folder, which then skips it.
    """
    wanted = path.expanduser().absolute()
    if not wanted.exists() and wanted.parent.is_dir():
        missing = f"The folder {safe_line(wanted)} does not exist."
        if sys.stdin.isatty() and not confirm(f"{missing} Create it?"):
            click.echo("Nothing was changed.")
            return
        click.echo(f"{missing} Creating it.", err=True)

    def send(name: str | None) -> Document:
        asked = {
            "path": str(wanted),
            "source": name,
            "new_thoughts": with_new_thoughts,
            "ignore": ignore,
            "share_existing": share_existing,
            "deleted": deleted,
            "status_note": status_note,
        }
        added: Document = session.client().call("POST", "/v1/notes-folders", asked)
        return added

    answer = with_source(send, source, may_ask=not session.as_json)
    if session.as_json:
        print_json(answer)
        return
    shown, name = safe_line(answer["path"]), safe_line(answer["source"])
    click.echo(f"Now syncing {shown} as the source '{name}'.")
    # No `hint`: it would name the home of this device.
    there = "On your other devices: fractality folder add FOLDER"
    if session.shared_id is not None:
        click.echo("All members of the space can read what is in this folder.")
    click.secho(session.in_space(there), err=True, dim=True)


@folder.command("list", short_help="List your notes folders.")
@pass_session
def list_folders(session: Session) -> None:
    """List your notes folders, with their status and any problems."""
    found = items(session.client().get("/v1/notes-folders"))
    if session.as_json:
        print_json(found)
        return
    if not found:
        click.echo(
            pasteable("No notes folders. To add one: fractality folder add FOLDER")
        )
        return
    print_table(NOTES_FOLDER_COLUMNS, [notes_folder_row(each) for each in found])
    for each in found:
        if each["cause"] or each["left_out"] or each.get("remarks"):
            print_why_notes_folder(each)
    if session.shared_id is not None:  # such as pictures that members do not get
        entries = fetch_attention(session.client())
        wanted = "notice", "notes_folder"
        print_entries([e for e in entries if (e["level"], e["kind"]) == wanted])
    print_of_other_spaces(session, "notes_folder")


@folder.command(
    "configure", short_help="Choose the status note, and what syncs of .obsidian."
)
@click.argument("path", required=False, type=click.Path(path_type=Path))
@click.option(
    "--settings/--no-settings",
    default=None,
    help="Sync the settings, themes and CSS snippets in .obsidian.",
)
@click.option(
    "--plugins/--no-plugins",
    default=None,
    help="Sync community plugins and their data. Obsidian then runs code from your"
    " other devices.",
)
@click.option("--status-note/--no-status-note", default=None, help=_STATUS_NOTE)
@pass_session
def configure(
    session: Session,
    path: Path | None,
    *,
    settings: bool | None,
    plugins: bool | None,
    status_note: bool | None = None,
) -> None:
    """Show or change the status note of PATH, and what it syncs of .obsidian.

    The choices apply to this device. Begin on the device whose settings you want to
    keep. Switching them off deletes nothing.
    """
    asked = {
        "path": _chosen(session, path),
        "settings": settings,
        "plugins": plugins,
        "status_note": status_note,
    }
    answer = session.client().call("PATCH", "/v1/notes-folders", asked)
    if session.as_json:
        print_json(answer)
        return
    synced = {
        e: "synced" if answer[e] else "not synced" for e in ("settings", "plugins")
    }
    has_note = "on" if answer.get("status_note") else "off"
    print_fields([*synced.items(), ("status note", has_note)])


@folder.command("remove", short_help="Stop syncing a notes folder.")
@click.argument("path", required=False, type=click.Path(path_type=Path))
@pass_session
def remove(session: Session, path: Path | None) -> None:
    """Stop syncing the notes folder PATH. Its files and your notes are kept."""
    chosen = _chosen(session, path)
    session.client().call("DELETE", "/v1/notes-folders", query={"path": chosen})
    if session.as_json:
        print_json({"path": chosen})
        return
    click.echo(
        f"Stopped syncing {safe_line(chosen)}. Its files and your notes are kept."
    )


@folder.command("pause", short_help="Pause syncing of a notes folder.")
@click.argument("path", required=False, type=click.Path(path_type=Path))
@pass_session
def pause(session: Session, path: Path | None) -> None:
    """Pause syncing of the notes folder PATH until you resume it."""
    _change(session, "pause", {"path": _chosen(session, path)}, "is paused")


@folder.command("resume", short_help="Resume syncing of a notes folder.")
@click.argument("path", required=False, type=click.Path(path_type=Path))
@click.option(
    "--deleted/--restore",
    default=None,
    help="If many files are missing: confirm their deletion, or restore them.",
)
@click.option(
    "--delete-erased/--sync-erased",
    default=None,
    help="If erased files are back: delete them permanently, or sync them again.",
)
@click.option(
    "--sync-ignored",
    is_flag=True,
    help="In a shared folder: share the files that no pattern ignores any more.",
)
@pass_session
def resume(
    session: Session,
    path: Path | None,
    *,
    deleted: bool | None,
    delete_erased: bool | None = None,
    sync_ignored: bool = False,
) -> None:
    """Resume the notes folder PATH after a pause, a restore or a mass deletion."""
    asked = {
        "path": _chosen(session, path),
        "deleted": deleted,
        "delete_erased": delete_erased,
        "sync_ignored": sync_ignored,
    }
    _change(session, "resume", asked, "is syncing again")


@folder.command("forget-disk", short_help="Stop waiting for the disk of a subfolder.")
@click.argument("path", type=click.Path(path_type=Path))
@click.option(
    "--deleted",
    is_flag=True,
    help="Delete its files on your other devices, too. They move to the trash.",
)
@pass_session
def forget_disk(session: Session, path: Path, *, deleted: bool) -> None:
    """Say that the disk that was mounted at PATH, inside a notes folder, is gone.

    PATH becomes an ordinary subfolder, and gets the files of the disk from your graph.
    """
    asked = {"path": str(path.expanduser().absolute()), "deleted": deleted}
    session.client().call("POST", "/v1/notes-folders/forget-disk", asked)
    if session.as_json:
        print_json(asked)
        return
    result = "count as deleted" if deleted else "are being written there"
    click.echo(
        f"{safe_line(path)} is an ordinary folder now. The disk's files {result}."
    )


def notes_folder_row(found: Document) -> tuple[str, ...]:
    """Return the cells of `NOTES_FOLDER_COLUMNS`."""
    state = "in sync" if found["in_step"] else "being compared"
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
    """Return "sync with NAMES is stalled" for a notes folder, or an empty string."""
    names = ", ".join(map(safe_line, found.get("stalled_with", ())))
    return names and f"sync with {names} is stalled"


def print_why_notes_folder(found: Document) -> None:
    """Print why a notes folder is not in sync, and how to fix that."""
    click.echo(f"notes in {click.style(safe_line(found['path']), bold=True)}")
    fields = [("in sync", "yes" if found["in_step"] else "not yet")]
    if stalled := _stall(found):
        fields.append(("but", pasteable(f"{stalled}: see 'fractality why'")))
    if found["cause"]:
        fields.append(("cause", safe_line(found["cause"])))
    if found["fix"]:
        fields.append(("to do", pasteable(safe_line(found["fix"]))))
    if gone := found.get("gone_files"):
        print_fields([*fields, ("gone", many(len(gone), "file"))], indent=2)
        fields = []
        for path in gone:
            click.echo(f"    {safe_line(path)}")
    lists = {"left out": found["left_out"], "remarks": found.get("remarks")}
    for title, reasons in lists.items():
        if reasons:
            print_fields([*fields, (title, many(len(reasons), "file"))], indent=2)
            fields = []
            asked = [path for path in found.get("erased_files", ()) if path in reasons]
            for path in dict.fromkeys([*asked, *list(reasons)[:_SHOWN]]):
                click.echo(f"    {safe_line(path)}: {safe_line(reasons[path])}")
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
        message = f"There are {len(found)} notes folders. Specify a path."
        raise NotFoundError(message)
    return str(found[0]["path"])
