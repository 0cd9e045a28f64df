"""Commands that list, sync and remove the person's devices."""

import sys
import time
from collections.abc import Sequence
from datetime import UTC, datetime
from typing import Any, Final

import click
from msgspec.structs import replace

from crdt.errors import ConflictError, NotFoundError
from daemon.cli.asking import confirm, read_words
from daemon.cli.attention_report import (
    fetch_attention,
    print_attention,
    print_entries,
    stops_sync,
)
from daemon.cli.commands.notes_folders import print_why_notes_folder
from daemon.cli.exits import Exit
from daemon.cli.output import (
    Column,
    hint,
    pasteable,
    print_fields,
    print_json,
    print_table,
)
from daemon.cli.path_report import may_be_path, print_path_state
from daemon.cli.session import Session, pass_session
from daemon.cli.shapes import items
from daemon.cli.text import ago, many, safe_line, size
from daemon.client import Document
from fractality_client.connection import Client

_POLL_SECONDS: Final = 0.5
_FILE_STATES: Final = {
    "missing": "is missing {}",
    "incoming": "has {} that this device is missing",
    "skipped": "does not keep {}",
}
DEVICE_COLUMNS: Final = (
    Column("name", wide=True),
    Column("id", spare=True),
    Column("role", spare=True),
    Column("link"),
    Column("to send", right=True),
    Column("to get", right=True),
    Column("acknowledged", spare=True),
    Column("state", wide=True),
)
_PEER_COLUMNS: Final = (
    Column("name", wide=True),
    Column("link"),
    Column("rtt", right=True),
    Column("sent", right=True),
    Column("received", right=True),
    Column("addresses", wide=True),
)
_LINKS: Final = {
    "webrtc": ("direct", "direct (WebRTC)"),
    "tcp": ("direct, TCP", "direct (TCP); WebRTC failed"),
    "relay": ("relayed", "relayed; the relay cannot read it"),
}
"""The names of the connection types, for a table and for `why`."""
_SHORT_ID: Final = 8
_ONLY: Final = "This is your only device. To add another one: fractality pair"
_ONLY_IN_SPACE: Final = (
    "This is the only device in this space. To add one: fractality space invite SPACE"
    " MEMBER"
)


@click.command(short_help="List your devices and their sync status.")
@pass_session
def devices(session: Session) -> None:
    """List all your devices, including removed ones, and their sync status.

    A device is in sync when it has stored all changes and shows the same graph.
    """
    answer = session.client().get("/v1/devices")
    if session.as_json:
        print_json(answer)
        return
    print_table(DEVICE_COLUMNS, [device_row(each) for each in items(answer)])


def device_row(device: Document) -> tuple[str, ...]:
    """Return the cells of `DEVICE_COLUMNS`."""
    name = safe_line(device["name"])
    is_here = bool(device.get("is_this"))
    # A removed device gets no more changes.
    is_synced_with = not (is_here or device.get("is_removed"))
    return (
        f"{name} (this one)" if is_here else name,
        safe_line(device["id"])[:_SHORT_ID],
        safe_line(device["role"]),
        short_link(device),
        str(device["pending_out"]) if is_synced_with else "",
        str(device["pending_in"]) if is_synced_with else "",
        moment(device["last_ack"]),
        "" if is_here else device_state(device),
    )


def short_link(device: Document) -> str:
    """Return the kind of the link to a device or relay in a word or two."""
    return _link(device)[0]


def _link(device: Document) -> tuple[str, str]:
    kind = device["link"]
    if kind is None:
        return "-", "none"
    if device["role"] == "relay":
        return safe_line(kind), safe_line(kind)
    return _LINKS.get(kind, (safe_line(kind), safe_line(kind)))


def moment(text: str | None) -> str:
    """Return how long ago something was, `-` if never."""
    return ago(text, datetime.now(UTC)) if text else "-"


def device_state(device: Document) -> str:
    """Return in a few words whether a device is in sync, or why it is not."""
    files = [] if device["role"] == "relay" else _file_states(device)
    if device["cause"]:
        return "; ".join([*files, safe_line(device["cause"])])
    if files:
        return "; ".join(files)
    if device["safe"] and device["digest_equal"] and not device["pending_in"]:
        through = device.get("through")
        return f"in sync, through {safe_line(through)}" if through else "in sync"
    return "syncing" if device["online"] else "not connected"


