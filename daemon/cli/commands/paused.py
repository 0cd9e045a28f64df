"""Prints what is paused, with the commands that resume it."""

from collections.abc import Sequence
from typing import Final

import click

from daemon.cli.output import pasteable, print_fields
from daemon.cli.text import safe_line
from daemon.client import Document

_NAMES: Final = {
    "sync": "devices, relays, circles",
    "shared_folder": "writing to a transfer folder",
    "notes_folder": "notes folder",
    "backup_schedule": "daily backups",
}


def print_paused(parts: Sequence[Document]) -> None:
    """Print each paused feature, such as sync, with the command that resumes it."""
    if parts:
        click.echo("\nPaused. To resume, with the daemon running:")
        commands = ((e["kind"], pasteable(safe_line(e["command"]))) for e in parts)
        print_fields([(_NAMES.get(k, safe_line(k)), c) for k, c in commands], indent=2)
