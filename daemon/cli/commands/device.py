"""Commands that work on this machine and its home, and need no running daemon.

Each imports its heavy libraries when it is called, so that other commands need not wait
for them.
"""

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Any, Literal, TypeVar

import click
import msgspec

from crdt.errors import FractalityError, WrongKeyError
from daemon.cli.asking import (
    ask_new_passphrase,
    ask_present_passphrase,
    confirm,
    read_words,
)
from daemon.cli.commands.paused import print_paused
from daemon.cli.exits import Exit, start_command
from daemon.cli.numbers import WholeNumber
from daemon.cli.output import hint, pasteable, print_fields, print_json
from daemon.cli.session import Session, default_home, pass_session
from daemon.cli.shapes import items
from daemon.cli.text import safe_line
from daemon.client import connect
from daemon.home.machine_home import SYSTEM_HOME, give_back

if TYPE_CHECKING:
    from crdt.store.key_sources import KeySource
    from daemon.home.setup import InitResult
    from daemon.services.manager import Scope


_Command = TypeVar("_Command", bound=Callable[..., Any])


def key_options(command: _Command) -> _Command:
    """Add the options that choose where the key of the store is kept."""
    choices = {
        "key-file": "Keep the encryption key in a file in the home folder.",
        "keyring": "Keep the encryption key in the keyring of your desktop.",
        "passphrase": "Protect the data with a passphrase, asked at each start.",
    }
    for source, text in choices.items():
        command = click.option(
            f"--{source}", "key_source", flag_value=source, help=text
        )(command)
    return command


@click.command(short_help="Make a new person and their first device.")
@click.option("--name", help="Name of this device.  [default: the machine's name]")
@click.option(
    "--yes", is_flag=True, help="Do not ask whether you have written the words down."
)
@key_options
@pass_session
def init(
    session: Session, *, name: str | None, yes: bool, key_source: "KeySource | None"
) -> None:
    """Make a new person with this device as the first one, and show the 24 words.

    The 24 words are your recovery phrase, and they are shown only once. They open your
    thoughts, but do not contain them. So to get everything back, you also need another
    device of yours, a relay, a shared folder or a backup.
    """
    from daemon.home.setup import initialise

    made = initialise(session.home, name, key_source, ask_new_passphrase)
    if session.as_json:
        print_json(made_document(made) | {"words": made.words})
        return
    _print_words(made.words)
    print_made(session, made)
    try:
        while not yes and not confirm("\nHave you written the words down?", err=False):
            _print_words(made.words)
    except click.Abort:
        hint(
            "\nThe device is made, and these are its words. Write them down now: nobody"
            " can show them again."
        )
        raise


def made_document(made: "InitResult") -> dict[str, Any]:
    """Return a new device as JSON."""
    paused = {"paused": msgspec.to_builtins(made.paused)} if made.paused else {}
    return _fields(made) | paused


def _fields(made: "InitResult") -> dict[str, Any]:
    return {"person": made.person, "device": made.device, "key_source": made.key_source}


def print_made(session: Session, made: "InitResult") -> None:
    """Print a new device, how to start it, and what is paused."""
    fields = [*_fields(made).items(), ("home", str(session.home))]
    print_fields((name.replace("_", " "), safe_line(value)) for name, value in fields)
    click.echo(f"\nStart it with: {start_command(session.home, default_home())}")
    print_paused(msgspec.to_builtins(made.paused))


def _print_words(words: str) -> None:
    from daemon.home.words import words_shown

    click.echo(words_shown(words))


