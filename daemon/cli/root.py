"""The command `fractality`: its global options, the list of commands, error handling.

Rule: every expected error of a command ends here as a short message and an exit status
(see `exits`). Only a bug in this program shows a traceback.
"""

import errno
import os
from importlib import import_module
from pathlib import Path
from typing import Any, Final, NoReturn

import click
from click.exceptions import NoSuchCommand

from crdt.errors import FractalityError
from daemon.cli.exits import Exit, exit_status, problem, sentence
from daemon.cli.output import print_json
from daemon.cli.session import SUGGESTIONS, Session, default_home
from daemon.cli.space_option import take_space
from daemon.cli.text import safe_line
from daemon.client import ProblemError
from daemon.core.home.machine_home import give_back
from fractality_client import platform

SECTIONS: Final = {
    "Notes": {
        "add": "thoughts.adding.add",
        "show": "thoughts.reading.show",
        "list": "thoughts.reading.list_nodes",
        "today": "thoughts.recent.today",
        "log": "thoughts.recent.log",
        "edit": "thoughts.writing.edit",
        "rm": "thoughts.writing.remove",
        "restore-node": "thoughts.writing.restore_node",
        "erase": "thoughts.erasing.erase",
        "history": "thoughts.past.history",
        "undo": "thoughts.past.undo",
        "link": "thoughts.writing.link",
        "unlink": "thoughts.writing.unlink",
        "move": "thoughts.arranging.move",
        "rename": "thoughts.arranging.rename",
        "merge": "thoughts.arranging.merge",
        "tag": "thoughts.arranging.tag",
        "pulse": "thoughts.writing.pulse",
    },
    "Search": {
        "search": "thoughts.reading.search",
        "resonant": "thoughts.reading.resonant",
        "neighbours": "thoughts.reading.neighbours",
        "tree": "thoughts.tree.tree",
        "path": "thoughts.reading.path",
        "networks": "thoughts.networks.networks",
    },
    "Shared spaces": {"space": "spaces.space"},
    "Circles": {
        "circle": "circles.circles.circle",
        "publish": "circles.consensus.publish",
        "withdraw": "circles.consensus.withdraw",
        "consensus": "circles.consensus.consensus",
        "vote": "circles.consensus.vote",
        "integrate": "circles.consensus.integrate",
        "guests": "circles.guests.guests",
        "wisdom": "circles.wisdom.wisdom",
        "verify": "circles.verifying.verify",
    },
    "Files": {
        "attach": "attaching.attach",
        "files": "attaching.files",
        "import": "transfer.import_file",
        "export": "transfer.export",
        "folder": "notes_folders.folder",
        "backup": "backups.backup",
        "restore": "backups.restore",
    },
    "Devices": {
        "pair": "devices.pairing.pair",
        "join": "devices.pairing.join",
        "phone": "devices.phones.phone",
        "recover": "device.recover",
        "devices": "devices.devices.devices",
        "why": "devices.devices.why",
        "conflicts": "thoughts.conflicts.conflicts",
        "deletions": "thoughts.past.deletions",
        "erasures": "thoughts.erasing.erasures",
        "sync": "devices.devices.sync",
        "peers": "devices.devices.peers",
        "internet": "devices.internet.internet",
        "relay": "devices.relays.relay",
        "revoke": "devices.devices.revoke",
    },
    "This device": {
        "init": "device.init",
        "run": "device.run",
        "open": "opening.open_page",
        "quit": "opening.quit_daemon",
        "sessions": "opening.sessions",
        "programs": "programs.programs",
        "mcp": "programs.mcp",
        "words": "device.check_words",
        "passphrase": "device.passphrase",
        "status": "observing.status",
        "events": "observing.events",
        "doctor": "device.doctor",
        "token": "observing.token",
        "service": "device.service",
        "model": "model.model",
        "completion": "completion.completion",
        "demo": "demonstrating.demo",
        "manual": "manual.manual",
    },
}
"""The sections of the help, each with its commands and their locations below
`daemon.cli.commands`.
"""
_PLACES: Final = {
    name: place for commands in SECTIONS.values() for name, place in commands.items()
}
_FIRST_STEPS: Final = (
    ("fractality run", "Set up and start Fractality; leave it running."),
    ("fractality open", "Open your notes in the browser."),
    ("fractality folder add DIR", "Sync a folder of Markdown notes."),
    ("fractality add TEXT", "Write a note."),
    ("fractality search WORDS", "Find notes."),
    ("fractality show NOTE", "Print a note, by its title, path or key."),
    ("fractality status", "See whether anything needs attention."),
    ("fractality pair", "Show a code for a second computer."),
    ("fractality join CODE", "Enter that code there, before 'run'."),
    ("fractality backup FILE", "Write an encrypted backup."),
)
_SYNONYMS: Final = {
    "delete": "rm",
    "remove": "rm",
    "new": "add",
    "find": "search",
    "ls": "list",
    "start": "run",
    "stop": "quit",
    "share": "space share",
}
ALL_COMMANDS: Final = "fractality.all_commands"
"""The key in click's `meta` for whether the help lists all commands."""
_MANUAL: Final = (
    "'fractality COMMAND --help' has details. 'fractality manual' opens the manual."
)
_NO_ROOM: Final = (
    "There is no space left on the disk. Everything stored before is safe. Free some"
    " space, then run this command again."
)


