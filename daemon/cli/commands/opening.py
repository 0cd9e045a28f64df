"""Commands that open the page in a browser, and end the sessions of browsers."""

from typing import Final
from urllib.parse import quote

import click

from daemon.cli.commands.devices.devices import moment
from daemon.cli.output import Column, hint, pasteable, print_json, print_table
from daemon.cli.session import Session, pass_session
from daemon.cli.shapes import items
from daemon.cli.text import safe_line
from daemon.client import Document

_COLUMNS: Final = (Column("browser", wide=True), Column("id"), Column("last used"))


@click.command("open", short_help="Open the web app in the browser.")
@click.option(
    "--port",
    type=click.IntRange(1, 65535),
    help="Print the address for an SSH tunnel that has this local port.",
)
@pass_session
def open_page(session: Session, *, port: int | None) -> None:
    """Open the web app in this machine's browser, signed in.

    The address contains a single-use code that is valid for one minute. Do not share
    it. If the setting public_url is set, the address begins with it.
    """
    from daemon.core.home.home import OPEN_NAME
    from daemon.system.browser import open_address

    client = session.client()
    issued = client.call("POST", "/v1/sessions")
    public_url = issued.get("public_url") if port is None else None
    base = public_url or f"http://127.0.0.1:{port or client.port}"
    query = "" if client.space is None else f"?space={client.space}"
    address = f"{base}/{query}#open={issued['code']}"
    is_tunnel = port not in {None, client.port}  # here, another program has that port
    is_opened = not is_tunnel and open_address(address, session.home / OPEN_NAME)
    if session.as_json:
        print_json({"address": address, "opened": is_opened})
        return
    if is_opened:
        hint("If your browser shows an error, open this address within a minute:")
    elif public_url or port:
        hint("Open this address in your browser, within a minute:")
    else:
        hint("Open this address in a browser on this machine, within a minute:")
    click.echo(address)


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
    name = found["name"] + (" (phone)" if found.get("is_phone") else "")
    return safe_line(name), safe_line(found["id"]), moment(found["used_at"])
