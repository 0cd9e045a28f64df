"""Commands for relays and transfer folders, which store changes for offline devices."""

import sys
from typing import Final

import click

from daemon.cli.asking import confirm
from daemon.cli.commands.devices.devices import chosen_device, device_state, moment
from daemon.cli.commands.devices.folders import (
    FOLDER_COLUMNS,
    add_folder,
    folder_row,
    remove_folder,
)
from daemon.cli.commands.devices.relay_moderation import (
    list_takedowns,
    revoke_code,
    take_down,
    undo_takedown,
)
from daemon.cli.commands.devices.relay_running import run, show_map_code, work
from daemon.cli.commands.devices.relay_upkeep import (
    back_up_relay,
    distribute_relay,
    restore_relay,
)
from daemon.cli.exits import Exit
from daemon.cli.output import Column, hint, pasteable, print_json, print_table
from daemon.cli.recovery_phrase import remind_of_phrase
from daemon.cli.session import Session, pass_session
from daemon.cli.shapes import items
from daemon.cli.text import safe_line
from daemon.client import Document
from daemon.sync.store_and_forward.paths import as_folder
from fractality_client import platform

_COLUMNS: Final = (
    Column("address", wide=True),
    Column("id"),
    Column("link"),
    Column("to send", right=True),
    Column("acknowledged"),
    Column("state", wide=True),
)
_SHORT_ID: Final = 8
_MAX_ADDRESS: Final = 1024


@click.group(
    "relay", short_help="Sync through a relay or transfer folder; run a relay."
)
def relay() -> None:
    """Sync devices that are not online at the same time, or not in the same network.

    Use a relay, which is an always-on server, or a transfer folder, which is a synced
    or removable folder: a USB drive, a NAS, Nextcloud, Dropbox or Syncthing. Both store
    only encrypted data, which they cannot read.
    """


relay.add_command(run)
relay.add_command(show_map_code)
relay.add_command(revoke_code)
relay.add_command(take_down)
relay.add_command(list_takedowns)
relay.add_command(undo_takedown)
relay.add_command(back_up_relay)
relay.add_command(restore_relay)
relay.add_command(distribute_relay)
relay.add_command(work)


@relay.command("add", short_help="Add a relay or a transfer folder.")
@click.argument("place", metavar="ADDRESS|FOLDER")
@click.option(
    "--all-spaces",
    is_flag=True,
    help="Let FOLDER carry your shared spaces too, also later ones.",
)
@pass_session
def add(session: Session, *, place: str, all_spaces: bool) -> None:
    """Sync through the relay at ADDRESS, or through the transfer folder FOLDER.

    ADDRESS is HOST:PORT or https://HOST/PATH; all your devices then use the relay. If
    it requires an access code, append # and the code. With - as ADDRESS, the address is
    read from standard input, which keeps the code out of the shell history. A relay
    that another of your devices has added needs no code.

    Add a transfer folder on each of your devices. Its path can differ between machines.
    """
    folder = as_folder(place)
    if folder is not None:
        add_folder(session, folder, all_spaces=all_spaces)
        return
    if all_spaces:
        message = "--all-spaces needs a transfer folder. Add a relay to each space."
        raise click.UsageError(message)
    address = sys.stdin.readline(_MAX_ADDRESS) if place == "-" else place
    answer = session.client().call("POST", "/v1/relays", {"address": address.strip()})
    remind_of_phrase(session)
    if session.as_json:
        print_json(answer)
        return
    click.echo(f"Added the relay {safe_line(answer['name'])}.")
    hint(
        "Your graph is being uploaded in encrypted form. 'fractality relay list'"
        " shows the progress."
    )
    if names := answer.get("unknown_to"):
        text = (
            f"Not connected, so not informed yet: {safe_line(', '.join(names))}. A"
            " device learns of the relay at its next connection. If it is in another"
            " network, run there:\n  fractality relay add"
            f" {platform.quote(safe_line(answer['name']))}"
        )
        click.echo(pasteable(text))


@relay.command("list", short_help="List your relays and transfer folders.")
@pass_session
def list_relays(session: Session) -> None:
    """List your relays and transfer folders, and whether they have all changes."""
    client = session.client()
    relays, folders = (
        items(client.get(f"/v1/{kind}")) for kind in ("relays", "folders")
    )
    if session.as_json:
        print_json({"relays": relays, "folders": folders})
        return
    if relays:
        print_table(_COLUMNS, [_row(each) for each in relays])
    if folders:
        print_table(FOLDER_COLUMNS, [folder_row(each) for each in folders])
    if not relays and not folders:
        text = (
            "No relays or transfer folders. To add one: fractality relay add"
            " ADDRESS|FOLDER"
        )
        click.echo(pasteable(text))


@relay.command("remove", short_help="Remove a relay or a transfer folder.")
@click.argument("which", metavar="RELAY|FOLDER")
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@pass_session
def remove(session: Session, *, which: str, yes: bool) -> None:
    """Permanently remove RELAY (an address or an id), or stop syncing through FOLDER.

    A removed relay receives no more changes. The files in a transfer folder are not
    deleted. Your devices keep all data.
    """
    folder = as_folder(which)
    if folder is not None:
        remove_folder(session, folder)
        return
    client = session.client()
    chosen = chosen_device(items(client.get("/v1/relays")), which, _UNKNOWN)
    name = safe_line(chosen["name"])
    question = f"Remove the relay {name}? It cannot be added again with the same keys."
    if not yes and not confirm(question):
        click.echo(f"Nothing was changed. {name} is still your relay.", err=True)
        click.get_current_context().exit(Exit.FAILED)
    answer = client.call("DELETE", f"/v1/relays/{chosen['id']}")
    if session.as_json:
        print_json(answer)
        return
    click.echo(f"Removed the relay {name}. Your devices keep everything.")


def _row(found: Document) -> tuple[str, ...]:
    return (
        safe_line(found["name"]),
        safe_line(found["id"])[:_SHORT_ID],
        safe_line(found["link"] or "-"),
        str(found["pending_out"]),
        moment(found["last_ack"]),
        device_state(found),
    )


_UNKNOWN: Final = "You have no relay {!r}. 'fractality relay list' shows your relays."
