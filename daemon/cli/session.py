"""The context that every command gets: the home, the space and the output format."""

from functools import cached_property
from pathlib import Path
from typing import Final

import click
import msgspec
from msgspec.structs import replace

from daemon.cli.text import safe_line
from daemon.client import Client, connect
from daemon.client import default_home as default_home
from daemon.core.home.machine_home import give_back
from daemon.core.home.space_commands import with_space
from daemon.core.home.space_folders import space_folders
from fractality_client import platform
from fractality_client.spaces import shared_space_id, spaces_of_home

SUGGESTIONS: Final = "fractality.suggestions"
"""In the `meta` of click: titles to suggest if a node is not found."""


class Session(msgspec.Struct, frozen=True, dict=True):
    """The global options of one run of the command line."""

    home: Path
    as_json: bool
    """Whether to print JSON instead of text for a person."""
    space: str | None = None
    """The name or id that was given with --space."""

    @cached_property
    def shared_id(self) -> str | None:
        """The id of the chosen space, None for the personal one; may ask the daemon."""
        return shared_space_id(self.home, self.space)

    def in_space(self, text: str) -> str:
        """Return a text in which commands name the chosen space."""
        return with_space(text, self.space and platform.quote(safe_line(self.space)))

    def has_shared_spaces(self) -> bool:
        """Whether the home has any shared space, open or closed."""
        return bool(space_folders(self.home))

    def client(self) -> Client:
        """Return a client of the chosen space, or raise `DaemonAbsentError`."""
        give_back(self.home)  # the daemon may have to read what this command wrote
        return connect(self.home, space=self.shared_id)

    def clients(self) -> list[tuple[str | None, Client]]:
        """Return (name, client) for the chosen space and, without --space, for each
        open shared space.
        """
        client = self.client()
        has_more = self.space is None and self.has_shared_spaces()
        spaces = spaces_of_home(self.home) if has_more else []
        shared = (each for each in spaces if not (each.personal or each.closed))
        return [
            (None, client),
            *((e.name, replace(client, space=e.id)) for e in shared),
        ]


pass_session = click.make_pass_decorator(Session)
