"""The option `--space`, and where it may stand.

Rule: a command that `space_commands` does not list refuses the option. So none, not
even a new one, can act on the personal space when another space was asked for.
"""

from collections.abc import Sequence
from typing import Final

import click

from daemon.core.home.space_commands import works_in_a_space

OPTION: Final = "--space"
_INSTEAD: Final = {
    "pair": "To add a device to a space: fractality space invite SPACE MEMBER",
    "join": "To join a space: fractality space join CODE",
    "restore": "To restore a space: fractality space restore FILE --as MEMBER",
    "space": "It takes the space as an argument, if it needs one.",
    "token": "For a token of one space: fractality programs add NAME --space SPACE",
}


def take_space(
    ctx: click.Context, name: str, command: click.Command, args: Sequence[str]
) -> list[str]:
    """Move the option from a command's arguments to the global options in `ctx`.

    Returns the other arguments. Raises `UsageError` if the command does not take it.
    """
    spaces, others = _split(args)
    words = [name]
    if isinstance(command, click.Group) and others:
        words.append(others[0])
        command = command.get_command(ctx, others[0]) or command
    if any(OPTION in each.opts for each in command.params):  # it has its own
        spaces, others = [], list(args)
    if ctx.params.get("space") is not None:
        spaces.append(ctx.params["space"])
    if not spaces:
        return others
    ctx.params["space"] = spaces[0]
    if ctx.resilient_parsing or not {"-h", "--help"}.isdisjoint(others[:2]):
        return others
    if len(spaces) > 1 or not spaces[0]:
        raise click.UsageError(f"{OPTION} needs the name or id of exactly one space.")
    if not works_in_a_space(words):
        text = (
            f"'{' '.join(words)}' does not work in one space, so it does not take"
            f" {OPTION}. Nothing was changed. {_INSTEAD.get(name, '')}"
        )
        raise click.UsageError(text.rstrip())
    return others


def _split(args: Sequence[str]) -> tuple[list[str], list[str]]:
    """Return the values of `--space`, and all other arguments."""
    spaces, others, rest = list[str](), list[str](), iter(args)
    for each in rest:
        if each == "--":
            others += [each, *rest]
        elif each == OPTION:
            spaces.append(next(rest, ""))
        elif each.startswith(f"{OPTION}="):
            spaces.append(each.partition("=")[2])
        else:
            others.append(each)
    return spaces, others
