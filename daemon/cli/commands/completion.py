"""Shell completion: prints the script for a shell, and completes node keys."""

import os
import sys
from collections.abc import Callable
from contextlib import suppress
from typing import Any, Final, Literal

import click
from click.shell_completion import CompletionItem, get_completion_class

from crdt.errors import ConflictError, FractalityError
from daemon.cli.numbering import key_of_number
from daemon.cli.session import SUGGESTIONS, Session, default_home
from daemon.cli.shapes import items, label_of, node_of
from daemon.cli.text import safe_line
from daemon.client import Client, Document, ProblemError, Query, connect
from fractality_client.spaces import shared_space_id

_TIMEOUT_SECONDS: Final = 0.5
_OFFERED: Final = 50
LOOKED_UP: Final = 2
"""The number of keys to fetch to decide whether a prefix is unique."""

type Shell = Literal["bash", "zsh", "fish"]
_INSTALLING: Final[dict[Shell, str]] = {
    "bash": "fractality completion bash"
    " > ~/.local/share/bash-completion/completions/fractality",
    "zsh": "fractality completion zsh > ~/.zfunc/_fractality"
    "   # a folder of your fpath, before compinit",
    "fish": "fractality completion fish > ~/.config/fish/completions/fractality.fish",
}


@click.command(short_help="Print a shell completion script.")
@click.argument("shell", type=click.Choice(sorted(_INSTALLING)))
def completion(shell: Shell) -> None:
    """Print the completion script for SHELL.

    The script's last lines explain how to install it.
    """
    from daemon.cli.shells import replace_clicks_completion

    replace_clicks_completion()
    script = get_completion_class(shell)(
        click.get_current_context().find_root().command,
        {},
        "fractality",
        "_FRACTALITY_COMPLETE",
    )
    click.echo((script.source_template % script.source_vars()).strip())
    click.echo("\n# To install this, run the next line, then open a new shell:")
    click.echo(f"#   {_INSTALLING[shell]}")


class NodeKeyType(click.ParamType[str]):
    """A key, a number in the last list, a title, a path, or the start of one key."""

    name = "key"

    def __init__(self, *, is_permanent: bool = False) -> None:
        """`is_permanent` marks the argument of a command that cannot be undone."""
        self._is_permanent = is_permanent

    def convert(
        self, value: str, param: click.Parameter | None, ctx: click.Context | None
    ) -> str:
        """Return the whole key; raise `ConflictError` if it may be several.

        A key that does not exist is returned as it is: the daemon says so better.
        """
        if ctx is None or ctx.resilient_parsing or value in {"", "-"}:
            return value
        session: Session = ctx.find_root().obj
        client = session.client()
        keys = keys_beginning(client, value)
        if value in keys:
            return value
        if (numbered := key_of_number(client, value)) is not None:
            return numbered
        if value in keys_beginning(client, value, in_trash=True):
            return value  # do not expand the key of a trashed node to another key
        found = _named(client, value)
        if found["keys"]:
            first, *others = dict.fromkeys(
                found["keys"] + (keys if len(keys) == 1 else [])
            )
            is_script = session.as_json or not sys.stdin.isatty()
            if others and len(keys) == 1 and is_script and not self._is_permanent:
                # Scripts from before titles were accepted mean the key.
                remark = f"{value} is also a title. It was taken for the key {keys[0]}."
                click.echo(safe_line(remark), err=True)
                return keys[0]
            if others:
                message = (
                    f"{value} may mean several nodes, such as {first} and {others[0]}."
                    " Use a key. Nothing was changed."
                )
                raise ConflictError(message)
            return str(first)
        if not keys:
            ctx.meta.setdefault(SUGGESTIONS, []).extend(found["similar"])
            return value
        if len(keys) > 1:
            message = (
                f"Several keys begin with {value}, such as {keys[0]} and {keys[1]}."
                " Use a longer prefix. Nothing was changed."
            )
            raise ConflictError(message)
        return keys[0]

    def shell_complete(
        self, ctx: click.Context, param: click.Parameter, incomplete: str
    ) -> list[CompletionItem[str]]:
        """Return nodes whose keys begin with `incomplete`, or else with this word.

        Returns none if the daemon does not answer within half a second.
        """
        given = ctx.find_root().params
        home = (given.get("home") or default_home()).expanduser()
        try:
            space = shared_space_id(home, given.get("space"), _TIMEOUT_SECONDS)
            client = connect(home, _TIMEOUT_SECONDS, space=space)
            found = client.get("/v1/nodes", {"prefix": incomplete, "limit": _OFFERED})
            if incomplete and not items(found):
                worded: Query = {"q": incomplete, "mode": "text", "limit": _OFFERED}
                found = client.get("/v1/search", worded)
        except FractalityError, OSError:
            return []
        return [
            CompletionItem(node["key"], help=label_of(node))
            for node in map(node_of, items(found))
            if not node["key"].startswith("-")  # it would be read as an option
        ]


class WholeKeyType(NodeKeyType):
    """The whole key of a node that may be gone, or its number in the last list.

    A shortened key would find another node.
    """

    def convert(
        self, value: str, param: click.Parameter | None, ctx: click.Context | None
    ) -> str:
        """Return the key unchanged, or resolve a number from the last list to
        its key.
        """
        if ctx is None or ctx.resilient_parsing or not value.isdecimal():
            return value
        session: Session = ctx.find_root().obj
        client = session.client()
        for in_trash in (False, True):
            if value in keys_beginning(client, value, in_trash=in_trash):
                return value
        return key_of_number(client, value) or value


def _named(client: Client, text: str) -> Document:
    """Return the nodes with a title or a path; a file on this disk comes first."""
    found: Document = {"keys": [], "similar": []}
    for name in [os.path.realpath(text), text] if os.path.isfile(text) else [text]:
        with suppress(ProblemError):  # the name may be blank or too long
            found = client.get("/v1/named", {"name": name, "limit": LOOKED_UP})
        if found["keys"]:
            break
    return found


def keys_beginning(client: Client, text: str, *, in_trash: bool = False) -> list[str]:
    """Return at most two keys with the prefix `text`; an exact match comes first."""
    query: Query = {"prefix": text, "trash": in_trash or None, "limit": LOOKED_UP}
    return [str(node["key"]) for node in items(client.get("/v1/nodes", query))]


NODE_KEY: Final = NodeKeyType()
UNAMBIGUOUS_KEY: Final = NodeKeyType(is_permanent=True)
WHOLE_KEY: Final = WholeKeyType()


def several_keys[Command: Callable[..., Any]](
    command: Command,
    *,
    are_required: bool = True,
    are_whole: bool = False,
    are_piped: bool = True,
) -> Command:
    """Add the argument `keys`, a list of node keys, to a command.

    `are_whole` forbids shortened keys, as for nodes in the trash. With `are_piped`, `-`
    reads the keys from standard input.
    """
    return click.argument(
        "keys",
        metavar="KEY..." if are_required else "[KEY...]",
        type=WHOLE_KEY if are_whole else NODE_KEY,
        nargs=-1,
        required=are_required,
        callback=_or_from_input if are_piped else None,
    )(command)


def _or_from_input(
    ctx: click.Context, param: click.Parameter, keys: tuple[str, ...]
) -> tuple[str, ...]:
    """Read the keys from standard input if - is given, one on each line.

    They must be whole: nobody sees what a shortened one would become.
    """
    if keys != ("-",) or ctx.resilient_parsing:
        return keys
    return tuple(filter(None, click.open_file("-").read().splitlines()))
