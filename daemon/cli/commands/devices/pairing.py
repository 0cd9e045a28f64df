"""The commands `pair` and `join`: add another device to a person's devices."""

import contextlib
import os
import shutil
import sys
import time
from collections.abc import Iterable
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

import click

from crdt.errors import FractalityError
from daemon.cli.asking import ask_new_passphrase
from daemon.cli.commands.device import key_options
from daemon.cli.commands.devices.internet import (
    agrees_to_servers,
    internet_option,
    read_invitation,
)
from daemon.cli.exits import Exit, start_command
from daemon.cli.output import hint, pasteable, print_fields, print_json
from daemon.cli.recovery_phrase import remind_of_phrase
from daemon.cli.session import Session, default_home, pass_session
from daemon.cli.text import safe_line, width
from daemon.client import Client, DaemonAbsentError, Document

if TYPE_CHECKING:
    from crdt.store.key_sources import KeySource
    from daemon.sync.pairing.joining_home import JoinResult

_WAIT_SECONDS: Final = 25
_RESTART_SECONDS: Final = 30.0
JOIN_SECONDS: Final = 180.0
INVITATION_MARK: Final = "fractality-"
_OPEN: Final = {"open", "joining"}
_AGAIN: Final = (
    "Changes that exist only here are added as soon as both devices are in sync.\nNotes"
    " folders are paused until then, and resume by themselves.\nIf"
    " 'fractality devices' still lists the former device, and no copy of it"
    " runs,\nremove it: fractality revoke"
)


@click.command(short_help="Show a pairing code to add another device.")
@pass_session
def pair(session: Session) -> None:
    """Show a pairing code for a new device, and wait for that device to join.

    The code is valid for one device and for ten minutes. It allows five attempts, at
    most two from each address. Ctrl-C cancels it.
    """
    client = session.client()
    remind_of_phrase(session)
    await_joiner(session, client, client.call("POST", "/v1/pairing"), "join")


def await_joiner(session: Session, client: Client, opened: Document, verb: str) -> None:
    """Show an invitation and wait until it ends; `verb` is the command that
    accepts it.
    """
    if session.as_json:
        print_json(opened)
    else:
        _print_invitation(opened, verb)
    try:
        status = _wait_for_device(client, quiet=session.as_json)
    except BaseException:
        with contextlib.suppress(FractalityError):
            client.call("DELETE", "/v1/pairing")
        raise
    if session.as_json:
        print_json(status)
    elif status["state"] == "joined":
        click.secho(f"\n{_named(status['device'])} has joined.", fg="green")
    else:
        click.echo(f"\n{safe_line(status['detail'])}")
    if status["state"] != "joined":
        click.get_current_context().exit(Exit.FAILED)


@click.command(short_help="Join your other devices with a pairing code.")
@click.argument("code", required=False)
@click.option(
    "--at",
    "endpoint",
    metavar="HOST:PORT",
    help="Address of the inviting device, or of your relay. Needed if the device is not"
    " found automatically.",
)
@click.option("--name", help="Name of this device.  [default: the host name]")
@click.option(
    "--again",
    "is_again",
    is_flag=True,
    help="Rejoin as a new device, keeping local changes.",
)
@internet_option
@key_options
@pass_session
def join(
    session: Session,
    *,
    code: str | None,
    endpoint: str | None,
    name: str | None,
    is_again: bool,
    may_use_internet: bool,
    key_source: KeySource | None,
) -> None:
    """Join your other devices, using the CODE that 'fractality pair' shows on one.

    CODE can also be the whole invitation. Without CODE, the command asks for it.

    This device's home must be new: it cannot contain any nodes yet. If joining fails,
    nothing is changed.

    With --again, an existing device rejoins: use this if it was removed or copied, or
    if its graph differs from the others. It gets a new device id and the inviting
    device's graph, then adds its own changes that are missing there. It keeps its notes
    folders, transfer folders, relays, programs and backup schedule, and names what it
    cannot keep.
    """
    if code is None:
        code = click.prompt("Code", err=True)
    if endpoint is None and sys.stderr.isatty():
        hint("Looking for the inviting device …")
    try:
        client = session.client()
    except DaemonAbsentError:
        made = _join_without_daemon(
            session.home,
            code,
            endpoint,
            name,
            key_source,
            is_again=is_again,
            may_use_internet=may_use_internet,
        )
        _print_joined(session, made)
        if is_again and not session.as_json:
            _print_again(made.not_kept)
        return
    if INVITATION_MARK in code:
        read_invitation(client, code, may_use_internet=may_use_internet)
    content = {"code": code, "endpoint": endpoint, "name": name, "again": is_again}
    slow_client = Client(client.home, client.port, client.token, JOIN_SECONDS)
    joined = slow_client.call("POST", "/v1/pairing/join", content)
    _wait_until_served(session, joined["joined_as"]["id"])
    if session.as_json:
        print_json(joined)
        return
    _print_welcome(joined["person"]["name"], joined["device"]["name"])
    click.echo("\nThe daemon is now running as the new device.")
    if is_again:
        _print_again(joined.get("not_kept", ()))
    else:
        click.echo(
            "The recovery phrase that this device showed before is no longer valid."
            " Use the\nphrase of the first device."
        )


