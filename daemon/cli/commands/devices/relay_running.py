"""The command that runs a relay. It needs the packages of the extra `relay`."""

import logging
import os
import re
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

import click

from crdt.errors import StoreError
from daemon.access.phone_server.app_files import SITE, app_files
from daemon.cli.numbers import WholeNumber
from daemon.cli.session import default_home
from daemon.system.system_service.notify import READY, notify
from fractality_client import platform
from transport.relay.relay_address import RELAY_PORT

if TYPE_CHECKING:
    from relay.server.running import RunningRelay

ROOTS_FOLDER: Final = Path("/var/lib/fractality-relay")
_EVERYWHERE: Final = "0.0.0.0"  # noqa: S104  # a relay is there for other machines
_THIS_MACHINE: Final = "127.0.0.1"
_MEBIBYTE: Final = 1024 * 1024
_MAX_WORKERS: Final = 32
_HOST_AND_PORT: Final = re.compile(r"(?:[\w.-]+|\[[\da-fA-F:]+\]):(\d{1,5})", re.ASCII)
_LOG_FORMAT: Final = "%(levelname)s %(name)s %(message)s"
_NEEDS_LINUX: Final = (
    "A relay needs Linux. Run it there, and add it here with 'fractality relay add'."
)
_NO_STANDBY: Final = (
    "The embedded database has no standby: --read-dsn needs --dsn. Nothing was changed."
)
_NO_HTTPS: Final = (
    "Phones install the app only over HTTPS: --phone-app needs --behind-proxy."
)
_NOT_INSTALLED: Final = (
    "The packages of the relay are not installed; nothing was changed. Install them:"
)


def default_folder() -> Path:
    """Return where a relay keeps its files unless it is told another folder.

    PostgreSQL does not run as root, so root's relay needs a folder that other accounts
    can enter.
    """
    if platform.user_id() == 0:
        return ROOTS_FOLDER
    return default_home().with_name("fractality-relay")


def _checked_address(_: object, __: object, given: str | None) -> str | None:
    found = _HOST_AND_PORT.fullmatch(given or "")
    if given is not None and not (found and 0 < int(found[1]) < 2**16):
        raise click.BadParameter("Expected HOST:PORT, such as 10.0.0.5:7375.")
    return given


@click.command(
    name="run",
    short_help="Run a relay on this machine.",
    context_settings={"auto_envvar_prefix": "FRACTALITY_RELAY"},
)
@click.option(
    "--folder",
    type=click.Path(path_type=Path, file_okay=False),
    default=default_folder,
    help="Folder for the keys, the access code and the embedded database.  [default:"
    " ~/.local/state/fractality-relay, for root /var/lib/fractality-relay]",
)
@click.option(
    "--programs",
    type=click.Path(path_type=Path, file_okay=False),
    help="Folder with the PostgreSQL binaries for the embedded database.  [default:"
    " the newest on this machine with pgvector]",
)
@click.option(
    "--dsn",
    help="Use this PostgreSQL database. Prefer FRACTALITY_RELAY_DSN: other users of"
    " this machine can read command-line options.",
)
@click.option(
    "--read-dsn",
    help="Use this standby (read replica) for map queries and checkpoints. Prefer"
    " FRACTALITY_RELAY_READ_DSN.",
)
@click.option(
    "--max-lag",
    default=5.0,
    show_default=True,
    type=click.FloatRange(min=2),
    help="Maximum replication lag in seconds; above it, queries use the primary.",
)
@click.option(
    "--host",
    help=f"Address to listen on.  [default: {_EVERYWHERE}, or {_THIS_MACHINE} behind a"
    " proxy]",
)
@click.option(
    "--port",
    default=RELAY_PORT,
    show_default=True,
    help="TCP port to listen on; 0 selects any free port.",
)
@click.option(
    "--quota",
    default=1024,
    show_default=True,
    type=WholeNumber(min=1),
    help="Storage quota per space, in MiB.",
)
@click.option(
    "--attachments",
    default=1024,
    show_default=True,
    type=WholeNumber(min=0),
    help="Additional quota for attachments per space, in MiB; 0 refuses them.",
)
@click.option(
    "--pass-links",
    default=100,
    show_default=True,
    type=WholeNumber(min=0),
    help="Maximum number of relayed connections per space or circle; 0 disables"
    " relaying.",
)
@click.option(
    "--pass-rate",
    default=2048,
    show_default=True,
    type=WholeNumber(min=64),
    help="Combined bandwidth limit of those connections, in KiB/s.",
)
@click.option(
    "--stun-port",
    type=WholeNumber(min=0, max=65535),
    help="UDP port for STUN; 0 disables it.  [default: same as --port]",
)
@click.option(
    "--behind-proxy",
    is_flag=True,
    help="Run behind a reverse proxy.",
)
@click.option(
    "--phone-app",
    is_flag=True,
    help="Serve the phone app at /app/. Anyone who installs it from there trusts this"
    " relay with everything the phone can read. Requires --behind-proxy.",
)
@click.option(
    "--open-circles",
    is_flag=True,
    help="Host open circles, which this relay can read, and serve their maps.",
)
@click.option(
    "--workers",
    default=1,
    show_default=True,
    type=WholeNumber(min=0, max=_MAX_WORKERS),
    help="Number of processes that compute the maps of open circles; 'relay work'"
    " adds more.",
)
@click.option(
    "--inner-address",
    metavar="HOST:PORT",
    callback=_checked_address,
    help="Address at which other relay processes on the same database reach this one."
    "  [default: --host or the address that the database sees, and --port]",
)
def run(
    *,
    dsn: str | None,
    read_dsn: str | None,
    max_lag: float,
    host: str | None,
    quota: int,
    attachments: int,
    pass_links: int,
    pass_rate: int,
    behind_proxy: bool,
    open_circles: bool,
    phone_app: bool,
    **as_given: Any,
) -> None:
    """Run a relay: a server that stores encrypted changes, which it cannot read.

    Devices that are never online together exchange changes through it. Without --dsn it
    runs an embedded PostgreSQL server. Options can also be set with environment
    variables, such as FRACTALITY_RELAY_PORT.
    """
    if read_dsn is not None and dsn is None:
        raise click.UsageError(_NO_STANDBY)
    if phone_app and not behind_proxy:
        raise click.UsageError(_NO_HTTPS)
    with needing_packages():
        from relay.database.standby import StandbyOptions
        from relay.meetings.passing import PassLimits
        from relay.server.running import RelayOptions, run_relay
    logging.basicConfig(level=logging.INFO, format=_LOG_FORMAT)
    options = RelayOptions(
        dsn=dsn,
        standby=None if read_dsn is None else StandbyOptions(read_dsn, max_lag),
        host=host or (_THIS_MACHINE if behind_proxy else _EVERYWHERE),
        quota_bytes=quota * _MEBIBYTE,
        attachment_bytes=attachments * _MEBIBYTE,
        is_behind_proxy=behind_proxy,
        has_open_circles=open_circles,
        phone_app=app_files() if phone_app else None,
        guest_page=SITE / "guest",
        pass_limits=PassLimits(pass_links, pass_rate * 1024),
        stun_host=host or _EVERYWHERE,  # no proxy passes UDP on
        **as_given,
    )
    run_relay(options, partial(_welcome, options.host, is_behind_proxy=behind_proxy))


