"""The commands of the group `phone`."""

import contextlib
import time
from pathlib import Path
from typing import Final

import click

from crdt.errors import FractalityError
from daemon.cli.asking import confirm
from daemon.cli.commands.devices.pairing import print_qr_code
from daemon.cli.exits import Exit
from daemon.cli.folder_path import FolderPath
from daemon.cli.output import hint, print_json
from daemon.cli.session import Session, pass_session
from daemon.cli.text import safe_line
from daemon.client import Client, Document
from fractality_client.spaces import chosen_space, spaces_of_home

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
@click.argument("folder", type=FolderPath())
@pass_session
def files(session: Session, *, folder: Path) -> None:
    """Write the phone app's files to FOLDER, for any static HTTPS host."""
    from daemon.access.phone_server.app_files import write_app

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


@phone.command(short_help="Let a phone use a shared space.")
@click.argument("space")
@click.argument("phone_id", metavar="[PHONE]", required=False)
@pass_session
def allow(session: Session, *, space: str, phone_id: str | None) -> None:
    """Let a phone use SPACE, with the role of this device.

    PHONE is an id from 'fractality sessions'. It is needed if you have several phones.
    """
    _set_space(session, space, phone_id, is_allowed=True)


@phone.command(short_help="Take a shared space from a phone.")
@click.argument("space")
@click.argument("phone_id", metavar="[PHONE]", required=False)
@pass_session
def deny(session: Session, *, space: str, phone_id: str | None) -> None:
    """Take SPACE from a phone. It drops its cached notes at its next connection.

    PHONE is an id from 'fractality sessions'. It is needed if you have several phones.
    """
    _set_space(session, space, phone_id, is_allowed=False)


def _set_space(
    session: Session, name: str, phone_id: str | None, *, is_allowed: bool
) -> None:
    space = chosen_space(spaces_of_home(session.home), name)
    if space.personal:
        raise click.UsageError("A paired phone always has your personal space.")
    client = session.client()
    found = _chosen_phone(client, phone_id)
    path = f"/v1/phones/{found['id']}/spaces/{space.id}"
    client.call("PUT" if is_allowed else "DELETE", path)
    if session.as_json:
        print_json({"phone": found["id"], "space": space.id, "allowed": is_allowed})
        return
    can = "can now use" if is_allowed else "can no longer use"
    click.echo(safe_line(f"The phone ({found['name']}) {can} {space.name}."))


def _chosen_phone(client: Client, phone_id: str | None) -> Document:
    sessions: list[Document] = client.get("/v1/sessions")["items"]
    phones = [each for each in sessions if each["is_phone"]]
    if not phones:
        raise click.UsageError("No phone is paired. Run 'fractality phone add' first.")
    found = [each for each in phones if phone_id in (None, each["id"])]
    if len(found) != 1:
        listed = ", ".join(f"{each['id']} ({each['name']})" for each in phones)
        raise click.UsageError(safe_line(f"Specify one of your phones: {listed}."))
    return found[0]


def _choose_relay(client: Client) -> str | None:
    """Return the app's address at a relay that the person trusts, if there is one."""
    found: list[str] = client.get("/v1/phones/hosts")["items"]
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
        return bool(found["state"] == "paired")  # confirmed in the web app
    question = f"{found['name']} wants to pair. Does your phone show {found['check']}?"
    if is_confirmed := confirm(safe_line(question)):
        client.call("POST", "/v1/phones", {"check": found["check"]})
    return is_confirmed
