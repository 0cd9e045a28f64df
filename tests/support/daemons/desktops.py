"""A user's desktop without systemd, whose browser only records the pages it gets."""

import re
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from urllib.parse import unquote, urlsplit

from daemon.client import connect
from daemon.core.home.setup import initialise
from daemon.system.system_service.supervisor import stop_supervisor
from tests.support.daemons.daemons import PROGRAM, Api, environment

PASSPHRASE = "quince and slate"


class Desktop:
    """Runs commands as a menu entry does: without a terminal."""

    def __init__(self, folder: Path) -> None:
        self.folder, self.home = folder, folder / "my home"
        self.autostart = folder / ".config/autostart/fractality.desktop"
        opener = folder / "xdg-open"
        opener.write_text('#!/bin/sh\necho "$1" >> "$HOME/opened"\n')
        opener.chmod(0o755)
        self.variables = environment(
            PATH=str(folder),
            HOME=str(folder),
            DISPLAY="none",
            FRACTALITY_HOME=str(self.home),
            FRACTALITY_PORT="0",
            FRACTALITY_DISCOVERY="false",
        )

    def make_locked_home(self) -> str:
        """Return the recovery phrase of a new home with a passphrase."""
        return initialise(
            self.home, None, "passphrase", lambda: PASSPHRASE, environment={}
        ).words

    def run(self, *words: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [PROGRAM, *words],
            env=self.variables,
            input="",
            capture_output=True,
            text=True,
            check=False,
        )

    def click(self) -> subprocess.CompletedProcess[str]:
        return self.run("open", "--start")

    def opened(self) -> list[str]:
        """Return the URLs of the files that the browser got."""
        file = self.folder / "opened"
        return file.read_text().splitlines() if file.exists() else []

    def page(self, number: int = -1) -> str:
        return Path(unquote(urlsplit(self.opened()[number]).path)).read_text()

    def browser(self, number: int = -1) -> Api:
        """Sign in with the code in a page that was opened."""
        code = re.findall(r"#open=([\w-]+)", self.page(number))[0]
        answer = self.api.request("POST", "/v1/sessions/redeem", {"code": code})
        return Api(self.api.port, answer.document["token"])

    @property
    def api(self) -> Api:
        client = connect(self.home)
        return Api(client.port, client.token)


@contextmanager
def desktop_in(folder: Path) -> Iterator[Desktop]:
    """Yield a desktop, and stop its daemon afterwards."""
    desktop = Desktop(folder)
    try:
        yield desktop
    finally:
        stop_supervisor(desktop.home)
