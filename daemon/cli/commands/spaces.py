"""Commands for shared spaces: create, list, invite, join, remove, leave, and more."""

import contextlib
import sys
import time
from collections.abc import Callable
from http import HTTPStatus
from pathlib import Path
from typing import Any, Final
from urllib.parse import quote

import click
import msgspec
from msgspec.structs import replace

from crdt.errors import ConflictError, FractalityError, InvalidError, NotFoundError
from daemon.cli.asking import ask_present_passphrase, confirm, read_words, with_source
from daemon.cli.commands.backups import print_attachments
from daemon.cli.commands.completion import UNAMBIGUOUS_KEY
from daemon.cli.commands.devices.internet import internet_option, read_invitation
from daemon.cli.commands.devices.pairing import (
    INVITATION_MARK,
    JOIN_SECONDS,
    await_joiner,
)
from daemon.cli.commands.paused import print_paused
from daemon.cli.crossing_report import embedded_option, print_paths, review_crossing
from daemon.cli.exits import Exit
from daemon.cli.folder_path import FolderPath
from daemon.cli.numbers import WholeNumber
from daemon.cli.output import Column, hint, pasteable, print_json, print_table
from daemon.cli.session import Session, pass_session
from daemon.cli.shapes import items
from daemon.cli.text import command_line, many, safe_line
from daemon.client import Client, Document, ProblemError, node_path
from fractality_client import platform
from fractality_client.spaces import ListedSpace, chosen_space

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
_OF_LASTING: Final = (
    "invitation",
    "invitation_expires_at",
    "anywhere",
    "transfer_folder",
)
_SYNC_SECONDS: Final = 120
_relay_option = click.option(
    "--relay/--no-relay",
    default=None,
    help="Let a new space use your relays.  [default: ask, or else not]",
)


def _device_option[Command: Callable[..., Any]](command: Command) -> Command:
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
@click.option(
    "--as",
    "member",
    metavar="MEMBER",
    required=True,
    help="Your name, as the other members see it.",
)
@_device_option
@_relay_option
@pass_session
def new(
    session: Session, *, name: str, member: str, device: str | None, relay: bool | None
) -> None:
    """Create the shared space NAME, with you as its admin.

    Your other devices join it too. Your recovery phrase and your backups cover it.
    """
    asked = _given(name=name, member=member, device=device)
    may_ask = sys.stdin.isatty() and not session.as_json
    answer = _create(session.client(), asked, relay=relay, may_ask=may_ask)
    if session.as_json:
        print_json(answer)
        return
    made = answer["space"]
    click.echo(f"Created the space {safe_line(made['name'])}.")
    named = _argument(session.client(), made)
    hint(f"To write in it: fractality add --space {named} TEXT")
    hint(f"To invite somebody: fractality space invite {named} MEMBER")


def _create(
    client: Client, asked: Document, *, relay: bool | None, may_ask: bool
) -> Document:
    """Create a space, and offer it the person's relays."""
    relays = [safe_line(each["name"]) for each in items(client.get("/v1/relays"))]
    if relay is None and relays and may_ask:
        relay = confirm(
            f"Sync it through {', '.join(relays)} too? Members learn that address."
        )
    answer: Document = client.call(
        "POST", _SPACES, asked | ({"relays": True} if relay else {})
    )
    for name in relays if relay is None else answer.get("failed_relays", ()):
        named = _argument(client, answer["space"])
        address = platform.quote(f"{safe_line(name)}#CODE")
        hint(
            "The space does not use your relay yet. To add it with its access code:"
            f" fractality relay add {address} --space {named}"
        )
    return answer


@space.command(short_help="Share a folder of your vault.")
@click.argument("folder", type=FolderPath(exists=True))
@click.option("--as", "member", metavar="MEMBER", help="Your name in a new space.")
@click.option(
    "--to",
    metavar="SPACE",
    help="An existing space.  [default: a new one, named like FOLDER]",
)
@embedded_option
@_relay_option
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@pass_session
def share(
    session: Session,
    *,
    folder: Path,
    member: str | None,
    to: str | None,
    with_embedded: bool | None,
    relay: bool | None,
    yes: bool,
) -> None:
    """Move the notes in FOLDER from your personal space to a shared one.

    FOLDER is inside a notes folder, and stays at its place on all your devices. The
    command first lists the files; ignored ones are not shared. For a folder that is
    shared already, it offers the attachments that its notes embed from outside. With
    --to, a copy or an empty folder can take the place of a shared one that is missing.
    """
    client, folder = (
        replace(session.client(), answer_seconds=_SYNC_SECONDS),
        folder.resolve(),
    )
    asked = _given(path=str(folder), to=to and _shared(client, to)["id"])
    plan = client.call("POST", f"{_SPACES}/share", asked | {"dry_run": True})
    if plan["space"] is None and member is None:
        raise click.UsageError("Specify --as MEMBER for a new space, or --to SPACE.")
    is_included = review_crossing(plan, with_embedded=with_embedded, may_ask=not yes)
    _ask(f"Share {safe_line(folder)}?", yes=yes)
    if plan["space"] is None:
        wish = _given(name=folder.name, member=member)
        asked["to"] = _create(client, wish, relay=relay, may_ask=not yes)["space"]["id"]
    done = client.call(
        "POST", f"{_SPACES}/share", asked | {"with_embedded": is_included}
    )
    if session.as_json:
        print_json(done)
        return
    chosen = _chosen(client, done["space"])
    named = _argument(client, chosen)
    click.echo(safe_line(f"Shared {folder} in the space {chosen['name']}."))
    hint(f"To invite somebody: fractality space invite {named} MEMBER")


