"""A bare Debian in a chroot, and Windows under Wine.

Their default browser is a script that records the file that it was asked to open. The
tests open that file in this machine's Chromium.
"""

import json
import os
import subprocess
import tempfile
from pathlib import Path
from typing import NamedTuple
from urllib.parse import unquote

from installers.project import BUILD, REPOSITORY
from tests.support.daemons.daemons import Api, wait_until


class Packages(NamedTuple):
    """The files of one build."""

    deb: Path
    archive: Path
    installer: Path
    arm_deb: Path
    arm_archive: Path


def run(*command, status=0, **options):
    """Check the exit status, and return the output. Children may run on."""
    with tempfile.TemporaryFile() as output:
        done = subprocess.run(
            command,
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=output,
            check=False,
            **options,
        )
        output.seek(0)
        text = output.read().decode(errors="replace")
    assert done.returncode == status, text
    return text


def megabytes(folder):
    """Return the disk space that a folder takes."""
    return int(run("du", "--summarize", "--block-size=MB", folder).partition("MB")[0])


class Account:
    """A user's home of Fractality, and the user's browser."""

    def __init__(self, home, browser, root=Path("/")):
        self.home, self.root = home, root
        self._opened = browser.with_suffix(".opened")
        browser.write_text('#!/bin/sh\necho "$1" > "$0.new"; mv "$0.new" "$0.opened"\n')
        browser.chmod(0o755)

    def running(self):
        """Return the daemon's `pid` and `port`, or None."""
        file = self.home / "run.json"
        return json.loads(file.read_text()) if file.exists() else None

    @property
    def api(self):
        return Api(self.running()["port"], (self.home / "token").read_text().strip())

    def opened_address(self):
        """Wait until the browser is asked to open a file, and return its URL."""
        wait_until(self._opened.exists, 120)
        path = unquote(self._opened.read_text().strip().removeprefix("file:"))
        self._opened.unlink()
        return (self.root / path.lstrip("/")).as_uri()


class Debian:
    """A copy of the root that scripts/test-packages has made."""

    def __init__(self, root):
        self.root = root
        run("cp", "--archive", BUILD / "debian", root)
        run("mount", "--types", "proc", "proc", root / "proc")

    def run(self, *command, **options):
        variables = {"PATH": "/usr/sbin:/usr/bin", "LANG": "C.UTF-8"}
        return run("chroot", self.root, *command, env=variables, **options)

    def install(self, deb):
        run("cp", deb, self.root / "tmp/fractality.deb")
        return self.run("dpkg", "--install", "/tmp/fractality.deb")


class DebianUser(Account):
    """A new account without privileges. Its daemon listens on `port` and the next."""

    def __init__(self, debian, name, port, **variables):
        debian.run("useradd", "--create-home", name)
        self.debian, self.name, self.port = debian, name, port
        self.folder = debian.root / "home" / name
        self.variables = variables | {
            "BROWSER": f"/home/{name}/browser",
            "DISPLAY": os.environ["DISPLAY"],
            "FRACTALITY_PORT": port,
            "FRACTALITY_PEER_PORT": port + 1,
        }
        home = self.folder / ".local/state/fractality"
        super().__init__(home, self.folder / "browser", debian.root)

    def command(self, *words):
        """Return the command with which the chroot's root runs `words` as this user."""
        variables = [f"{name}={value}" for name, value in self.variables.items()]
        ids = f"--reuid={self.name}", f"--regid={self.name}", "--init-groups"
        return ["setpriv", *ids, "--reset-env", "env", *variables, *words]

    def click_menu_entry(self):
        entry = "/usr/share/applications/fractality-app.desktop"
        self.debian.run(*self.command("gio", "launch", entry))
        return self.opened_address()


class Windows(Account):
    """A new Wine prefix, whose user has a space in the name."""

    def __init__(self, place):
        self.drive = place / "prefix/drive_c"
        self.folder = self.drive / "users/Ada King"
        self.program = self.folder / "AppData/Local/Programs/Fractality"
        menu = self.folder / "AppData/Roaming/Microsoft/Windows/Start Menu/Programs"
        self.menu_entry = menu / "Fractality.lnk"
        self.variables = {
            "DISPLAY": os.environ["DISPLAY"],
            "HOME": str(place),
            "USER": self.folder.name,
            "LC_ALL": "C.UTF-8",
            "PATH": "/usr/bin",
            "WINEDEBUG": "-all",
            "WINEDLLOVERRIDES": "ucrtbase=n,b;mscoree,mshtml,winemenubuilder.exe=",
            "WINEPREFIX": str(self.drive.parent),
        }
        home = self.folder / "AppData/Local/fractality/home"
        super().__init__(home, place / "browser")
        run(REPOSITORY / "scripts/wine-prefix", env=self.variables)
        run("wineserver", "--persistent", env=self.variables)
        self.run("reg", "add", r"HKCR\.html", "/ve", "/d", "htmlfile", "/f")
        key = r"HKCU\Software\Wine\WineBrowser"
        self.run("reg", "add", key, "/v", "Browsers", "/d", place / "browser")

    def run(self, *command, **options):
        return run("wine", *command, env=self.variables, **options)

    def start(self, *command):
        """Start a program with pipes, without which Python does not start in Wine."""
        pipes = dict.fromkeys(("stdin", "stdout", "stderr"), subprocess.PIPE)
        return subprocess.Popen(["wine", *command], env=self.variables, **pipes)

    def install_silently(self, installer):
        """Return the exit status. The installer passes its pipes on to Python."""
        with self.start(installer, "/S") as process:
            return process.wait()

    def click_menu_entry(self):
        self.run("start", "/unix", self.menu_entry)
        return self.opened_address()
