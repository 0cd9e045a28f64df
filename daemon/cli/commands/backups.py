"""Commands that make, check and restore backups."""

from pathlib import Path

import click

from daemon.cli.commands.transfer import print_saved, refuse_existing, save_answer
from daemon.cli.output import hint
from daemon.cli.session import Session, pass_session
from daemon.cli.shapes import items
from daemon.cli.text import safe_line


@click.command(short_help="Write an encrypted backup.")
@click.argument("file", type=click.Path(dir_okay=False, path_type=Path))
@click.option("--force", is_flag=True, help="Replace the file if it exists.")
@pass_session
def backup(session: Session, file: Path, *, force: bool) -> None:
    """Write an encrypted backup of this device to FILE.

    To restore it, you need your 24 words: fractality restore FILE
    """
    from daemon.home.home import FILES_NAME  # slow, and other commands do not need it

    client = session.client()
    refuse_existing(file, force=force)
    with client.stream("/v1/backup") as answer:
        written = save_answer(answer, file, "Backing up")
    print_saved(session, file, written, "Backed up to")
    if not session.as_json and items(client.get("/v1/files", {"limit": 1})):
        folder = safe_line(session.home / FILES_NAME)
        hint(f"The attachments are not in it. To have them, too, copy {folder}.")
