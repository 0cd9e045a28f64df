"""Commands that make, check and restore backups."""

from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Final

import click
import msgspec

from daemon.cli.asking import ask_new_passphrase, ask_present_passphrase, read_words
from daemon.cli.commands.device import key_options, made_document, print_made
from daemon.cli.commands.paused import print_paused
from daemon.cli.commands.transfer import print_saved, refuse_existing, save_answer
from daemon.cli.exits import Exit
from daemon.cli.output import hint, print_json
from daemon.cli.recovery_phrase import remind_of_phrase
from daemon.cli.session import Session, pass_session
from daemon.cli.text import many, safe_line
from daemon.client import Document
from daemon.core.home.home import DAMAGED_NAME

if TYPE_CHECKING:
    from crdt.store.key_sources import KeySource
    from daemon.system.first_run.restored_files import FoundAttachments
    from daemon.system.first_run.restored_spaces import RestoredSpace

_SCHEDULE: Final = "/v1/backup/schedule"
_SHOWN: Final = 10
_PERSONAL_LOST: Final = (
    "Your personal notes are damaged: this backup cannot restore them or their"
    " attachments.\nTo add its intact shared spaces to a device: fractality space"
    " restore FILE"
)


@click.command(short_help="Write an encrypted backup.")
@click.argument("file", required=False, type=click.Path(dir_okay=False, path_type=Path))
@click.option("--force", is_flag=True, help="Replace the file if it exists.")
@click.option(
    "--with-attachments/--without-attachments",
    default=True,
    help="Whether FILE includes attachments.  [default: it does]",
)
@click.option(
    "--schedule",
    metavar="FOLDER",
    type=click.Path(path_type=Path),
    help="Instead of FILE, write a daily backup with attachments to FOLDER.",
)
@click.option("--no-schedule", is_flag=True, help="Stop the backups to that folder.")
@pass_session
def backup(
    session: Session,
    file: Path | None,
    *,
    force: bool,
    with_attachments: bool,
    schedule: Path | None,
    no_schedule: bool,
) -> None:
    """Write an encrypted backup of this device to FILE.

    Restoring it with 'fractality restore FILE' requires your recovery phrase.

    It includes your attachments and shared spaces. With --space it has only that one;
    restore it with 'fractality space restore'.
    """
    if (file is not None) + (schedule is not None) + no_schedule != 1:
        raise click.UsageError(
            "Specify exactly one of FILE, --schedule FOLDER and --no-schedule."
        )
    if file is None:
        _change_schedule(session, schedule)
        return
    client = session.client()
    refuse_existing(file, force=force)
    query = {"attachments": with_attachments}
    with client.stream("/v1/backup", query) as answer:
        written = save_answer(answer, file, "Backing up")
    print_saved(session, file, written, "Backed up to")
    remind_of_phrase(session)
    if lacking := int(answer.header("Fractality-Omitted-Attachments") or 0):
        hint(
            f"The backup omits {many(lacking, 'attachment')} that this device does"
            " not have."
        )
    if omitted := answer.header("Fractality-Omitted-Spaces"):
        hint(f"It omits shared spaces that could not be read: {safe_line(omitted)}")


def _change_schedule(session: Session, folder: Path | None) -> None:
    path = None if folder is None else str(folder.expanduser().absolute())
    answer = session.client().call("PUT", _SCHEDULE, {"folder": path})
    remind_of_phrase(session)
    if session.as_json:
        print_json(answer)
    elif path is None:
        click.echo("Daily backups to a folder are off. Existing backups are kept.")
    else:
        click.echo(
            f"A backup with attachments will be written to {safe_line(path)} every day."
        )