def _join_without_daemon(
    home: Path,
    code: str,
    endpoint: str | None,
    name: str | None,
    key_source: KeySource | None,
    *,
    is_again: bool,
    may_use_internet: bool,
) -> JoinResult:
    """Join with a home for which no daemon is running."""
    # These imports are slow, and other commands should not wait for them.
    from daemon.core.event_loop import run_measured
    from daemon.core.home.config import Config, load_config
    from daemon.core.home.home import make_private
    from daemon.sync.connections.internet import Internet
    from daemon.sync.pairing.afar import parse_place
    from daemon.sync.pairing.invitation_topics import clients_for
    from daemon.sync.pairing.joining_home import join_home
    from daemon.sync.pairing.nearby import nearby_deps
    from transport.ntfy.servers import servers_in
    from transport.pairing.invitation_text import parse_pasted

    link = parse_pasted(code)
    address = None if endpoint is None else parse_place(endpoint, "--at")
    servers = servers_in(link.addresses)
    read_config = partial(load_config, home, os.environ, {})
    config = read_config() if servers else Config()
    internet = Internet(config, home, read_config, lambda: time.time_ns() // 1_000_000)

    async def run() -> JoinResult:
        async with internet:
            needed = [] if clients_for(internet, link.addresses) else servers
            if agrees_to_servers(needed, may_use_internet=may_use_internet):
                make_private(home)
                internet.change(internet.settings.with_servers(needed))
            return await join_home(
                home,
                link,
                address,
                name=name,
                key_source=key_source,
                ask_passphrase=ask_new_passphrase,
                deps=nearby_deps(internet),
                is_again=is_again,
            )

    return run_measured(run())


def _print_invitation(opened: Document, verb: str) -> None:
    code = safe_line(opened["code"])
    click.echo("Enter this code on the other device within ten minutes:\n")
    click.secho(f"    {code}\n", bold=True)
    print_qr_code(opened["link"])
    click.echo(f"On the other device, run: fractality {verb} {code}")
    if opened["endpoint"]:
        address = safe_line(opened["endpoint"])
        click.echo(
            f"If it does not find this device: fractality {verb} {code} --at {address}"
        )
    if others := ", ".join(map(safe_line, opened.get("endpoints", ())[1:])):
        click.echo(f"Other addresses of this device: {others}")
    if afar := safe_line(opened.get("relay") or opened.get("outer") or ""):
        click.echo(f"From another network: fractality {verb} {code} --at {afar}")
    elif opened.get("anywhere"):
        invitation = safe_line(opened["invitation"])
        click.echo(f"From another network: fractality {verb} --internet {invitation}")
    else:
        click.echo("It works only in this network. For others: fractality internet on")
    click.echo()


def print_qr_code(link: str) -> None:
    """Draw the QR code if the output is a terminal that is wide enough."""
    if not sys.stdout.isatty():
        return
    from daemon.sync.pairing.qr_code import in_characters

    lines = in_characters(link).splitlines()
    if max(map(width, lines)) <= shutil.get_terminal_size().columns:
        for line in lines:
            click.secho(line, fg="bright_white", bg="black")
        click.echo()


def _wait_for_device(client: Client, *, quiet: bool) -> Document:
    """Return the final status of the invitation; print each change until then."""
    printed, revision = "", -1
    while True:
        query = {"after": revision, "wait": _WAIT_SECONDS}
        status: Document = client.get("/v1/pairing", query)
        if status["state"] not in _OPEN:
            return status
        revision = status["revision"]
        if status["detail"] != printed and not quiet:
            printed = status["detail"]
            hint(safe_line(printed))


def _wait_until_served(session: Session, device: str) -> None:
    """Wait until the daemon has restarted as the new device."""
    deadline = time.monotonic() + _RESTART_SECONDS
    while time.monotonic() < deadline:
        with contextlib.suppress(FractalityError):
            answer = session.client().get("/v1/status")
            if answer["device"]["id"] == device:
                return
        time.sleep(0.1)
    hint(
        "The device has joined, but Fractality does not answer yet. To find out why:"
        " fractality doctor"
    )


def _print_joined(session: Session, made: JoinResult) -> None:
    if session.as_json:
        print_json(
            {
                "person": {"id": made.person, "name": made.person_name},
                "device": {"id": made.inviter, "name": made.inviter_name},
                "joined_as": {"id": made.device, "name": made.device_name},
                "key_source": made.key_source,
                **({"not_kept": [*map(str, made.not_kept)]} if made.not_kept else {}),
            }
        )
        return
    _print_welcome(made.person_name, made.inviter_name)
    click.echo()
    print_fields(
        (name, safe_line(value))
        for name, value in (
            ("device", f"{made.device_name} ({made.device})"),
            ("key source", made.key_source),
            ("home", str(session.home)),
        )
    )
    click.echo(f"\nStart it with: {start_command(session.home, default_home())}")


def _print_again(not_kept: Iterable[str]) -> None:
    click.echo(_AGAIN)
    for each in not_kept:
        click.echo(pasteable(safe_line(each)))


def _print_welcome(person: str, inviter: str) -> None:
    click.secho(
        f"Joined. This device now belongs to {safe_line(person)}; {safe_line(inviter)}"
        " invited it.",
        fg="green",
    )


def _named(device: Any) -> str:
    return f"{safe_line(device['name'])} ({safe_line(device['id'])})"