@click.command("words", short_help="Check the 24 words that you wrote down.")
@click.option("--check", "is_check", is_flag=True, help="Type them, and compare.")
@click.option(
    "--enrol",
    "is_enrolment",
    is_flag=True,
    help="Type them, so that an upgraded device can sync again.",
)
@pass_session
def check_words(session: Session, *, is_check: bool, is_enrolment: bool) -> None:
    """Say what your 24 words are for; with --check, say whether yours are right.

    The words are read from standard input. They cannot be shown again.
    """
    from daemon.home.words import WORDS_PURPOSE, are_words_of

    if is_enrolment:
        device = session.client().call("PUT", "/v1/enrolment", {"words": read_words()})
        if session.as_json:
            print_json(device)
            return
        click.echo("This device can sync now. To invite the others: fractality pair")
        return
    if not is_check:
        click.echo(f"Nobody can show your 24 words again.\n{WORDS_PURPOSE}")
        hint("To check what you wrote down: fractality words --check")
        return
    person = session.client().get("/v1/status")["person"]
    if not are_words_of(read_words(), person["id"]):
        message = (
            "These are the words of somebody else, or of an earlier home. They do not"
            " open this one. Nothing was changed."
        )
        raise WrongKeyError(message)
    if session.as_json:
        print_json({"is_right": True})
        return
    click.echo(f"These are the words of {safe_line(person['name'])}. Keep them safe.")


@click.command(short_help="Set or change the passphrase.")
@pass_session
def passphrase(session: Session) -> None:
    """Lock this home by a new passphrase, also if it had none.

    Stop the daemon first. It then asks for the passphrase at each start, so start it in
    a terminal, not as a service. Backups still open with your 24 words.
    """
    from daemon.home.setup import change_passphrase

    change_passphrase(session.home, ask_present_passphrase, ask_new_passphrase)
    if session.as_json:
        print_json({"key_source": "passphrase"})
        return
    click.echo("The new passphrase opens this home now, and nothing else does.")


@click.command(short_help="Run the daemon in the foreground.")
@click.option(
    "--port",
    type=WholeNumber(0, 65535),
    help="Port of the local API.  [default: 7373]",
)
@click.option(
    "--peer-port",
    type=WholeNumber(0, 65535),
    help="Port for your other devices.  [default: 7374]",
)
@click.option(
    "--no-discovery",
    is_flag=True,
    help="Do not search the local network for devices, and do not announce this one.",
)
@click.option(
    "--browser/--no-browser",
    default=None,
    help="Set a new home up in the browser.  [default: if there is a terminal]",
)
@click.option("--relay", metavar="URL", hidden=True)
@click.option(
    "--config",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help="File with settings.  [default: config.toml in the home folder]",
)
@pass_session
def run(session: Session, /, *, no_discovery: bool, **flags: object) -> None:
    """Run the daemon of this home until Ctrl-C.

    If the home is empty, you choose in your browser how it gets its device. Without a
    terminal, a new person is made at once, as by 'fractality init'.

    Port 0 means any free port; the file run.json in the home says which ones were
    chosen.
    """
    from daemon.memory import uncollected

    with uncollected():  # Garbage collection would take a fifth of the start.
        from daemon import app

    given = {name: value for name, value in flags.items() if value is not None}
    if no_discovery:
        given["discovery"] = False
    click.get_current_context().exit(app.run(session.home, given))


@click.command(short_help="Get everything back with the 24 words.")
@click.argument("place", metavar="ADDRESS|FOLDER")
@click.option("--name", help="Name of this device.  [default: the machine's name]")
@click.option(
    "--space", metavar="ID", help="Which space, if there are several with your name."
)
@key_options
@pass_session
def recover(
    session: Session,
    *,
    place: str,
    name: str | None,
    space: str | None,
    key_source: "KeySource | None",
) -> None:
    """Make a new device in an empty home, with your 24 words and what has your data.

    ADDRESS is that of another device of yours whose daemon is running ('fractality
    pair' shows it there), or that of your relay, without an access code. FOLDER is one
    through which your devices sync. With a backup, use 'fractality restore'.

    The new device gets your thoughts when you start it. It can only know what it was
    given: the newest changes and removals of devices can be held back.

    The command asks for your 24 words and reads them from standard input.
    """
    from crdt.ids import SpaceId, parse_id
    from daemon.event_loop import run_measured
    from daemon.home.setup import refuse_existing
    from daemon.recovery.places import source_at
    from daemon.recovery.recovering_home import recover_home

    refuse_existing(session.home)  # before the person types 24 words
    source = source_at(place, session.home)
    recovering = recover_home(
        session.home,
        read_words(),
        source,
        space=None if space is None else SpaceId(parse_id(space)),
        name=name,
        key_source=key_source,
        ask_passphrase=ask_new_passphrase,
    )
    made = run_measured(recovering)
    if session.as_json:
        print_json(made_document(made))
        return
    click.echo("This is a new device of yours now. It gets your thoughts when it runs.")
    text = "Remove the devices that you have lost: fractality revoke DEVICE\n"
    click.echo(pasteable(text))
    print_made(session, made)


