"""Commands that show the state, the events and the token of the running daemon."""

import json
from collections.abc import Sequence
from typing import Any, Final

import click

from daemon.cli.attention_report import print_attention
from daemon.cli.commands.circles.circles import CIRCLE_COLUMNS, circle_row
from daemon.cli.commands.devices.devices import DEVICE_COLUMNS, device_row, moment
from daemon.cli.commands.devices.folders import FOLDER_COLUMNS, folder_row
from daemon.cli.commands.notes_folders import NOTES_FOLDER_COLUMNS, notes_folder_row
from daemon.cli.commands.paused import print_paused
from daemon.cli.embedding_progress import progress_text
from daemon.cli.model_hint import hint_at_model
from daemon.cli.numbers import WholeNumber
from daemon.cli.output import (
    hint,
    print_fields,
    print_json,
    print_table,
    to_json,
)
from daemon.cli.session import Session, pass_session
from daemon.cli.shapes import value_text
from daemon.cli.text import duration, many, safe_line
from daemon.client import DaemonAbsentError, Document, ServerSentEvent, parse_events

_STATES: Final = {
    "synced": "in sync on all devices",
    "syncing": "syncing",
    "behind": "some devices are missing changes",
    "alone": "on this device only",
    "stalled": "stalled: changes are pending, but sync makes no progress",
}
_DIGEST_SHOWN: Final = 12
_TYPE_COLUMN: Final = 18


@click.command(short_help="Show the status of this device.")
@pass_session
def status(session: Session) -> None:
    """Show the status of this device, its graph, your other devices and circles.

    It ends with the list of what needs attention, in all your spaces.
    """
    client = session.client()
    answer = client.get("/v1/status")
    if session.as_json:
        print_json(answer)
        return
    at_rest = answer["at_rest"]
    cipher, source = safe_line(at_rest["cipher"]), safe_line(at_rest["key_source"])
    fields = [
        ("person", _name(answer["person"]))
        if client.space is None
        else ("space", _name(answer["spaces"][0])),
        ("device", _name(answer["device"])),
        (
            "daemon",
            f"{safe_line(answer['version'])}, {_up(answer)}, port {client.port}",
        ),
        ("home", safe_line(session.home)),
        ("at rest", f"encrypted ({cipher}), key source {source}"),
    ]
    embeddings = answer.get("embeddings")
    if embeddings:
        fields.append(("embeddings", _embeddings(embeddings)))
        if progress := progress_text(embeddings):
            fields.append(("", progress))
    click.secho(f"{_summary(answer)}\n", bold=True)
    print_fields(fields)
    _print_parts(answer)
    hint_at_model(session)
    print_attention(answer.get("attention"))


def _summary(answer: Document) -> str:
    """Summarise the daemon's status in a few sentences."""
    space, backup = answer["spaces"][0], answer.get("backed_up_at")
    attention = answer.get("attention", ())
    others = [each for each in space["devices"] if each["role"] != "relay"]
    lacked = _lacked_files(space)
    safe = (not lacked) + sum(bool(each["safe"]) for each in others)
    if not space["devices"]:
        is_copied = any(each["complete"] for each in answer.get("folders", ()))
        place = (
            "on this device and in a transfer folder"
            if is_copied
            else "only on this device"
        )
    elif not others:
        is_sent = any(each["safe"] for each in space["devices"])
        place = (
            "on this device and at a relay" if is_sent else "not all at the relay yet"
        )
    elif safe > len(others):
        place = f"on {safe} devices"
    else:
        place = f"complete on {safe} of {len(others) + 1} devices"
    sentences = [
        f"{many(space.get('notes', space['nodes']), 'note')}, {place}.",
        f"Last backup: {moment(backup)}." if backup else "No backup yet.",
    ]
    if lacked:
        sentences.insert(1, f"This device does not have {many(lacked, 'attachment')}.")
    only_here = space.get("attachments", {}).get("only_there")
    if only_here and (space["devices"] or answer.get("folders")):
        sentences.insert(
            1, f"No other copy of {many(only_here, 'attachment')} is known."
        )
    if attention:
        verb = "needs" if len(attention) == 1 else "need"
        sentences.append(
            f"{many(len(attention), 'thing')} {verb} attention; see below."
        )
    return " ".join(sentences)


def _lacked_files(device: Document) -> int:
    """Count the attachments that a device, or this one in a space, may not have."""
    counts = device.get("attachments", {})
    return sum(counts.get(each, 0) for each in ("missing", "skipped", "unconfirmed"))