@space.command(short_help="Make a shared folder personal again.")
@click.argument("folder", type=FolderPath())
@pass_session
def unshare(session: Session, *, folder: Path) -> None:
    """Stop sharing FOLDER, on all your devices. Its files become personal notes.

    The space and its members keep the notes that they have, and you stay a member. This
    also works for a copy or a leftover of a shared folder.
    """
    client = replace(session.client(), answer_seconds=_SYNC_SECONDS)
    done = client.call("POST", f"{_SPACES}/unshare", {"path": str(folder.resolve())})
    if session.as_json:
        print_json(done)
        return
    state = "are personal now" if done["is_personal"] else "no longer sync"
    click.echo(safe_line(f"The files in {done['path']} {state}."))
    for each in items(client.get(_SPACES)):
        if each["id"] == done["space"]:
            named = _argument(client, each)
            hint(f"You are still a member. To leave: fractality space leave {named}")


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
    for each in answer.get("requests", ()):
        state = each["refusal"] or f"It is joined when {each['inviter']} is online."
        click.echo(safe_line(f"{each['name']}: {state}"))
    for each in answer.get("elsewhere", ()):
        state = "is being joined" if each["following"] else "is not on this device"
        click.echo(f"{safe_line(each['name'])} {state}.")
        if not each["following"]:
            hint(f"To join it: fractality space follow {safe_line(each['id'])}")


def _row(found: Document) -> tuple[str, ...]:
    role = "personal" if found["personal"] else found["role"] or "joining"
    members = (f"{each['name']} ({each['role']})" for each in found["members"])
    return (
        safe_line(found["name"]),
        safe_line(found["id"]),
        "closed" if found["closed"] else safe_line(role),
        "" if found["closed"] else f"{found['nodes']:,}",
        safe_line(", ".join(members)),
    )


