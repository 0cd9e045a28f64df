"""Carries out several changes as one step, so that one undo takes all of them back."""

from collections.abc import Iterable, Sequence

from daemon.cli.output import hint
from daemon.client import Client, Document, ProblemError, node_path


def check_present(client: Client, keys: Iterable[str]) -> None:
    """Raise the daemon's 404 if one of the nodes is absent."""
    for key in keys:
        client.get(node_path(key))


def carry_out(client: Client, commands: Sequence[Document]) -> None:
    """Send commands as one batch; raise the first problem."""
    failures = client.batch(commands)
    if failures:
        if len(failures) < len(commands):
            hint("The command was only partly applied. To revert it: fractality undo")
        raise ProblemError(failures[0]["problem"])
