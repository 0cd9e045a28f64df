"""Commands that work on this machine and its home, and need no running daemon.

Each imports its heavy libraries when it is called, so that other commands need not wait
for them.
"""

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final, Literal

import click
import msgspec

from crdt.errors import FractalityError, WrongKeyError
from daemon.cli.asking import (
    ask_new_passphrase,
    ask_present_passphrase,
    confirm,
    read_words,
)
from daemon.cli.attention_report import attention_title, fetch_attention, stops_sync
from daemon.cli.commands.paused import print_paused
from daemon.cli.exits import Exit, start_command
from daemon.cli.numbers import WholeNumber
from daemon.cli.output import hint, pasteable, print_fields, print_json
from daemon.cli.recovery_phrase import confirm_phrase, unconfirmed_words
from daemon.cli.session import Session, default_home, pass_session
from daemon.cli.shapes import items
from daemon.cli.text import safe_line
from daemon.client import connect
from daemon.core.home.machine_home import SYSTEM_HOME, give_back
from daemon.core.home.space_folders import space_folders
from daemon.system.finding import Finding
from fractality_client.spaces import spaces_of_home

if TYPE_CHECKING:
    from crdt.store.key_sources import KeySource
    from daemon.core.home.setup import InitResult
    from daemon.system.system_service.manager import Scope


def key_options[Command: Callable[..., Any]](command: Command) -> Command:
    """Add the options that choose where the key of the store is kept."""
    choices = {
        "key-file": "Store the database key in a file in the home.",
        "keyring": "Store the database key in the system keyring.",
        "passphrase": (
            "Protect the database key with a passphrase, required at each start."
        ),
    }
    for source, text in choices.items():
        command = click.option(
            f"--{source}", "key_source", flag_value=source, help=text
        )(command)
    return command


_ANSWER_SECONDS: Final = 5.0


@click.command(short_help="Create a new identity and its first device.")
@click.option("--name", help="Name of this device.  [default: the host name]")
@click.option(
    "--yes",
    is_flag=True,
    help="Do not ask whether you have written down the recovery phrase.",
)
@key_options
@pass_session
def init(
    session: Session, *, name: str | None, yes: bool, key_source: KeySource | None
) -> None:
    """Create a new identity and its first device, and show the recovery phrase.

    The recovery phrase (24 words) is shown only once. It is a key, not a copy of your
    data: recovery also needs another of your devices, a relay, a transfer folder or a
    backup.
    """
    from daemon.core.home.setup import initialise

    made = initialise(session.home, name, key_source, ask_new_passphrase)
    if session.as_json:
        print_json(made_document(made) | {"words": made.words})
        return
    _print_words(made.words)
    print_made(session, made)
    try:
        while not yes and not confirm(
            "\nHave you written down the recovery phrase?", err=False
        ):
            _print_words(made.words)
    except click.Abort:
        hint(
            "\nThe device was created. Write down its recovery phrase now: it cannot"
            " be shown again."
        )
        raise


def made_document(made: InitResult) -> dict[str, Any]:
    """Return a new device as JSON."""
    paused = {"paused": msgspec.to_builtins(made.paused)} if made.paused else {}
    return _fields(made) | paused


def _fields(made: InitResult) -> dict[str, Any]:
    return {"person": made.person, "device": made.device, "key_source": made.key_source}


def print_made(session: Session, made: InitResult) -> None:
    """Print a new device, how to start it, and what is paused."""
    fields = [*_fields(made).items(), ("home", str(session.home))]
    print_fields((name.replace("_", " "), safe_line(value)) for name, value in fields)
    click.echo(f"\nStart it with: {start_command(session.home, default_home())}")
    print_paused(msgspec.to_builtins(made.paused))


def _print_words(words: str) -> None:
    from daemon.core.home.words import words_shown

    click.echo(words_shown(words))


