"""The commands `phone add` and `phone files`."""

import contextlib
import time
from http import HTTPStatus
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
from daemon.client import Client, Document, ProblemError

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
    """Show a pairing code for a phone in this network, then confirm that phone.

    The first time, it looks for the app at your relays, and asks before it uses one.
    """
    client = session.client()
    if app is None and client.get(_INVITATION)["app"] is None and not session.as_json:
        app = _choose_relay(client)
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


def _choose_relay(client: Client) -> str | None:
    """Return the app's address at a relay that the person trusts, if there is one."""
    try:
        found: list[str] = client.get("/v1/phones/hosts")["items"]
    except ProblemError as error:
        if error.status == HTTPStatus.NOT_FOUND:  # a daemon before 0.6.0
            return None
        raise
    for app in found:
        hint(
            f"A relay serves the phone app at {safe_line(app)}\nWhoever controls that"
            " server could read and change your graph by modifying the app."
        )
        if confirm("Is it your own server, or one that you trust that much?"):
            return app
    return None


def _print_code(opened: Document, *, as_json: bool) -> None:
    if as_json:
        print_json(opened)
        return
    click.echo(
        f"1. On the phone, scan the QR code, or open {safe_line(opened['app'])}\n"
        "2. Choose 'Add to Home Screen' in the browser.\n"
        "3. In the installed app, scan it again, or type this within ten minutes:\n"
    )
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
