"""Commands for shared spaces: create, list, invite, join, remove, leave, and more."""

import contextlib
import sys
from collections.abc import Callable
from http import HTTPStatus
from pathlib import Path
from typing import Any, Final, TypeVar
from urllib.parse import quote

import click
import msgspec

from crdt.errors import ConflictError, FractalityError, InvalidError, NotFoundError
from daemon.cli.asking import ask_present_passphrase, confirm, read_words
from daemon.cli.commands.backups import print_attachments
from daemon.cli.commands.completion import NODE_KEY
from daemon.cli.commands.devices.pairing import JOIN_SECONDS, await_joiner
from daemon.cli.commands.paused import print_paused
from daemon.cli.exits import Exit
from daemon.cli.output import Column, hint, pasteable, print_json, print_table
from daemon.cli.session import Session, pass_session
from daemon.cli.shapes import items
from daemon.cli.text import many, safe_line
from daemon.client import Client, Document, ProblemError, node_path
from fractality_client import platform
from fractality_client.spaces import ListedSpace, chosen_space

_Command = TypeVar("_Command", bound=Callable[..., Any])
_SPACES: Final = "/v1/spaces"
_JOINING: Final = "/v1/spaces/joining"
_COLUMNS: Final = (
    Column("name"),
    Column("id", spare=True),
    Column("role"),
    Column("nodes", right=True),
    Column("members", wide=True),
)
_ROLES: Final = {
    "admin": "an admin, who can read, write, invite and remove",
    "writer": "a writer, who can read and write",
    "reader": "a reader, who cannot write",
}
_WORDS_PURPOSE: Final = """\
These 24 words are the recovery phrase of this space, which is shown only once.
Write them down. They restore a backup of the space, and whoever uses them becomes an
admin. Nobody needs them to join. Your own recovery phrase does not open this space."""


def _member_options(command: _Command) -> _Command:
    """Add the options that say by which names the other members know this device."""
    return click.option(
        "--as",
        "member",
        metavar="MEMBER",
        required=True,
        help="Your name, as the other members see it.",
    )(_device_option(command))


def _device_option(command: _Command) -> _Command:
    return click.option(
        "--device",
        metavar="NAME",
        help="Name of this device, as the other members see it.",
    )(command)


@click.group(short_help="Share notes with other people, or keep separate graphs.")
def space() -> None:
    """Share notes with other people, or keep separate graphs.

    A shared space is a graph with its own members and keys. To work in one, add --space
    NAME to another command. Without it, commands use your personal space.
    """


@space.command(short_help="Create a shared space.")
@click.argument("name")
@_member_options
@pass_session
def new(session: Session, *, name: str, member: str, device: str | None) -> None:
    """Create the shared space NAME, with you as its admin.

    Its recovery phrase (24 words) is shown only once. It is needed to restore a backup
    of the space.
    """
    from daemon.home.words import words_grid

    asked = _given(name=name, member=member, device=device)
    answer = session.client().call("POST", _SPACES, asked)
    if session.as_json:
        print_json(answer)
        return
    made = answer["space"]
    click.echo(f"Created the space {safe_line(made['name'])}.\n")
    click.echo(f"{_WORDS_PURPOSE}\n\n{words_grid(answer['words'])}\n")
    named = _argument(session.client(), made)
    hint(f"To write in it: fractality add --space {named} TEXT")
    hint(f"To invite somebody: fractality space invite {named} MEMBER")


@space.command("list", short_help="List your spaces and their members.")
@pass_session
def list_spaces(session: Session) -> None:
    """List your personal space and your shared spaces, with their members."""
    answer = session.client().get(_SPACES)
    if session.as_json:
        print_json(answer)
        return
    print_table(_COLUMNS, [_row(each) for each in items(answer)])
    for each in items(answer):
        if each["closed"]:
            click.echo(safe_line(f"{each['name']} is closed: {each['closed']}"))
            hint("For a fix: fractality doctor")


def _row(found: Document) -> tuple[str, ...]:
    role = "personal" if found["personal"] else found["role"]
    members = (f"{each['name']} ({each['role']})" for each in found["members"])
    return (
        safe_line(found["name"]),
        safe_line(found["id"]),
        "closed" if found["closed"] else safe_line(role),
        "" if found["closed"] else f"{found['nodes']:,}",
        safe_line(", ".join(members)),
    )


