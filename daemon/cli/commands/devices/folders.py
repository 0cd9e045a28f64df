"""The parts of the command `relay` that manage transfer folders."""

from datetime import UTC, datetime
from pathlib import Path
from typing import Final

import click

from daemon.cli.output import Column, pasteable, print_json
from daemon.cli.recovery_phrase import remind_of_phrase
from daemon.cli.session import Session
from daemon.cli.text import ago, safe_line
from daemon.client import Document

FOLDER_COLUMNS: Final = (
    Column("folder", wide=True),
    Column("read"),
    Column("used by", wide=True),
    Column("state", wide=True),
)


def add_folder(session: Session, folder: Path, *, all_spaces: bool = False) -> None:
    """Start syncing through a transfer folder."""
    asked = {"path": str(folder), **({"all_spaces": True} if all_spaces else {})}
    answer = session.client().call("POST", "/v1/folders", asked)
    remind_of_phrase(session)
    if session.as_json:
        print_json(answer)
        return
    click.echo(
        f"This device now syncs through {safe_line(answer['path'])}. Add the folder on"
        " your other devices, too. Do not use it for anything else."
    )
    if answer["cause"]:
        click.echo(f"But {safe_line(answer['cause'])}.")
        click.echo(pasteable(safe_line(answer["fix"])))


def remove_folder(session: Session, folder: Path) -> None:
    """Stop syncing through a transfer folder."""
    path = str(folder)
    session.client().call("DELETE", "/v1/folders", query={"path": path})
    if session.as_json:
        print_json({"path": path})
        return
    click.echo(
        f"This device no longer syncs through {safe_line(path)}. Its files stay there;"
        " if no device uses the folder any more, you can delete them."
    )


def folder_row(folder: Document) -> tuple[str, ...]:
    """Return the cells of `FOLDER_COLUMNS`."""
    last = folder["last_read"]
    state = (
        "has all changes" if folder["complete"] else "missing changes from this device"
    )
    return (
        safe_line(folder["path"]),
        ago(last, datetime.now(UTC)) if last else "-",
        ", ".join(map(safe_line, folder["devices"])) or "no other device yet",
        safe_line(folder["cause"]) if folder["cause"] else state,
    )
