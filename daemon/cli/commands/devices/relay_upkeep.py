"""The commands that back up, restore and distribute a relay, on its own machine."""

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

import click

from daemon.cli.commands.devices.relay_running import default_folder, needing_packages

if TYPE_CHECKING:
    from relay.upkeep.backup_folder import BackupContents

RELAY_VARIABLES: Final = {"auto_envvar_prefix": "FRACTALITY_RELAY"}
_DSN_HELP: Final = (
    "PostgreSQL database, as for 'relay run'. Prefer FRACTALITY_RELAY_DSN."
)
_OPEN_CIRCLES_WARNING: Final = (
    "Texts that were withdrawn from open circles after this backup are public again"
    " until a device of a member has visited the relay. Takedowns after this backup"
    " hold only if the relay's folder or database was kept: check 'fractality relay"
    " takedowns'."
)


def place_options[Command: Callable[..., Any]](command: Command) -> Command:
    """Add the options that say where a relay keeps everything."""
    folder = click.Path(path_type=Path, file_okay=False)
    for option in (
        click.option(
            "--programs",
            type=folder,
            help="Folder with the PostgreSQL binaries, as for 'relay run'.",
        ),
        click.option("--dsn", help=_DSN_HELP),
        click.option(
            "--folder",
            type=folder,
            default=default_folder,
            help="The relay's folder, as for 'relay run'.",
        ),
    ):
        command = option(command)
    return command


@click.command(
    name="backup",
    short_help="Back up the relay on this machine.",
    context_settings=RELAY_VARIABLES,
)
@click.argument("target", type=click.Path(path_type=Path))
@place_options
def back_up_relay(
    *, target: Path, folder: Path, dsn: str | None, programs: Path | None
) -> None:
    """Back up a relay to the new folder TARGET, which only you can read.

    The backup contains the keys, the access code, the archive and a consistent snapshot
    of all tables. The relay can keep running.
    """
    with needing_packages():
        import asyncio

        from relay.server.upkeep_jobs import RelayPlace, back_up
    contents = asyncio.run(back_up(RelayPlace(folder, dsn, programs), target))
    click.echo(
        f"Backed up {_sizes(contents)} to {target}. It contains the secret keys."
    )


@click.command(
    name="restore",
    short_help="Restore a relay on this machine from a backup.",
    context_settings=RELAY_VARIABLES,
)
@click.argument("backup", type=click.Path(path_type=Path, exists=True, file_okay=False))
@place_options
@click.option(
    "--replace",
    is_flag=True,
    allow_from_autoenv=False,
    help="Delete the relay's current data. Without this, the relay must be empty.",
)
def restore_relay(
    *, backup: Path, folder: Path, dsn: str | None, programs: Path | None, replace: bool
) -> None:
    """Restore the folder BACKUP to a stopped or new relay.

    Each table is read back and compared with the backup; if one differs, nothing is
    changed. Backups are portable between database engines.
    """
    with needing_packages():
        import asyncio

        from relay.server.upkeep_jobs import RelayPlace, restore
    place = RelayPlace(folder, dsn, programs)
    contents = asyncio.run(restore(place, backup, may_replace=replace))
    click.echo(f"Restored and checked {_sizes(contents)}. Start the relay now.")
    if (circles := contents.tables.get("open_circles.open_circle")) and circles.rows:
        click.echo(_OPEN_CIRCLES_WARNING, err=True)


@click.command(
    name="distribute",
    short_help="Distribute a relay's tables across Citus workers.",
    context_settings=RELAY_VARIABLES,
)
@click.option("--dsn", required=True, help=_DSN_HELP)
@click.option(
    "--open-circles",
    is_flag=True,
    help="Also create the tables for open circles, if they are missing.",
)
def distribute_relay(*, dsn: str, open_circles: bool) -> None:
    """Distribute the tables of a stopped relay across Citus workers.

    Existing rows are moved. Run it again after an upgrade, to distribute new tables.
    """
    with needing_packages():
        import asyncio

        from relay.server.upkeep_jobs import distribute
    done = asyncio.run(distribute(dsn, has_open_circles=open_circles))
    click.echo(
        f"Distributed tables: {done.tables}, of which {done.new} just now."
        f" Machines: {done.machines}."
    )


def _sizes(contents: BackupContents) -> str:
    rows = sum(each.rows for each in contents.tables.values())
    return f"{len(contents.tables)} tables with {rows:,} row{'s' * (rows != 1)}"
