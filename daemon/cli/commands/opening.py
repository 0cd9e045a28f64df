"""Commands that open the web app, quit the daemon, and end the sessions of browsers."""

import sys
from collections.abc import Callable
from pathlib import Path
from typing import Final
from urllib.parse import quote

import click

from crdt.errors import FractalityError
from daemon.cli.asking import confirm
from daemon.cli.output import Column, hint, pasteable, print_json, print_table
from daemon.cli.session import Session, pass_session
from daemon.cli.shapes import items
from daemon.cli.text import safe_line
from daemon.client import DaemonAbsentError, Document
from daemon.core.home.machine_home import SYSTEM_HOME
from daemon.core.memory import uncollected

_OFFER: Final = "Fractality is not running. Start it in the background?"
_COLUMNS: Final = (Column("browser", wide=True), Column("id"), Column("last used"))


@click.command("open", short_help="Open the web app in the browser.")
@click.option(
    "--port",
    type=click.IntRange(1, 65535),
    help="Print the address for an SSH tunnel that has this local port.",
)
@click.option(
    "--start", is_flag=True, help="Start Fractality in the background if necessary."
)
@click.option("--no-browser", is_flag=True, help="With --start: only start it.")
@pass_session
def open_page(
    session: Session, *, port: int | None, start: bool = False, no_browser: bool = False
) -> None:
    """Open the web app in this machine's browser, signed in.

    The address contains a single-use code that is valid for one minute. Do not share
    it. If the setting public_url is set, the address begins with it.

    If Fractality is not running, a terminal offers to start it. The menu entry uses
    --start, which does not ask.
    """
    if no_browser and not start:
        raise click.UsageError("--no-browser needs --start.")
    if not start:
        from daemon.system.browser import open_address

        try:
            _sign_in(session, port, open_address)
        except DaemonAbsentError:
            may_ask = _has_terminal() and not session.as_json
            if not (may_ask and confirm(_OFFER)):
                raise
        else:
            return
    try:
        _start(session, port, no_browser=no_browser)
    except (FractalityError, OSError) as error:
        if not (no_browser or session.as_json or _has_terminal()):
            from daemon.system.browser import show_failure

            show_failure(str(error), session.home)
        raise


def _start(session: Session, port: int | None, *, no_browser: bool) -> None:
    with uncollected():
        from daemon.system.browser import open_address_once
        from daemon.system.system_service.launching import launch_lock, start_daemon
        from daemon.system.system_service.manager import is_packaged
        from daemon.system.system_service.takeover import take_over

    if session.home == SYSTEM_HOME:  # its daemon must not run as root
        raise click.UsageError("Start it with: fractality service install --system")
    with launch_lock(session.home):
        if is_packaged():
            take_over(session.home)
        start_daemon(session.home)
        if not no_browser:
            # A desktop logs the output of a menu entry, and the code is a secret.
            _sign_in(session, port, open_address_once, is_quiet=not _has_terminal())


def _sign_in(
    session: Session,
    port: int | None,
    opener: Callable[[str, Path], bool],
    *,
    is_quiet: bool = False,
) -> None:
    from daemon.core.home.home import OPEN_NAME

    client = session.client()
    issued = client.call("POST", "/v1/sessions")
    public_url = issued.get("public_url") if port is None else None
    base = public_url or f"http://127.0.0.1:{port or client.port}"
    query = "" if client.space is None else f"?space={client.space}"
    address = f"{base}/{query}#open={issued['code']}"
    is_tunnel = port not in {None, client.port}  # here, another program has that port
    is_opened = not is_tunnel and opener(address, session.home / OPEN_NAME)
    if session.as_json:
        print_json({"address": address, "opened": is_opened})
        return
    if is_quiet:
        if not is_opened:
            hint("No browser was opened. For an address, run: fractality open")
        return
    if is_opened:
        hint("If your browser shows an error, open this address within a minute:")
    elif public_url or port:
        hint("Open this address in your browser, within a minute:")
    else:
        hint("Open this address in a browser on this machine, within a minute:")
    click.echo(address)


def _has_terminal() -> bool:
    # pythonw.exe has no streams.
    return all(each and each.isatty() for each in (sys.stdin, sys.stdout, sys.stderr))


@click.command("quit", short_help="Stop Fractality.")
@pass_session
def quit_daemon(session: Session) -> None:
    """Stop the daemon of this home, however it was started, and wait until it is gone.

    A service stays installed. The exit status is 3 if nothing was running.
    """
    from daemon.system.system_service.launching import launch_lock, stop_daemon

    if not session.home.is_dir():
        raise DaemonAbsentError(session.home)
    with launch_lock(session.home):
        if not stop_daemon(session.home):
            raise DaemonAbsentError(session.home)
    if session.as_json:
        print_json({"stopped": True})
        return
    click.echo("Fractality has stopped.")


@click.group(
    "sessions",
    invoke_without_command=True,
    short_help="List signed-in browsers and phones.",
)
@pass_session
@click.pass_context
def sessions(context: click.Context, session: Session) -> None:
    """List signed-in browsers and phones, or sign one out."""
    if context.invoked_subcommand is not None:
        return
    answer = session.client().get("/v1/sessions")
    if session.as_json:
        print_json(answer)
        return
    if not items(answer):
        click.echo(pasteable("No browser is signed in. To sign in: fractality open"))
        return
    print_table(_COLUMNS, [_row(each) for each in items(answer)])


@sessions.command("end", short_help="Sign out a browser or phone.")
@click.argument("session_id", metavar="ID")
@pass_session
def end(session: Session, *, session_id: str) -> None:
    """Sign out the browser or phone with this ID."""
    session.client().call("DELETE", f"/v1/sessions/{quote(session_id, safe='')}")
    if not session.as_json:
        click.echo("That browser is signed out.")


def _row(found: Document) -> tuple[str, ...]:
    from daemon.cli.commands.devices.devices import moment  # slow, for `open`

    name = found["name"] + (" (phone)" if found.get("is_phone") else "")
    return safe_line(name), safe_line(found["id"]), moment(found["used_at"])