def _file_states(device: Document) -> list[str]:
    """Describe how the attachments of a device differ from those of this one."""
    counts = device.get("attachments", {})
    return [
        text.format(many(counts[name], "attachment"))
        for name, text in _FILE_STATES.items()
        if counts.get(name)
    ]


@click.command(short_help="Explain why a device, circle or file is not in sync.")
@click.argument("device", required=False, metavar="[DEVICE|PATH]")
@pass_session
def why(session: Session, device: str | None) -> None:
    """Explain whether each device, folder and circle is in sync, and how to fix it.

    With DEVICE (a name or an id), explain only that device.

    With the PATH of a file or folder, say which space syncs it, which rule leaves it
    out, or what it needs. Write ./NAME if a device has the same name.
    """
    client = session.client()
    listed = items(client.get("/v1/devices"))
    if device is None:
        found = [each for each in listed if not (each["is_this"] or each["is_removed"])]
    else:
        found = [each for each in listed if _is_named(each, device)]
    if device is not None and not found:
        if not may_be_path(device):
            raise NotFoundError(_UNKNOWN.format(device))
        if not print_path_state(session, device):
            click.get_current_context().exit(Exit.NOT_FOUND)
        return
    if session.as_json:
        print_json(found)
        return
    if not found:
        _print_alone(session)
    version = next((each.get("version") for each in listed if each["is_this"]), None)
    for each in found:
        _print_why(each, version)
    if device is None:
        status = client.get("/v1/status")
        for folder in status.get("folders", ()):
            _print_why_folder(folder)
        for notes in status.get("notes_folders", ()):
            print_why_notes_folder(notes)
        for circle in status["circles"]:
            _print_why_circle(circle)
        print_attention(status.get("attention"))


def _print_alone(session: Session) -> None:
    click.echo(pasteable(_ONLY if session.shared_id is None else _ONLY_IN_SPACE))


def _print_why(device: Document, own_version: str | None) -> None:
    click.echo(click.style(safe_line(device["name"]), bold=True))
    if device["is_this"]:
        click.echo("  This is the device that you are using.")
        return
    fields = [
        ("link", _link(device)[1]),
        ("stored there", _stored(device)),
        ("acknowledged", moment(device["last_ack"])),
    ]
    if device["role"] != "relay":  # it cannot read the graph
        is_equal = device["digest_equal"]
        fields.append(("same graph", "yes" if is_equal else "not yet"))
    if device.get("version") not in (None, own_version):
        fields.append(
            ("version", safe_line(f"{device['version']}; here {own_version}"))
        )
    if device["pending_in"]:
        fields.append(("to get", many(device["pending_in"], "change")))
    if files := _file_states(device):
        fields.append(("files", "; ".join(files)))
    fields += _relay_fields(device)
    if device["cause"]:
        fields.append(("cause", safe_line(device["cause"])))
    if device["fix"]:
        fields.append(("to do", pasteable(safe_line(device["fix"]))))
    print_fields(fields, indent=2)


def _relay_fields(device: Document) -> list[tuple[str, str]]:
    """Return the (name, value) lines of `why` about relays: a device's confirmation
    through one, or the devices that do not know one.
    """
    fields = []
    if through := device.get("through"):
        extent = "the notes" if _file_states(device) else "yes"
        fields.append(("in sync", f"{extent}, confirmed through {safe_line(through)}"))
    if names := device.get("unknown_to"):
        fields.append(("not known to", ", ".join(map(safe_line, names))))
    return fields


def _print_why_folder(folder: Document) -> None:
    click.echo(f"folder {click.style(safe_line(folder['path']), bold=True)}")
    fields = [
        (
            "stored there",
            "all changes" if folder["complete"] else "not all changes yet",
        ),
        ("used by", ", ".join(map(safe_line, folder["devices"])) or "no other device"),
    ]
    if folder["cause"]:
        fields.append(("cause", safe_line(folder["cause"])))
    if folder["fix"]:
        fields.append(("to do", pasteable(safe_line(folder["fix"]))))
    print_fields(fields, indent=2)