@click.command("words", short_help="Verify your recovery phrase (24 words).")
@click.option(
    "--check", "is_check", is_flag=True, help="Enter the phrase to verify it."
)
@click.option(
    "--enrol",
    "is_enrolment",
    is_flag=True,
    help="Enter the phrase, so that an upgraded device can sync again.",
)
@click.option(
    "--show", "is_shown", is_flag=True, help="Show a phrase that is not confirmed yet."
)
@pass_session
def check_words(
    session: Session, *, is_check: bool, is_enrolment: bool, is_shown: bool = False
) -> None:
    """Explain the recovery phrase (24 words), or verify your copy of it.

    The phrase is read from standard input. If you put it off at the first start,
    --show prints it until --check confirms it. Then it cannot be shown again.
    """
    from daemon.core.home.words import WORDS_PURPOSE, are_words_of, words_grid

    if session.space is not None and not is_check:
        raise click.UsageError("With --space, 'words' needs --check.")
    if is_enrolment:
        device = session.client().call("PUT", "/v1/enrolment", {"words": read_words()})
        if session.as_json:
            print_json(device)
            return
        click.echo("This device can sync now. To invite the others: fractality pair")
        return
    if is_shown:
        words = unconfirmed_words(session)
        if session.as_json:
            print_json({"words": words})
            return
        click.echo(f"{WORDS_PURPOSE}\n\n{words_grid(words)}\n")
        hint("Write it down, then confirm it: fractality words --check")
        return
    if not is_check:
        click.echo(
            "Your recovery phrase (24 words) cannot be shown again once it is"
            f" confirmed.\n{WORDS_PURPOSE}"
        )
        hint("To check what you wrote down: fractality words --check")
        return
    person = session.client().get("/v1/status")["person"]
    if not are_words_of(read_words(), person["id"]):
        message = (
            "This recovery phrase belongs to somebody else, or to an earlier home. It"
            " does not open this one. Nothing was changed."
            if session.shared_id is None
            else "This is not the recovery phrase of that space. Nothing was changed."
        )
        raise WrongKeyError(message)
    if session.shared_id is None:
        confirm_phrase(session)
    if session.as_json:
        print_json({"is_right": True})
        return
    click.echo(
        f"This is the recovery phrase of {safe_line(person['name'])}. Keep it safe."
    )


@click.command(short_help="Set, change or reset the passphrase.")
@click.option(
    "--reset",
    is_flag=True,
    help="Open the home with your recovery phrase, if the passphrase is forgotten or"
    " the keyring has lost the key.",
)
@click.option(
    "--keyring",
    is_flag=True,
    help="With --reset: keep the key in the keyring, and set no passphrase.",
)
@pass_session
def passphrase(session: Session, *, reset: bool, keyring: bool) -> None:
    """Set or change the passphrase that protects this home.

    Stop the daemon first. Afterwards it asks for the passphrase at each start, in the
    terminal or else in the browser. Backups still open with your recovery phrase.
    """
    from daemon.core.home.passphrases import change_passphrase, reset_passphrase

    if reset:
        ask_new = None if keyring else ask_new_passphrase
        reset_passphrase(session.home, read_words, ask_new)
    elif keyring:
        raise click.UsageError("--keyring needs --reset.")
    else:
        change_passphrase(session.home, ask_present_passphrase, ask_new_passphrase)
    if session.as_json:
        print_json({"key_source": "keyring" if keyring else "passphrase"})
    elif keyring:
        click.echo("The key of this home is in the keyring again.")
    else:
        click.echo("This home now opens with the new passphrase.")


@click.command(short_help="Run Fractality in the foreground.")
@click.option(
    "--port",
    type=WholeNumber(0, 65535),
    help="Port of the local API.  [default: 7373, or a free one]",
)
@click.option(
    "--peer-port",
    type=WholeNumber(0, 65535),
    help="Port for connections from other devices.  [default: 7374, or a free one]",
)
@click.option(
    "--no-discovery",
    is_flag=True,
    help="Do not search the local network for devices, and do not announce this one.",
)
@click.option(
    "--browser/--no-browser",
    default=None,
    help="Set up a new home in the browser.  [default: if there is a terminal]",
)
@click.option(
    "--config",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help="Settings file.  [default: config.toml in the home]",
)
@pass_session
def run(session: Session, /, *, no_discovery: bool, **flags: object) -> None:
    """Run the daemon of this home until Ctrl-C.

    If the home is empty, setup opens in your browser. Without a terminal, a new
    identity is created immediately; 'fractality words --show' gives its phrase.

    Port 0 selects any free port. The file run.json in the home lists the ports in use.
    """
    from daemon.core.memory import uncollected

    with uncollected():  # Garbage collection would take a fifth of the start.
        from daemon import app

    given = {name: value for name, value in flags.items() if value is not None}
    if no_discovery:
        given["discovery"] = False
    click.get_current_context().exit(app.run(session.home, given))


@click.command(short_help="Recover your graph with the recovery phrase.")
@click.argument("place", metavar="ADDRESS|FOLDER")
@click.option("--name", help="Name of this device.  [default: the host name]")
@click.option(
    "--space", metavar="ID", help="The space to recover, if you have several."
)
@key_options
@pass_session
def recover(
    session: Session,
    *,
    place: str,
    name: str | None,
    space: str | None,
    key_source: KeySource | None,
) -> None:
    """Create a new device in an empty home, using your recovery phrase.

    ADDRESS is the address of another of your devices whose daemon is running
    ('fractality pair' shows it there), or of your relay, without an access code. FOLDER
    is a transfer folder of your devices. For a backup, use 'fractality restore'.

    The new device downloads your graph when you start it. It cannot detect whether the
    latest changes or device removals were withheld from it.

    The recovery phrase (24 words) is read from standard input.
    """
    from crdt.ids import SpaceId, parse_id
    from daemon.core.event_loop import run_measured
    from daemon.core.home.setup import refuse_existing
    from daemon.sync.recovery.places import source_at
    from daemon.sync.recovery.recovering_home import recover_home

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
    click.echo("Created a new device. It downloads your graph when you start it.")
    text = "Remove the devices that you have lost: fractality revoke DEVICE\n"
    click.echo(pasteable(text))
    print_made(session, made)