@click.command(short_help="Restore a backup as a new device, or verify one.")
@click.argument(
    "file", required=False, type=click.Path(exists=True, dir_okay=False, path_type=Path)
)
@click.option("--name", help="Name of this device.  [default: the host name]")
@click.option(
    "--check",
    "is_check",
    is_flag=True,
    help="Only verify FILE and its attachments; change nothing.",
)
@key_options
@pass_session
def restore(
    session: Session,
    *,
    file: Path | None,
    name: str | None,
    is_check: bool,
    key_source: KeySource | None,
) -> None:
    """Create a new device from the backup FILE, in an empty home.

    Sync, folders and daily backups start paused; the command prints how to resume them.
    The recovery phrase is read from standard input.

    Without FILE, a damaged database is set aside and replaced by its latest automatic
    backup. Everything resumes at the next start.
    """
    from daemon.core.home.setup import refuse_existing as refuse_device
    from daemon.system.first_run.restoring import restore_backup

    if file is None:
        if is_check or name or key_source:
            raise click.UsageError("These options need FILE.")
        _restore_damaged(session)
        return
    if is_check:
        _check(session, file)
        return
    refuse_device(session.home)  # before the person types 24 words
    made, found, spaces = restore_backup(
        session.home,
        file,
        read_words(),
        name=name,
        key_source=key_source,
        ask_passphrase=ask_new_passphrase,
    )
    if session.as_json:
        print_json(made_document(made) | _restored(found, spaces))
        return
    click.echo("Restored the backup. This is now a new device of the same person.")
    print_attachments(found)
    if found.missing or found.damaged:
        click.echo(
            "They can be recovered from a notes folder or a device that has them."
        )
    click.echo()
    print_made(session, made)
    for space in spaces:
        _print_space(space)
        print_paused(msgspec.to_builtins(space.paused))
    if all(each.kind != "backup_schedule" for each in made.paused):
        hint("For daily backups on another disk: fractality backup --schedule FOLDER")


def _restore_damaged(session: Session) -> None:
    from daemon.system.first_run.damaged_home import examined_home

    damaged = examined_home(session.home, ask_present_passphrase)
    made, found, spaces = damaged.restore(read_words() if damaged.needs_words else "")
    if session.as_json:
        print_json(made_document(made) | _restored(found, spaces))
        return
    kept = safe_line(str(session.home / DAMAGED_NAME))
    click.echo(
        f"Restored the latest backup. The damaged database is kept in {kept} for 30"
        " days, or until you erase something."
    )
    print_attachments(found)
    for space in spaces:
        _print_space(space)
    print_made(session, made)


def _check(session: Session, file: Path) -> None:
    from daemon.system.first_run.restoring import check_backup

    main, *spaces = check_backup(file, read_words())
    nodes, found = main.nodes, main.attachments
    if session.as_json:
        fault = {"fault": main.fault} if main.fault else {}
        print_json({"nodes": nodes} | fault | _restored(found, spaces))
    else:
        intact = f"The graph is intact: {many(nodes, 'node')}."
        click.echo(_PERSONAL_LOST if main.fault else intact)
        print_attachments(found)
        for space in spaces:
            _print_space(space)
    if any(each.fault or each.attachments.is_faulty for each in (main, *spaces)):
        click.get_current_context().exit(Exit.FAILED)


def _restored(found: FoundAttachments, spaces: Sequence[RestoredSpace]) -> Document:
    more = {"spaces": msgspec.to_builtins(spaces)} if spaces else {}
    return {"attachments": msgspec.to_builtins(found), **more}


def _print_space(space: RestoredSpace) -> None:
    state = space.fault or f"intact, {many(space.nodes, 'node')}"
    click.echo(f"\nShared space {safe_line(space.name)}: {state}.")
    print_attachments(space.attachments)


def print_attachments(found: FoundAttachments) -> None:
    """Print the state of a backup's attachments."""
    if found.missing and not found.included:
        lacking = many(len(found.missing), "attachment")
        click.echo(f"The backup was made without attachments: it omits {lacking}.")
        return
    if found.whole:
        click.echo(f"Intact: {many(found.whole, 'attachment')}.")
    for title, names in (("Missing", found.missing), ("Damaged", found.damaged)):
        if names:
            click.echo(f"{title}: {many(len(names), 'attachment')}.")
            for name in names[:_SHOWN]:
                click.echo(f"  {safe_line(name)}")