def _print_why_circle(circle: Document) -> None:
    click.echo(f"circle {click.style(safe_line(circle['name']), bold=True)}")
    members = many(circle["counts"]["members"], "member")
    fields = [
        ("links", f"{circle['links']}, in a circle of {members}"),
        ("same content", "yes" if circle["in_step"] else "not yet"),
    ]
    if circle["cause"]:
        fields.append(("cause", safe_line(circle["cause"])))
    if circle["fix"]:
        fields.append(("to do", safe_line(circle["fix"])))
    print_fields(fields, indent=2)


def _stored(device: Document) -> str:
    if device["pending_out"]:
        return f"all but {many(device['pending_out'], 'envelope')}"
    if device["last_ack"] and _file_states(device):
        return "all changes"
    return "everything" if device["safe"] else "not known yet"


def _is_named(device: Document, text: str) -> bool:
    """Whether `text` is a device's name, its id or the beginning of its id."""
    is_prefix = len(text) >= 4 and device["id"].startswith(text.lower())
    return bool(device["name"] == text or is_prefix)


@click.command(short_help="Permanently remove a lost or sold device.")
@click.argument("device")
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@click.option(
    "--phrase",
    is_flag=True,
    help="Sign with your recovery phrase: this holds even if DEVICE has removed yours.",
)
@click.option("--leave-circles", is_flag=True, help="Leave all your circles, too.")
@pass_session
def revoke(
    session: Session, *, device: str, yes: bool, phrase: bool, leave_circles: bool
) -> None:
    """Permanently remove DEVICE (a name or an id) from your devices.

    It receives no new changes or keys, and is removed from your shared spaces and
    circles too. The data that it already has stays on it. So do your keys for circles,
    with which a thief could add another device there. Only leaving them ends that,
    which is permanent and withdraws your posts.
    """
    client = session.client()
    chosen = chosen_device(items(client.get("/v1/devices")), device)
    name = safe_line(chosen["name"])
    if not yes:
        question = f"Remove {name} ({chosen['id'][:_SHORT_ID]}) permanently?"
        if count := chosen.get("attachments", {}).get("only_there"):
            files = many(count, "attachment")
            question = f"{name} has the only known copy of {files}. {question}"
        if not confirm(question):
            click.echo(f"Nothing was changed. {name} is still your device.", err=True)
            click.get_current_context().exit(Exit.FAILED)
    path = f"/v1/devices/{chosen['id']}"
    if phrase:
        answer = client.call("POST", f"{path}/removal", {"words": read_words()})
    else:
        answer = client.call("DELETE", path)
    if session.as_json:
        if leave_circles:
            _leave(session, answer.get("circles", ()))
        print_json(answer)
        return
    click.echo(
        f"Removed {name}. New changes are encrypted with a new key that it does not"
        " get. Your other devices learn of the removal as soon as they connect."
    )
    _print_added(answer.get("paired"))
    for space in answer.get("spaces", ()):
        state = (
            "the removal is pending"
            if space["pending"]
            else "it is not a member any more"
        )
        click.echo(f"Shared space {safe_line(space['name'])}: {state}.")
        print_entries(space["pending"])
        _print_added(space["invited"])
    if circles := answer.get("circles"):
        _warn_of_circles(session, circles, leaves=leave_circles, may_ask=not yes)


def _warn_of_circles(
    session: Session, circles: Sequence[Document], *, leaves: bool, may_ask: bool
) -> None:
    names = safe_line(", ".join(each["name"] for each in circles))
    click.echo(
        f"Members refuse it in: {names}. With its keys, a thief could still add another"
        " device there, and read and post as you."
    )
    question = "Leave these circles? Your posts disappear, and you cannot rejoin."
    if leaves or (may_ask and sys.stdin.isatty() and confirm(question)):
        _leave(session, circles)
        click.echo("You have left these circles.")
    else:
        hint("If a thief may have it: fractality circle leave CIRCLE")


def _leave(session: Session, circles: Sequence[Document]) -> None:
    for each in circles:
        session.client().call("DELETE", f"/v1/circles/{each['id']}")


def _print_added(names: Sequence[str] | None) -> None:
    if names:
        shown = safe_line("; ".join(names))
        click.echo(f"  It has added these devices. Remove any you do not know: {shown}")