@space.command(short_help="Invite a person, or another device of a member.")
@click.argument("which", metavar="SPACE")
@click.argument("member")
@click.option("--read-only", is_flag=True, help="Invite a reader, who cannot write.")
@click.option("--admin", is_flag=True, help="Invite an admin, who can invite others.")
@pass_session
def invite(
    session: Session, *, which: str, member: str, read_only: bool, admin: bool
) -> None:
    """Show a code by which one device of MEMBER joins SPACE, and wait for it.

    MEMBER is the name by which all members will know that person. A new member is a
    writer by default; another device of a member gets that member's role. Whoever joins
    can read everything in the space.

    The code is valid for one device and for ten minutes. Ctrl-C cancels it.
    """
    if read_only and admin:
        raise click.UsageError("Specify at most one of --read-only and --admin.")
    client = session.client()
    chosen = _shared(client, which)
    role = "reader" if read_only else "admin" if admin else None
    path = f"{_SPACES}/{chosen['id']}/invitations"
    opened = client.call("POST", path, _given(member=member, role=role))
    inside = msgspec.structs.replace(client, space=chosen["id"])
    await_joiner(session, inside, opened, "space join")


@space.command(short_help="Join a shared space with a code.")
@click.argument("code", required=False)
@click.option(
    "--at",
    "endpoint",
    metavar="HOST:PORT",
    help="Address of the inviting device, or of the space's relay. Needed if the device"
    " is not found automatically.",
)
@_device_option
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@pass_session
def join(
    session: Session,
    *,
    code: str | None,
    endpoint: str | None,
    device: str | None,
    yes: bool,
) -> None:
    """Join a shared space, using the CODE that 'fractality space invite' shows.

    The command shows the space, your role and who invites you, and asks before it
    joins. Your personal space is not changed, and the members see nothing of it.
    """
    client = msgspec.structs.replace(session.client(), answer_seconds=JOIN_SECONDS)
    if code is None:
        code = click.prompt("Code", err=True)
    if endpoint is None and sys.stderr.isatty():
        hint("Looking for the inviting device …")
    offer = client.call("POST", _JOINING, _given(code=code, endpoint=endpoint))
    try:
        text = (
            f"{offer['inviter']} invites you to the space {offer['name']}. You would be"
            f" {offer['member']}, {_ROLES.get(offer['role'], offer['role'])}."
        )
        click.echo(safe_line(text), err=True)
        _ask("Join it?", yes=yes)
    except BaseException:
        with contextlib.suppress(FractalityError):
            client.call("POST", f"{_JOINING}/decline")
        raise
    joined = client.call("POST", f"{_JOINING}/accept", _given(device=device))
    if session.as_json:
        print_json(joined)
        return
    click.secho(f"Joined the space {safe_line(joined['name'])}.", fg="green")
    hint(f"To see its notes: fractality list --space {_argument(client, joined)}")


@space.command(short_help="Remove a member, with all their devices.")
@click.argument("which", metavar="SPACE")
@click.argument("member")
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@pass_session
def remove(session: Session, *, which: str, member: str, yes: bool) -> None:
    """Remove MEMBER and all their devices from SPACE, and change its key.

    They get no later changes. They keep what they already have, and can still open
    backups of the space, also later ones: keep those out of their reach.
    """
    client = session.client()
    chosen = _shared(client, which)
    who, name = safe_line(member), safe_line(chosen["name"])
    names = [each["name"] for each in chosen["members"]]
    if names and member not in names:
        message = f"{name} has no member {member!r}. Its members: {', '.join(names)}."
        raise NotFoundError(message)
    _ask(f"Remove {who} and all their devices from {name}?", yes=yes)
    path = f"{_SPACES}/{chosen['id']}/members/{quote(member, safe='')}"
    answer = client.call("DELETE", path)
    if session.as_json:
        print_json(answer)
        return
    click.echo(
        f"Removed {who} from {name}. New changes are encrypted with a new key that they"
        " do not get.\nThey keep what they already have. They can still open backups of"
        " this space, also later ones: keep those out of their reach."
    )


