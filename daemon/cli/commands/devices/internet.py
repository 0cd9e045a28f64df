"""The command `internet`, and its option for the commands that take an invitation."""

import sys
from typing import Final

import click

from daemon.cli.asking import confirm
from daemon.cli.output import hint, pasteable, print_fields, print_json
from daemon.cli.session import Session, pass_session
from daemon.cli.text import safe_line
from daemon.client import Client, Document

_PATH: Final = "/v1/internet"
_LEARNED: Final = (
    "These servers learn your IP address, when you are online, and which addresses"
    " meet. They get no notes and no names."
)
internet_option = click.option(
    "--internet",
    "may_use_internet",
    is_flag=True,
    help="Turn on 'fractality internet', with the ntfy server of the invitation.",
)


@click.command(short_help="Connect to devices in other networks.")
@click.argument("state", required=False, type=click.Choice(("on", "off")))
@click.option(
    "--ntfy",
    metavar="URL[#TOKEN]|default",
    multiple=True,
    help="An ntfy server at which devices meet; up to three.  [default: https://ntfy.sh]",
)
@click.option(
    "--stun", metavar="HOST:PORT|default", help="[default: stun.cloudflare.com:3478]"
)
@click.option(
    "--turn",
    metavar="turn://USER:PASSWORD@HOST:PORT|off",
    help="A server that passes the traffic if the routers allow no direct link.",
)
@pass_session
def internet(
    session: Session,
    *,
    state: str | None,
    ntfy: tuple[str, ...],
    stun: str | None,
    turn: str | None,
) -> None:
    """Show or change whether this device connects over the internet.

    If it is on, your devices and the members of your spaces and circles find each other
    at an ntfy server, and connect directly. Both devices must be on, unless a third
    device, a transfer folder or a relay is between them.
    """
    named = {"ntfy_servers": " ".join(ntfy), "stun_server": stun, "turn_server": turn}
    wish: Document = {
        name: None if value in {"default", "off"} else value
        for name, value in named.items()
        if value
    }
    if state is not None:
        wish["enabled"] = state == "on"
    client = session.client()
    answer = client.call("PATCH", _PATH, wish) if wish else client.get(_PATH)
    if session.as_json:
        print_json(answer)
        return
    fields = [("internet", "on" if answer["enabled"] else "off")]
    for each in answer["ntfy_servers"]:
        used = f"{each['sent_today']} of {answer['daily_messages']} messages today"
        fields.append(
            ("ntfy", f"{each['url']}, {used}" if answer["enabled"] else each["url"])
        )
        if each["cause"]:
            fields += [("cause", each["cause"]), ("to do", pasteable(each["fix"]))]
    fields += [
        ("STUN", answer["stun_server"]),
        ("TURN", answer["turn_server"] or "none"),
    ]
    print_fields((name, safe_line(value)) for name, value in fields)
    hint(_LEARNED if answer["enabled"] else "To turn it on: fractality internet on")


def read_invitation(client: Client, text: str, *, may_use_internet: bool) -> Document:
    """Return the API's `InvitationDocument` for a pasted text. With the person's
    consent, also turn on the setting `internet` with the invitation's ntfy servers.
    """
    found: Document = client.call("POST", "/v1/invitations/read", {"code": text})
    servers = found["needed_servers"]
    if agrees_to_servers(servers, may_use_internet=may_use_internet):
        client.call("PATCH", _PATH, {"invited_at": servers})
    return found


def agrees_to_servers(servers: list[str], *, may_use_internet: bool) -> bool:
    """Whether the person agrees to use the ntfy servers of an invitation."""
    if not servers or may_use_internet or not sys.stdin.isatty():
        return bool(servers) and may_use_internet
    hint(_LEARNED)
    named = safe_line(", ".join(servers))
    return confirm(f"Connect over the internet, by {named} and a STUN server?")