@click.command(short_help="Diagnose problems and suggest fixes.")
@click.option(
    "--rebuild",
    "is_rebuild",
    is_flag=True,
    help="Rebuild the list and search indexes. Stop the daemon first.",
)
@pass_session
def doctor(session: Session, *, is_rebuild: bool) -> None:
    """Check this home, the daemon and the system, and suggest fixes.

    Without --rebuild, nothing is changed. The exit status is 1 if there is a problem.
    Shared spaces are checked too; --space shows the details of one.

    Use --rebuild if lists or search results are wrong. It rebuilds the indexes, the
    counts and the digest from the graph, and does not change your data.
    """
    from daemon.system.doctor.doctor import examine, examine_space, rebuild

    if is_rebuild:
        totals = rebuild(session.home, space=session.space)
        if session.as_json:
            print_json({"nodes": totals.nodes, "edges": totals.edges})
        else:
            click.echo(
                f"Rebuilt the indexes: {totals.nodes:,} nodes, {totals.edges:,} edges."
            )
        return
    if session.space is None:
        findings = examine(session.home)
    else:
        findings = examine_space(session.home, session.space)
    findings += _attention(session)
    names = ("ok", "title", "detail", "fix")
    if session.as_json:
        print_json([{name: getattr(each, name) for name in names} for each in findings])
    else:
        for each in findings:
            mark = (
                click.style("✓", fg="green") if each.ok else click.style("✗", fg="red")
            )
            if each.ok and each.title.startswith("attention, "):
                mark = click.style("!", fg="yellow")
            detail = pasteable(safe_line(each.detail))
            click.echo(f"{mark} {safe_line(each.title)}: {detail}")
            if each.fix:
                click.echo(f"    {pasteable(safe_line(each.fix))}")
    if not all(each.ok for each in findings):
        click.get_current_context().exit(Exit.FAILED)


def _attention(session: Session) -> list[Finding]:
    """Return the running daemon's list of what needs attention."""
    try:
        client = connect(session.home, _ANSWER_SECONDS, space=session.shared_id)
        entries = fetch_attention(client)
    except FractalityError, OSError:  # other findings tell why
        return []
    return [
        Finding(
            not stops_sync(e), f"attention, {attention_title(e)}", e["cause"], e["fix"]
        )
        for e in entries
    ]


def _folders_in_use(home: Path) -> list[Path]:
    """Return the transfer folders and notes folders of a running daemon."""
    try:
        client = connect(home)
        kinds = ("/v1/folders", "/v1/notes-folders")
        spaces = spaces_of_home(home) if space_folders(home) else []
        shared = [each.id for each in spaces if not (each.personal or each.closed)]
        paths = [
            Path(each["path"])
            for space in (None, *shared)
            for kind in kinds
            for each in items(client.get(kind, {"space": space}))
        ]
    except FractalityError:  # none is running
        return []
    # In the service's sandbox, each becomes a mount point, which cannot be renamed.
    return [each for each in paths if {*paths}.isdisjoint(each.parents)]


@click.command(short_help="Start Fractality automatically, in the background.")
@click.argument("verb", type=click.Choice(["install", "remove", "run", "status"]))
@click.option(
    "--system",
    is_flag=True,
    help="Start at boot instead of at login. Requires Linux and root.",
)
@pass_session
def service(
    session: Session,
    *,
    verb: Literal["install", "remove", "run", "status"],
    system: bool,
) -> None:
    """Install or remove the background service, or show its status and log.

    The service is a systemd unit on Linux, a launchd agent on macOS, and a startup
    program on Windows. The last two use 'service run', a supervisor that restarts the
    daemon after a failure and writes its log to the home.
    """
    if verb == "run":
        from daemon.system.system_service.supervisor import keep

        keep(session.home)
        return
    from daemon.system.system_service.service import (
        install,
        remove,
        status,
        this_manager,
    )

    home = SYSTEM_HOME if system and session.home == default_home() else session.home
    scope: Scope = "system" if system else "user"
    manager = this_manager(scope, home)
    if verb == "install":
        give_back(home)
        folders = _folders_in_use(home) if system else []
        text = install(manager, folders)
        if system and (known := _folders_in_use(home)) != folders:
            text = install(manager, known)  # only a daemon that runs can name them
    else:
        text = {"remove": remove, "status": status}[verb](manager)
    if session.as_json:
        print_json({"scope": scope, "told": text})
        return
    click.echo("\n".join(map(safe_line, text.split("\n"))))