_UNKNOWN: Final = "You have no device {!r}. 'fractality devices' lists your devices."


def chosen_device(known: list[Any], text: str, unknown: str = _UNKNOWN) -> Document:
    """Return the device in `known` with the name, id or id prefix `text`.

    Raises `NotFoundError` with the text `unknown`, or `ConflictError`.
    """
    found = [each for each in known if _is_named(each, text)]
    if not found:
        raise NotFoundError(unknown.format(text))
    if len(found) > 1:
        ids = ", ".join(
            each["id"][:_SHORT_ID] + (" (removed)" if each.get("is_removed") else "")
            for each in found
        )
        message = (
            f"{text!r} matches {many(len(found), 'device')}. Use an id instead: {ids}."
        )
        raise ConflictError(message)
    chosen: Document = found[0]
    return chosen


@click.command(short_help="List connections to your devices, or add an address.")
@click.option(
    "--add", metavar="HOST:PORT", help="Look for your other devices at this address."
)
@click.option(
    "--outer",
    metavar="HOST:PORT|off",
    help="The public address of a port that your router forwards to this device.",
)
@click.option(
    "--map-port",
    type=click.Choice(("on", "off")),
    help="Ask the router of this network to forward a port (PCP, NAT-PMP or UPnP).",
)
@pass_session
def peers(
    session: Session, *, add: str | None, outer: str | None, map_port: str | None
) -> None:
    """List connections to your other devices, or add an address to try.

    With --outer or --map-port, your devices and the members of your circles can reach
    this device from other networks. Both settings apply only in the network where you
    set them.
    """
    client = session.client()
    wish: dict[str, object] = {}
    if outer is not None:
        wish["outer_address"] = None if outer == "off" else outer
    if map_port is not None:
        wish["map_port"] = map_port == "on"
    if wish and session.space is not None:
        raise click.UsageError(
            "--outer and --map-port apply to all spaces, so they do not take --space."
        )
    if wish:
        _change_outer(session, wish)
        if add is None:
            return
    if add is not None:
        answer = client.call("POST", "/v1/peers", {"address": add})
        if session.as_json:
            print_json(answer)
        else:
            click.echo(f"Looking for your devices at {safe_line(answer['address'])}.")
        return
    answer = client.get("/v1/peers")
    if session.as_json:
        print_json(answer)
        return
    if not items(answer):
        _print_alone(session)
    else:
        print_table(_PEER_COLUMNS, [_peer_row(each) for each in items(answer)])
    if (state := answer.get("outer")) and (state["announced"] or state["cause"]):
        click.echo()
        _print_outer(state)


def _change_outer(session: Session, wish: Document) -> None:
    answer = session.client().call("PATCH", "/v1/peers/outer", wish)
    if session.as_json:
        print_json(answer)
    else:
        _print_outer(answer)
    lacks_address = wish.get("outer_address") and not answer["announced"]
    if lacks_address or (wish.get("map_port") and answer["cause"]):
        click.get_current_context().exit(Exit.FAILED)


def _print_outer(state: Document) -> None:
    if state["announced"]:
        way = f"mapped by {state['protocol']}" if state["protocol"] else "set manually"
        click.echo(safe_line(f"Outer address: {state['announced']}, {way}."))
    elif not state["cause"]:
        click.echo("This device has no outer address.")
    if state["cause"] and state["announced"]:
        told = f"No port is mapped: {state['cause']}. Forward it manually."
        click.echo(safe_line(told))
    elif state["cause"]:
        told = f"No outer address: {state['cause']}. {state['fix']}"
        click.echo(pasteable(safe_line(told)))


def _peer_row(peer: Document) -> tuple[str, ...]:
    rtt = peer["rtt_ms"]
    return (
        safe_line(peer["name"]),
        safe_line(peer["link"] or "-"),
        "-" if rtt is None else f"{rtt:.1f} ms",
        size(peer["bytes_out"]),
        size(peer["bytes_in"]),
        safe_line(", ".join(peer["addresses"]) or "none known"),
    )