def _print_parts(answer: Document) -> None:
    """Print what the status says about the graph, folders and circles."""
    print_paused(answer.get("paused", ()))
    for step in answer.get("after_upgrade", ()):
        click.echo(f"\n{safe_line(step)}")
    for space in answer["spaces"]:
        _print_space(space, answer.get("attention", ()))
    if answer.get("folders"):
        click.echo()
        print_table(FOLDER_COLUMNS, [folder_row(each) for each in answer["folders"]])
        if any(each["cause"] for each in answer["folders"]):
            hint("For causes and fixes: fractality why")
    if answer.get("notes_folders"):
        click.echo()
        found = answer["notes_folders"]
        print_table(NOTES_FOLDER_COLUMNS, [notes_folder_row(each) for each in found])
        if any(each["cause"] for each in found):
            hint("For causes and fixes: fractality why")
    if answer.get("circles"):
        click.echo()
        print_table(CIRCLE_COLUMNS, [circle_row(each) for each in answer["circles"]])
        if any(each["cause"] for each in answer["circles"]):
            hint("For causes and fixes: fractality why")


def _up(answer: Document) -> str:
    return f"up {duration(answer['uptime_seconds'])}"


def _name(value: Any) -> str:
    """Return a person or device: `Ada (ab12…)`, or the id where there is no name."""
    if not isinstance(value, dict):
        return safe_line(value)
    if not value.get("name"):
        return safe_line(value["id"])
    return f"{safe_line(value['name'])} ({safe_line(value['id'])})"


def _embeddings(embeddings: Document) -> str:
    words = [embeddings.get("state"), embeddings.get("model"), embeddings.get("cause")]
    return ", ".join(safe_line(word) for word in words if word)


def _print_space(space: Document, attention: Sequence[Document]) -> None:
    state = _STATES.get(space["state"], safe_line(space["state"]))
    if space["state"] == "synced" and any(e["level"] != "notice" for e in attention):
        state = "devices have the same graph, but see below"
    elif space["state"] == "synced" and any(
        _lacked_files(e) for e in (space, *space["devices"]) if e.get("role") != "relay"
    ):
        state = "notes in sync; not every device is known to have all attachments"
    elif space["state"] == "synced" and not all(
        each["online"] for each in space["devices"]
    ):
        is_confirmed = any(each.get("through") for each in space["devices"])
        state += (
            ", as they last confirmed"
            if is_confirmed
            else " when they were last connected"
        )
    if space["state"] == "stalled":
        state = click.style(state, fg="red", bold=True)
    click.echo("\n" + click.style(safe_line(space.get("name") or "space"), bold=True))
    print_fields(
        [
            (
                "holds",
                f"{many(space['nodes'], 'node')}, {many(space['edges'], 'edge')}",
            ),
            ("digest", safe_line(space["digest"])[:_DIGEST_SHOWN]),
            ("state", state),
        ],
        indent=2,
    )
    if space["devices"]:
        click.echo()
        print_table(DEVICE_COLUMNS, [device_row(each) for each in space["devices"]])
        if any(each["cause"] for each in space["devices"]):
            hint("For causes and fixes: fractality why")


@click.command(short_help="Print events as they happen.")
@click.option(
    "--since",
    type=WholeNumber(0),
    metavar="ID",
    help="Also print past events, starting after this one.",
)
@pass_session
def events(session: Session, since: int | None) -> None:
    """Print each event on one line until Ctrl-C.

    If the daemon stops, the command ends with exit status 3.
    """
    client = session.client()
    headers = {} if since is None else {"Last-Event-ID": str(since)}
    with client.stream("/v1/events", headers=headers) as answer:
        for event in parse_events(answer.lines()):
            click.echo(_event_json(event) if session.as_json else _event_line(event))
    raise DaemonAbsentError(session.home)


def _event_json(event: ServerSentEvent) -> str:
    data = json.loads(event.data)
    return to_json({"id": event.id, "type": event.type, "data": data})


def _event_line(event: ServerSentEvent) -> str:
    """Return an event on one line: its number, its type, then its fields."""
    data: Document = json.loads(event.data)
    named = [
        f"{safe_line(name)}={value_text(value)}"
        for name, value in data.items()
        if name != "type"
    ]
    kind = safe_line(event.type)
    padding = " " * (_TYPE_COLUMN - len(kind)) if named else ""
    cells = (f"{safe_line(event.id):>6}", click.style(kind, bold=True) + padding)
    return "  ".join((*cells, *named))


@click.command(short_help="Print the token for the local API.")
@pass_session
def token(session: Session) -> None:
    """Print the token that programs send as `Authorization: Bearer TOKEN`.

    It gives full access to your graph. Keep it secret.
    """
    value = session.client().token
    if session.as_json:
        print_json({"token": value})
        return
    click.echo(value)
