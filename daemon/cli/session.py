"""The context that every command gets: the home folder and the output format."""

from pathlib import Path

import click
import msgspec

from daemon.client import Client, connect
from daemon.client import default_home as default_home
from daemon.home.machine_home import give_back


class Session(msgspec.Struct, frozen=True):
    """The global options of one run of the command line."""

    home: Path
    as_json: bool
    """Whether to print JSON instead of text for a person."""

    def client(self) -> Client:
        """Return a client of the home's daemon, or raise `DaemonAbsentError`."""
        give_back(self.home)  # the daemon may have to read what this command wrote
        return connect(self.home)


pass_session = click.make_pass_decorator(Session)