@space.command(short_help="Invite a person.")
@click.argument("which", metavar="SPACE")
@click.argument("member")
@click.option("--read-only", is_flag=True, help="Invite a reader, who cannot write.")
@click.option("--admin", is_flag=True, help="Invite an admin, who can invite others.")
@click.option(
    "--days",
    type=WholeNumber(1, 30),
    help="Print an invitation that lasts for this many days, instead of waiting.",
)
@click.option("--revoke", is_flag=True, help="End the invitation that --days made.")
@pass_session
def invite(
    session: Session,
    *,
    which: str,
    member: str,
    read_only: bool,
    admin: bool,
    days: int | None,
    revoke: bool,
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
    if revoke:
        client.call("DELETE", f"{path}/{quote(member, safe='')}")
        hint(f"Revoked the invitation for {safe_line(member)}.")
        return
    asked = _given(member=member, role=role) | ({"days": days} if days else {})
    opened = client.call("POST", path, asked)
    inside = msgspec.structs.replace(client, space=chosen["id"])
    if transfer := safe_line(opened["transfer_folder"]):
        hint(
            f"This space also syncs through the transfer folder '{transfer}'. Give"
            f" {safe_line(member)} access to it, and ask them to add it."
        )
    if days is None:
        await_joiner(session, inside, opened, "space join")
        return
    inside.call("DELETE", "/v1/pairing")  # its short code is not shown
    if session.as_json:
        print_json({name: opened[name] for name in _OF_LASTING})
        return
    until = safe_line(opened["invitation_expires_at"])[:16].replace("T", " ")
    where = "from any network" if opened["anywhere"] else "only in this network"
    hint(
        f"This invitation works once, {where}, until {until} UTC. Anybody who has it"
        " can join, so send it over a private channel."
    )
    click.echo(safe_line(opened["invitation"]))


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
@click.option(
    "--folder",
    type=FolderPath(),
    help="Sync its notes with this new folder, which may be inside your vault.",
)
@internet_option
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@pass_session
def join(
    session: Session,
    *,
    code: str | None,
    endpoint: str | None,
    device: str | None,
    folder: Path | None,
    may_use_internet: bool,
    yes: bool,
) -> None:
    """Join a shared space, using the CODE or invitation from 'fractality space invite'.

    The command shows the space, your role and who invites you, and asks before it
    joins. Your other devices follow. The members see nothing of your personal space.
    """
    client = msgspec.structs.replace(session.client(), answer_seconds=JOIN_SECONDS)
    if folder is not None:  # before the code is spent
        folder = folder.expanduser().absolute()
        if not folder.parent.is_dir() or any(folder.glob("[!.]*")):
            raise InvalidError(
                "folder", "must be new or empty, in a folder that exists"
            )
    if code is None:
        code = click.prompt("Code", err=True)
    if endpoint is None and sys.stderr.isatty():
        hint("Looking for the inviting device …")
    offer: Document = {}
    if INVITATION_MARK in code:
        offer = read_invitation(client, code, may_use_internet=may_use_internet)
    transfer = safe_line(offer.get("transfer_folder", ""))
    can_wait = offer.get("can_wait") and endpoint is None
    if not can_wait:
        offer = client.call("POST", _JOINING, _given(code=code, endpoint=endpoint))
    _ask_about_offer(client, offer, yes=yes)
    if can_wait:
        joined = client.call(
            "POST", f"{_SPACES}/requests", _given(code=code, device=device)
        )
    else:
        joined = client.call("POST", f"{_JOINING}/accept", _given(device=device))
    if transfer:
        hint(
            f"The members also sync through the transfer folder '{transfer}'. Ask for"
            " access to it, and add it once you have joined:"
            " fractality relay add FOLDER --space SPACE"
        )
    if not joined:
        hint("The inviting device is off. This device joins as soon as both are on.")
        if folder is not None:
            hint("Add the folder then: fractality folder add FOLDER --space SPACE")
        if session.as_json:
            print_json({"waiting": True})
        return
    if session.as_json:
        print_json(joined)
    else:
        click.secho(f"Joined the space {safe_line(joined['name'])}.", fg="green")
        hint(f"To see its notes: fractality list --space {_argument(client, joined)}")
    if folder is not None:
        _add_folder(
            replace(client, space=joined["id"]), folder, may_ask=not session.as_json
        )


def _ask_about_offer(client: Client, offer: Document, *, yes: bool) -> None:
    """End the command, and decline the offer, unless the person agrees."""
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


def _add_folder(client: Client, folder: Path, *, may_ask: bool) -> None:
    """Wait for a joined space's first sync, which gives the source name; then add its
    notes folder.
    """
    deadline = time.monotonic() + _SYNC_SECONDS
    while True:
        others = [e for e in items(client.get("/v1/devices")) if not e["is_this"]]
        sources = [each["source"] for each in client.get("/v1/places")["vaults"]]
        if any(
            e["last_ack"] and e["digest_equal"] and not e["pending_in"] for e in others
        ):
            break
        if time.monotonic() > deadline:
            message = (
                "Its notes have not arrived. Add the folder later: fractality folder"
                f" add {platform.quote(str(folder))} --space {client.space}"
            )
            raise ConflictError(message)
        time.sleep(0.2)

    def send(source: str | None) -> Document:
        asked = {
            "path": str(folder),
            "source": source,
            "new_thoughts": len(sources) < 2,
        }
        added: Document = client.call("POST", "/v1/notes-folders", asked)
        return added

    with_source(send, sources[0] if len(sources) == 1 else None, may_ask=may_ask)
    hint(f"All members can read what you put into {safe_line(folder)}.")


@space.command(short_help="Join a space that your other devices are in.")
@click.argument("which", metavar="SPACE")
@click.option(
    "--phrase",
    is_flag=True,
    help="If these devices are lost: read your recovery phrase from standard input.",
)
@click.option(
    "--force",
    is_flag=True,
    help="Delete a removed copy first, with its unsent changes.",
)
@pass_session
def follow(session: Session, *, which: str, phrase: bool, force: bool) -> None:
    """Join SPACE on this device, without an invitation.

    Devices do this by themselves, unless they left the space or 'fractality space list'
    only offers it. An admin's daemon admits the device; nobody is asked.
    """
    client = session.client()
    chosen = _shared(client, which)
    asked = {"words": read_words() if phrase else None, "force": force}
    client.call("POST", f"{_SPACES}/{chosen['id']}/follow", asked)
    if session.as_json:
        print_json({"id": chosen["id"]})
        return
    click.echo(f"Following {safe_line(chosen['name'])}.")
    hint("To see whether it waits for anything: fractality status")


@space.command("role", short_help="Change the role of a member.")
@click.argument("which", metavar="SPACE")
@click.argument("member")
@click.argument("role", type=click.Choice([*_ROLES]))
@pass_session
def change_role(session: Session, *, which: str, member: str, role: str) -> None:
    """Give MEMBER another role in SPACE. They keep their copies and folders."""
    client = session.client()
    path = f"{_SPACES}/{_shared(client, which)['id']}/members/{quote(member, safe='')}"
    answer = client.call("PATCH", path, {"role": role})
    if session.as_json:
        print_json(answer)
        return
    click.echo(f"{safe_line(member)} is now {_ROLES[role]}.")


@space.command(short_help="Remove a member, with all their devices.")
@click.argument("which", metavar="SPACE")
@click.argument("member")
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@pass_session
def remove(session: Session, *, which: str, member: str, yes: bool) -> None:
    """Remove MEMBER and all their devices from SPACE, and change its key.

    They get no later changes. They keep what they already have.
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
        " do not get.\nThey keep what they already have."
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

    Your other devices and the other members keep theirs. Notes folders and backups are
    not deleted. To come back, use 'fractality space follow' or a new invitation.
    """
    client = session.client()
    chosen = _shared(client, which)
    name = safe_line(chosen["name"])
    _ask(f"Leave {name}, and permanently delete this device's copy?", yes=yes)
    folders: list[Document] = []
    with contextlib.suppress(ProblemError):  # it may be closed, or elsewhere
        folders = items(replace(client, space=chosen["id"]).get("/v1/notes-folders"))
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
    for each in folders:
        path = platform.quote(safe_line(each["path"]))
        hint(f"To keep its files as personal notes: fractality space unshare {path}")


@space.command(short_help="Move a note to another space.")
@click.argument("key", type=UNAMBIGUOUS_KEY)
@click.option("--to", metavar="SPACE", required=True, help="The space that gets it.")
@click.option("--yes", is_flag=True, help="Do not ask about its attachments.")
@pass_session
def move(session: Session, *, key: str, to: str, yes: bool) -> None:
    """Copy the note KEY with its attachments to SPACE, and move it to the trash here.

    All members of SPACE can then read it. Its history, energy and edges stay here. To
    move a note out of a shared space, add --space.
    """
    client = session.client()
    target = _chosen(client, to)
    path, asked = node_path(key, "move"), {"to": target["id"]}
    if not session.as_json:
        names = client.call("POST", path, asked | {"dry_run": True})["files"]
        print_paths("These attachments go along:", names)
        _ask("Move it?", yes=yes or not names or not sys.stdin.isatty())
    moved = client.call("POST", path, asked)
    if session.as_json:
        print_json(moved)
        return
    count = moved["attachments"]
    files = f", with {many(count, 'attachment')}" if count else ""
    text = f"Moved {key} to {target['name']}{files}. Its key there is {moved['key']}."
    click.echo(safe_line(text))
    erase = command_line("erase", key)
    click.echo(pasteable(f"The original is in the trash. To erase it: {erase}"))


@space.command(short_help="Restore a backup of a shared space.")
@click.argument("file", type=click.Path(exists=True, dir_okay=False, path_type=Path))
@click.option(
    "--as",
    "member",
    metavar="MEMBER",
    help="With the phrase of a space: your name in it.",
)
@_device_option
@pass_session
def restore(
    session: Session, *, file: Path, member: str | None, device: str | None
) -> None:
    """Add the shared spaces in the backup FILE that this home lacks.

    Stop the daemon first. Your recovery phrase is read from standard input. If a
    space has a phrase of its own, its backup may need that, and then makes this device
    an admin. Sync, folders and daily backups of the spaces start paused.
    """
    from daemon.system.first_run.restoring import restore_space

    spaces = restore_space(
        session.home,
        file,
        lambda: read_words("your recovery phrase, or that of the space"),
        member=member,
        device=device,
        ask_passphrase=ask_present_passphrase,
    )
    if session.as_json:
        first, *further = msgspec.to_builtins(spaces)
        print_json(first | {"further": further})
        return
    for made in spaces:
        click.echo(f"Restored the space {safe_line(made.name)}.")
        print_attachments(made.attachments)
        print_paused(msgspec.to_builtins(made.paused))


def _chosen(client: Client, text: str) -> Document:
    """Return the space with this name or id."""
    answer, absent = client.get(_SPACES), {"personal": False, "members": []}
    found: list[Document] = [
        *items(answer),
        *(e | absent for e in answer.get("elsewhere", ())),
    ]
    wanted = chosen_space(msgspec.convert(found, list[ListedSpace]), text)
    return next(each for each in found if each["id"] == wanted.id)


def _shared(client: Client, text: str) -> Document:
    """Return the shared space with this name or id."""
    chosen = _chosen(client, text)
    if chosen["personal"]:
        raise InvalidError("space", "must be a shared space, not your personal one")
    return chosen


def _argument(client: Client, found: Document) -> str:
    """Return a space's name as a shell argument; its id if the name is ambiguous or
    unsafe.
    """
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