class Commands(click.Group):
    """All commands, grouped by purpose in the help text.

    A command is loaded when somebody asks for it: loading all takes as long as to start
    Python.
    """

    def list_commands(self, ctx: click.Context) -> list[str]:
        """Return the names in the order of `SECTIONS`."""
        return list(_PLACES)

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        """Load a command; None if there is none of this name."""
        if cmd_name not in _PLACES:
            return None
        module, _, attribute = _PLACES[cmd_name].rpartition(".")
        command: click.Command = getattr(
            import_module(f"daemon.cli.commands.{module}"), attribute
        )
        return command

    def resolve_command(
        self, ctx: click.Context, args: list[str]
    ) -> tuple[str | None, click.Command | None, list[str]]:
        """Find the command that `args` begin with; click proposes only loaded ones."""
        try:
            name, command, rest = super().resolve_command(ctx, args)
        except NoSuchCommand as error:
            if meant := _SYNONYMS.get(error.command_name):
                ctx.fail(
                    f"No such command {error.command_name!r}. Did you mean {meant!r}?"
                )
            raise NoSuchCommand(error.command_name, None, _PLACES, ctx) from None
        if name is not None and command is not None:
            rest = take_space(ctx, name, command, rest)
        return name, command, rest

    def format_help_text(
        self, ctx: click.Context, formatter: click.HelpFormatter
    ) -> None:
        """Write the help's getting-started text, before the options."""
        super().format_help_text(ctx, formatter)
        with formatter.section("Getting started"):
            formatter.write_dl(_FIRST_STEPS)

    def format_commands(
        self, ctx: click.Context, formatter: click.HelpFormatter
    ) -> None:
        """Write one list per section, if all were asked for."""
        for title, names in SECTIONS.items() if ctx.meta.get(ALL_COMMANDS) else ():
            found = [(name, self.get_command(ctx, name)) for name in names]
            with formatter.section(title):
                formatter.write_dl(
                    [
                        (name, each.get_short_help_str(60))
                        for name, each in found
                        if each
                    ]
                )

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        """Parse the global options; `--json` may also stand after the command."""
        end = args.index("--") if "--" in args else len(args)
        if "--json" in args[:end]:
            others = [each for each in args[:end] if each != "--json"]
            args = ["--json", *others, *args[end:]]
        return super().parse_args(ctx, args)

    def invoke(self, ctx: click.Context) -> Any:
        """Run the command; turn what it raises into a message and an exit status."""
        try:
            return super().invoke(ctx)
        except FractalityError as error:
            _fail(ctx, error)
        except KeyboardInterrupt:
            ctx.exit(Exit.INTERRUPTED)
        except click.Abort as abort:
            # click raises it for both Ctrl-C and the end of the input at a prompt.
            ended = isinstance(abort.__context__, EOFError)
            click.echo("\nStopped, because the question was not answered.", err=True)
            ctx.exit(Exit.FAILED if ended else Exit.INTERRUPTED)
        except UnicodeEncodeError:
            _say("An argument is not valid UTF-8. Nothing was sent.")
            ctx.exit(Exit.WRONG_USAGE)
        except OSError as error:
            if platform.means_unread(error):  # then click ends without a message
                raise OSError(errno.EPIPE, error.strerror) from error
            if error.errno in {errno.ENOSPC, errno.EDQUOT}:
                _say(_NO_ROOM)
            else:
                named = f": {error.filename}" if error.filename else ""
                _say(f"{error.strerror or error}{named}")
            ctx.exit(Exit.FAILED)


def _help_all(ctx: click.Context, _: click.Parameter, is_asked: bool) -> None:  # noqa: FBT001  # a callback
    if is_asked and not ctx.resilient_parsing:
        ctx.meta[ALL_COMMANDS] = True
        click.echo(ctx.get_help())
        ctx.exit()


@click.group(
    cls=Commands,
    epilog=_MANUAL,
    context_settings={"help_option_names": ["-h", "--help"], "max_content_width": 88},
)
@click.option(
    "--home",
    type=click.Path(file_okay=False, path_type=Path),
    envvar="FRACTALITY_HOME",
    help="This device's data directory.  [default: ~/.local/state/fractality]",
)
@click.option(
    "--space",
    metavar="NAME|ID",
    help="Work in this shared space.  [default: your personal space]",
)
@click.option("--json", "as_json", is_flag=True, help="Print results as JSON.")
@click.option(
    "--help-all",
    is_flag=True,
    is_eager=True,
    expose_value=False,
    callback=_help_all,
    help="List all commands and exit.",
)
@click.version_option(package_name="fractality", message="fractality %(version)s")
@click.pass_context
def cli(
    ctx: click.Context, *, home: Path | None, space: str | None, as_json: bool
) -> None:
    """Your notes as a knowledge graph: on your devices, encrypted, usable offline."""
    if os.environ.get("NO_COLOR"):
        ctx.color = False
    ctx.obj = Session(
        home=(home or default_home()).absolute(),
        as_json=as_json,
        space=space,
    )
    if warning := platform.home_warning(ctx.obj.home, os.environ):
        click.echo(click.style("Warning: ", fg="yellow") + safe_line(warning), err=True)
    ctx.call_on_close(lambda: give_back(ctx.obj.home))


def _fail(ctx: click.Context, error: FractalityError) -> NoReturn:
    if ctx.params["as_json"]:
        print_json(problem(error, default_home()))
    else:
        text = sentence(error, default_home())
        # The daemon has named the space in its own texts.
        is_own = isinstance(ctx.obj, Session) and not isinstance(error, ProblemError)
        _say(ctx.obj.in_space(text) if is_own else text)
        if exit_status(error) is Exit.NOT_FOUND and (
            titles := ctx.meta.get(SUGGESTIONS)
        ):
            meant = " or ".join(f"'{safe_line(each)}'" for each in titles)
            click.echo(f"Did you mean {meant}?", err=True)
    ctx.exit(exit_status(error))


def _say(text: str) -> None:
    click.echo(click.style("Error: ", fg="red") + safe_line(text), err=True)