@space.command(short_help="Delete this device's copy of a shared space.")
@click.argument("which", metavar="SPACE")
@click.option(
    "--force", is_flag=True, help="Also if changes exist only on this device."
)
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@pass_session
def leave(session: Session, *, which: str, force: bool, yes: bool) -> None:
    """Leave SPACE on this device, and permanently delete this device's copy.

    The other members keep theirs. Notes folders and backups of the space are not
    deleted. To come back, you need a new invitation.
    """
    client = session.client()
    chosen = _shared(client, which)
    name = safe_line(chosen["name"])
    _ask(f"Leave {name}, and permanently delete this device's copy?", yes=yes)
    try:
        client.call("DELETE", f"{_SPACES}/{chosen['id']}", query={"force": force})
    except ProblemError as error:
        if error.status == HTTPStatus.CONFLICT and not (force or session.as_json):
            raise ConflictError(f"{error} To leave anyway, add --force.") from None
        raise
    if session.as_json:
        print_json({"id": chosen["id"]})
        return
    click.echo(f"Left {name}. This device's copy is deleted.")
    if any(not each["is_me"] for each in chosen["members"]):
        click.echo("The others list this device until an admin removes it.")


@space.command(short_help="Move a note to another space.")
@click.argument("key", type=NODE_KEY)
@click.option("--to", metavar="SPACE", required=True, help="The space that gets it.")
@pass_session
def move(session: Session, *, key: str, to: str) -> None:
    """Copy the note KEY with its attachments to SPACE, and move it to the trash here.

    All members of SPACE can then read it. Its history, energy and edges stay here. To
    move a note out of a shared space, add --space.
    """
    client = session.client()
    target = _chosen(client, to)
    moved = client.call("POST", node_path(key, "move"), {"to": target["id"]})
    if session.as_json:
        print_json(moved)
        return
    count = moved["attachments"]
    files = f", with {many(count, 'attachment')}" if count else ""
    text = f"Moved {key} to {target['name']}{files}. Its key there is {moved['key']}."
    click.echo(safe_line(text))
    erase = f"fractality erase {platform.quote(safe_line(key))}"
    click.echo(pasteable(f"The original is in the trash. To erase it: {erase}"))


@space.command(short_help="Restore a backup of a shared space.")
@click.argument("file", type=click.Path(exists=True, dir_okay=False, path_type=Path))
@_member_options
@pass_session
def restore(session: Session, *, file: Path, member: str, device: str | None) -> None:
    """Add the shared space in the backup FILE to this home. Stop the daemon first.

    The recovery phrase of the space is read from standard input. This device becomes a
    new admin device of MEMBER. Sync, folders and daily backups of the space start
    paused. To only verify FILE, use 'fractality restore --check'.
    """
    from daemon.first_run.restoring import restore_space

    made = restore_space(
        session.home,
        file,
        lambda: read_words("the recovery phrase of the space"),
        member=member,
        device=device,
        ask_passphrase=ask_present_passphrase,
    )
    if session.as_json:
        print_json(msgspec.to_builtins(made))
        return
    click.echo(
        f"Restored the space {safe_line(made.name)}, with this device as an admin."
    )
    print_attachments(made.attachments)
    print_paused(msgspec.to_builtins(made.paused))


def _chosen(client: Client, text: str) -> Document:
    """Return the space with this name or id."""
    found: list[Document] = items(client.get(_SPACES))
    wanted = chosen_space(msgspec.convert(found, list[ListedSpace]), text)
    return next(each for each in found if each["id"] == wanted.id)


def _shared(client: Client, text: str) -> Document:
    """Return the shared space with this name or id."""
    chosen = _chosen(client, text)
    if chosen["personal"]:
        raise InvalidError("space", "must be a shared space, not your personal one")
    return chosen


def _argument(client: Client, found: Document) -> str:
    """Return what names a space in a command: its id, if the name does not."""
    name: str = found["name"]
    names = [each["name"] for each in items(client.get(_SPACES))]
    is_clear = names.count(name) == 1 and name == safe_line(name) and name[:1] != "-"
    return platform.quote(name) if is_clear else safe_line(found["id"])


def _ask(question: str, *, yes: bool) -> None:
    """End the command unless the person agrees."""
    if not yes and not confirm(question):
        click.echo("Nothing was changed.", err=True)
        click.get_current_context().exit(Exit.FAILED)


def _given(**fields: str | None) -> Document:
    return {name: value for name, value in fields.items() if value is not None}