@click.command(short_help="Sync with all devices now; pause or resume syncing.")
@click.option("--pause", "change", flag_value="pause", help="Pause syncing.")
@click.option("--resume", "change", flag_value="resume", help="Resume syncing.")
@click.option(
    "--check",
    is_flag=True,
    help="Wait for attachments too. Exit with status 1 if a relay or transfer folder is"
    " missing changes, an attachment could not be transferred, a notes folder could not"
    " be read, or there is a question or a problem.",
)
@pass_session
def sync(session: Session, *, change: str | None, check: bool) -> None:
    """Sync with all your devices now, and report the status of each.

    The command returns once your notes folders have been read and your relays and
    transfer folders have all changes, so that you can unplug a USB drive. If that
    fails, it says why. It covers all spaces, unless you name one. --resume leaves a
    shared space paused that was paused with --space or by a restore, and names it.
    """
    clients = session.clients()
    if change is None:
        answers = [_synced(e, {"wait": True}, with_files=check) for _, e in clients]
    else:
        answers = _change_pause([e for _, e in clients], is_paused=change == "pause")
    attention = fetch_attention(clients[0][1]) if check else None
    if session.as_json:
        spaces = {
            c.space: e for (_, c), e in zip(clients[1:], answers[1:], strict=True)
        }
        more = {"spaces": spaces or None, "attention": attention}
        print_json(answers[0] | {k: e for k, e in more.items() if e is not None})
    else:
        for (name, _), answer in zip(clients, answers, strict=True):
            if name is not None and change == "pause":
                click.echo(f"The shared space {safe_line(name)} is paused too.")
            else:
                _print_synced(session, name, answer)
        print_attention(attention)
    is_complete = all(e["complete"] for answer in answers for e in _awaited(answer))
    is_complete &= all(_files(each)["complete"] for each in answers)
    if check and (not is_complete or any(map(stops_sync, attention or ()))):
        click.get_current_context().exit(Exit.FAILED)


def _change_pause(clients: Sequence[Client], *, is_paused: bool) -> list[Document]:
    """Pause or resume sync in all spaces, through the first client; return
    each state.
    """
    first, *others = clients
    wish = {"paused": is_paused} | ({"all_spaces": True} if others else {})
    return [_synced(first, wish), *(_synced(each, {}) for each in others)]


def _synced(
    client: Client, document: Document, *, with_files: bool = False
) -> Document:
    answer: Document = client.call("POST", "/v1/sync", document)
    while True:
        if not any(each["busy"] for each in _awaited(answer)):
            if not (with_files and _files(answer)["busy"]):
                return answer
            time.sleep(_POLL_SECONDS)
        can_resume = answer.get("notes_folders") or answer.get("attachments")
        again = {"rescan": False} if can_resume else {}
        answer = client.call("POST", "/v1/sync", document | again)


def _files(answer: Document) -> Document:
    return answer.get("attachments") or {"complete": True, "busy": False}


def _awaited(answer: Document) -> list[Document]:
    return [*answer.get("places", ()), *answer.get("notes_folders", ())]


def _print_synced(session: Session, space: str | None, answer: Document) -> None:
    if space is not None:
        click.secho(f"\nspace {safe_line(space)}", bold=True)
        session = replace(session, space=space)
    if answer["paused"]:
        text = "Syncing is paused. To resume: fractality sync --resume"
        click.echo(pasteable(session.in_space(text)))
    elif answer["devices"] or answer.get("places"):
        _print_plans(answer["devices"], answer.get("places", []))
    elif space is None:
        _print_alone(session)
    else:
        click.echo("on this device only")
    for each in answer.get("notes_folders", ()):
        if not each["complete"]:
            _print_lack(f"notes in {each['path']}: not all were read", each)


def _print_plans(devices: Sequence[Document], places: Sequence[Document]) -> None:
    relays = {each["name"] for each in places if each["kind"] == "relay"}
    for each in devices:
        if each["name"] not in relays:
            click.echo(f"{safe_line(each['name'])}: {safe_line(each['plan'])}")
    for each in places:
        name = safe_line(f"{each['kind']} {each['name']}")
        if each["complete"]:
            click.echo(f"{name}: has all changes")
        else:
            _print_lack(f"{name}: did not get all changes", each)


def _print_lack(line: str, found: Document) -> None:
    click.echo(safe_line(line), err=True)
    for text in filter(None, (found["cause"], found["fix"])):
        click.echo(f"  {safe_line(text)}", err=True)
