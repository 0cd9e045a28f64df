"""The commands `phone add` and `phone files`."""

import contextlib
import time
from pathlib import Path
from typing import Final

import click

from crdt.errors import FractalityError
from daemon.cli.asking import confirm
from daemon.cli.commands.devices.pairing import print_qr_code
from daemon.cli.exits import Exit
from daemon.cli.output import hint, print_json
from daemon.cli.session import Session, pass_session
from daemon.cli.text import safe_line
from daemon.client import Client, Document

_INVITATION: Final = "/v1/phones/invitation"
_LOOK_SECONDS: Final = 0.2


@click.group(short_help="Use your graph on a phone.")
def phone() -> None:
    """Use your graph on a phone, as a client of this device.

    'fractality sessions' lists phones, and can sign one out.
    """


@phone.command(short_help="Pair a phone.")
@click.option(
    "--app", metavar="URL", help="Address of the phone app. It is saved for next time."
)
@pass_session
def add(session: Session, *, app: str | None) -> None:
    """Show a pairing code for a phone in this network, then confirm that phone."""
    client = session.client()
    try:
        opened = client.call("POST", _INVITATION, {"app": app})
        _print_code(opened, as_json=session.as_json)
        is_paired = _confirm(client)
    finally:
        with contextlib.suppress(FractalityError):
            client.call("DELETE", _INVITATION)
    if session.as_json:
        print_json({"paired": is_paired})
    else:
        click.echo("The phone is paired." if is_paired else "No phone was paired.")
    if not is_paired:
        click.get_current_context().exit(Exit.FAILED)


@phone.command(short_help="Write the phone app to a folder, for a web host.")
@click.argument("folder", type=click.Path(file_okay=False, path_type=Path))
@pass_session
def files(session: Session, *, folder: Path) -> None:
    """Write the phone app's files to FOLDER, for any static HTTPS host."""
    from daemon.phones.app_files import write_app

    write_app(folder)
    if session.as_json:
        print_json({"folder": str(folder.absolute())})
        return
    click.echo(
        f"The app is in {safe_line(str(folder))}. It contains none of your data."
    )
    hint(
        "Serve it over HTTPS under its own host name. Use a host that you trust:"
        " modified files could read and change your graph.\nThen run: fractality"
        " phone add --app https://HOST/"
    )


def _print_code(opened: Document, *, as_json: bool) -> None:
    if as_json:
        print_json(opened)
        return
    click.echo(f"On the phone, open and install the app: {safe_line(opened['app'])}")
    click.echo("In the installed app, scan or type this within ten minutes:\n")
    click.secho(
        safe_line(f"    {opened['address']} {opened['code']}") + "\n", bold=True
    )
    print_qr_code(opened["link"])


def _confirm(client: Client) -> bool:
    """Wait for a phone and ask the person; return whether it is paired."""
    while (found := client.get(_INVITATION))["state"] == "open":
        time.sleep(_LOOK_SECONDS)
    if found["state"] != "asking":
        return bool(found["state"] == "paired")  # in the page
    question = f"{found['name']} wants to pair. Does your phone show {found['check']}?"
    if is_confirmed := confirm(safe_line(question)):
        client.call("POST", "/v1/phones", {"check": found["check"]})
    return is_confirmed