@click.command(short_help="Find problems and say how to solve them.")
@click.option(
    "--rebuild",
    "is_rebuild",
    is_flag=True,
    help="Rebuild lists and text search instead. Stop the daemon first.",
)
@pass_session
def doctor(session: Session, *, is_rebuild: bool) -> None:
    """Check this home, the daemon and the system, and say how to solve problems.

    Without --rebuild, nothing is changed. The exit status is 1 if there is a problem.

    Use --rebuild if lists or searches are wrong. It makes them again from your
    thoughts, together with the counts and the digest. The thoughts stay unchanged.
    """
    from daemon.operations.doctor import examine, rebuild

    if is_rebuild:
        totals = rebuild(session.home)
        if session.as_json:
            print_json({"nodes": totals.nodes, "edges": totals.edges})
        else:
            click.echo(
                "Rebuilt lists and text search from your thoughts:"
                f" {totals.nodes:,} nodes, {totals.edges:,} edges."
            )
        return
    findings = examine(session.home)
    names = ("ok", "title", "detail", "fix")
    if session.as_json:
        print_json([{name: getattr(each, name) for name in names} for each in findings])
    else:
        for each in findings:
            mark = (
                click.style("✓", fg="green") if each.ok else click.style("✗", fg="red")
            )
            detail = pasteable(safe_line(each.detail))
            click.echo(f"{mark} {safe_line(each.title)}: {detail}")
            if each.fix:
                click.echo(f"    {pasteable(safe_line(each.fix))}")
    if not all(each.ok for each in findings):
        click.get_current_context().exit(Exit.FAILED)


def _shared_folders(home: Path) -> list[Path]:
    """Return the folders through which a running daemon syncs, and those with notes."""
    try:
        client = connect(home)
        kinds = ("/v1/folders", "/v1/notes-folders")
        return [
            Path(each["path"]) for kind in kinds for each in items(client.get(kind))
        ]
    except FractalityError:  # none is running
        return []


@click.command(short_help="Start the daemon automatically, in the background.")
@click.argument("verb", type=click.Choice(["install", "remove", "run", "status"]))
@click.option(
    "--system",
    is_flag=True,
    help="Start it with the machine, not when you log in. Needs Linux and root.",
)
@pass_session
def service(
    session: Session,
    *,
    verb: Literal["install", "remove", "run", "status"],
    system: bool,
) -> None:
    """Install or remove the service that runs the daemon, or show its state and log.

    On Linux it is a unit of systemd, on macOS an agent of launchd, and on Windows a
    program that starts when you log in. The last two use 'run': it runs the daemon,
    starts it again after a failure, and keeps its log in the home.
    """
    if verb == "run":
        from daemon.services.supervisor import keep

        keep(session.home)
        return
    from daemon.services.service import install, remove, status, this_manager

    home = SYSTEM_HOME if system and session.home == default_home() else session.home
    scope: Scope = "system" if system else "user"
    manager = this_manager(scope, home)
    if verb == "install":
        give_back(home)
        folders = _shared_folders(home) if system else []
        text = install(manager, folders)
        if system and (known := _shared_folders(home)) != folders:
            text = install(manager, known)  # only a daemon that runs can name them
    else:
        text = {"remove": remove, "status": status}[verb](manager)
    if session.as_json:
        print_json({"scope": scope, "told": text})
        return
    click.echo("\n".join(map(safe_line, text.split("\n"))))