@click.command(
    name="work",
    short_help="Compute maps for a relay, on any machine.",
    context_settings={"auto_envvar_prefix": "FRACTALITY_RELAY"},
)
@click.option(
    "--dsn",
    required=True,
    help="The relay's database. Prefer FRACTALITY_RELAY_DSN: other users of this"
    " machine can read command-line options.",
)
@click.option(
    "--workers",
    default=1,
    show_default=True,
    type=WholeNumber(min=1, max=_MAX_WORKERS),
    help="Number of processes; each uses one core.",
)
def work(dsn: str, workers: int) -> None:
    """Run additional workers that compute the maps of a relay's open circles.

    They need only the database, and no keys. It is safe to stop them at any time.
    """
    with needing_packages():
        from relay.server.running import run_workers
    logging.basicConfig(level=logging.INFO, format=_LOG_FORMAT)

    def welcome() -> None:
        click.echo(f"Workers for the relay: {workers}.")
        notify(os.environ, READY)

    run_workers(dsn, workers, welcome)


@contextmanager
def needing_packages() -> Iterator[None]:
    """Raise `StoreError` on Windows, or if a package of the extra `relay` lacks."""
    if not platform.RUNS_RELAY:
        raise StoreError(_NEEDS_LINUX)
    try:
        yield
    except ModuleNotFoundError as error:
        if error.name in {"asyncpg", "strawberry"}:
            from daemon.core.installation import install_command

            raise StoreError(f"{_NOT_INSTALLED} {install_command('relay')}") from None
        raise


def _welcome(host: str, relay: RunningRelay, *, is_behind_proxy: bool) -> None:
    """Print how to add the relay, and notify systemd that it is ready."""
    shown = "HOST" if host in {_EVERYWHERE, "::"} else host
    address = "https://HOST" if is_behind_proxy else f"{shown}:{relay.port}"
    click.echo(
        f"The relay is listening at port {relay.port}. Add it on any device:\n"
        f"  fractality relay add {address}#{relay.code}"
    )
    if relay.stun_port:
        click.echo(
            f"For direct connections, a firewall must allow UDP port {relay.stun_port}."
        )
    notify(os.environ, READY)


@click.command(
    name="map-code",
    short_help="Show a code for creating circles on the collective map.",
    context_settings={"auto_envvar_prefix": "FRACTALITY_RELAY"},
)
@click.argument("name")
@click.option(
    "--folder",
    type=click.Path(path_type=Path, file_okay=False),
    default=default_folder,
    help="The relay's folder, as for 'relay run'.",
)
def show_map_code(name: str, folder: Path) -> None:
    """Show the map code for NAME, a person or group that may create circles on the map.

    Map codes limit Sybil attacks, so give each holder only one. A collective node needs
    three circles, and at most two with the same code count. A given NAME always has the
    same code.
    """
    with needing_packages():
        from relay.collective.collective_map import map_code
        from relay.server.relay_home import KEYS_FILE, RelayHome
    if not (folder / KEYS_FILE).exists():
        raise StoreError(
            f"No relay has run in {folder}. Specify its folder with --folder."
        )
    click.echo(map_code(RelayHome(folder).keys(), name))
