"""Runs two devices of Fractality or of Syncthing, connected over loopback only."""

import http.client
import json
import os
import socket
import subprocess
from collections.abc import Sequence
from contextlib import ExitStack, closing
from pathlib import Path
from typing import Any, Final, Protocol
from xml.etree import ElementTree as ET

from bench.devices import in_step, pair, wait_until
from bench.folder_sync import files
from bench.process import PROGRAM, DaemonProcess

_OFFLINE: Final = {
    "globalAnnounceEnabled": "false",
    "localAnnounceEnabled": "false",
    "relaysEnabled": "false",
    "natEnabled": "false",
    "stunKeepaliveStartS": "0",
    "urAccepted": "-1",
    "crashReportingEnabled": "false",
    "autoUpgradeIntervalH": "0",
    "startBrowser": "false",
    "setLowPriority": "false",
}


class SyncProgram(Protocol):
    """One or two devices of a program. They stop with the stack that it was given."""

    processes: list[int]

    def start(self) -> None:
        """Start the first device."""

    def add(self, folder: Path) -> None:
        """Let the first device sync a folder."""

    def join(self, folder: Path) -> None:
        """Start the second device, and let it sync into an empty folder."""

    def is_done(self) -> bool:
        """Whether all devices report that they are in sync."""

    def scan(self) -> None:
        """Let the first device read a changed file without a delay."""

    def received_megabytes(self) -> float:
        """Return what the second device has got from the first."""

    def kept_megabytes(self) -> float:
        """Return the size of the second device's home, without the synced folder."""


class Fractality:
    """Devices of Fractality; see `SyncProgram`."""

    def __init__(
        self,
        root: Path,
        stack: ExitStack,
        *,
        embeddings: bool = False,
        program: Sequence[str] = PROGRAM,
    ) -> None:
        """Keep the homes in `root`."""
        self._root = root
        self._stack = stack
        self._embeddings = embeddings
        self._program = program
        self.daemons: list[DaemonProcess] = []
        self.processes: list[int] = []

    def start(self) -> None:
        init = "--home", str(self._root / "laptop"), "--json", "init", "--key-file"
        subprocess.run((*self._program, *init), capture_output=True, check=True)
        self._run(self._root / "laptop")

    def add(self, folder: Path) -> None:
        """Let the latest device sync a folder."""
        asked = {"path": str(folder), "source": "notes"}
        self.daemons[-1].ask("POST", "/v1/notes-folders", asked)

    def join(self, folder: Path) -> None:
        pair(self.daemons[0], self._root / "desk")
        self._run(self._root / "desk")
        wait_until(lambda: in_step(self.daemons), every=0.5)
        self.add(folder)

    def is_done(self) -> bool:
        """Whether all are in sync. Raises `RuntimeError` if that cannot happen."""
        folders = [e.ask("GET", "/v1/notes-folders")["items"][0] for e in self.daemons]
        for each in folders:
            if each["gone"] or each["left_out"]:
                message = f"not all files sync: {each['left_out'] or each['cause']}"
                raise RuntimeError(message)
        is_read = all(each["in_step"] and each["notes"] for each in folders)
        return is_read and (len(self.daemons) == 1 or in_step(self.daemons))

    def scan(self) -> None:
        self.daemons[0].ask("POST", "/v1/sync", {"wait": True})

    def received_megabytes(self) -> float:
        peers = self.daemons[-1].ask("GET", "/v1/peers")["items"]
        return float(sum(each["bytes_in"] for each in peers) / 1e6)

    def kept_megabytes(self) -> float:
        return _megabytes_in(self._root / "desk")

    def _run(self, home: Path) -> None:
        # A backup would hit any step. Older releases refuse the setting.
        variables = {"FRACTALITY_AUTOMATIC_BACKUPS": "false"}
        daemon = DaemonProcess(
            home,
            embeddings=self._embeddings,
            program=self._program,
            variables=variables if self._program == PROGRAM else None,
        )
        self.daemons.append(self._stack.enter_context(daemon))
        self.processes.append(daemon.pid)


class Syncthing:
    """Devices of Syncthing, which wait 1 s after a change; see `SyncProgram`."""

    def __init__(
        self, root: Path, stack: ExitStack, program: str = "syncthing"
    ) -> None:
        """Keep the homes in `root`."""
        self._program = program
        self._root = root
        self._stack = stack
        self._devices: list[_SyncthingDevice] = []
        self.processes: list[int] = []

    def start(self) -> None:
        """Start one more device."""
        device = _SyncthingDevice(
            self._root / f"device-{len(self._devices)}", self._program
        )
        self.processes.append(device.run(self._stack))
        self._devices.append(device)

    def add(self, folder: Path) -> None:
        """Let the latest device sync a folder."""
        asked = {
            "id": "notes",
            "path": str(folder),
            "devices": self._members(),
            "fsWatcherDelayS": 1,
        }
        self._devices[-1].ask("POST", "/rest/config/folders", asked)

    def join(self, folder: Path) -> None:
        self.start()
        first, second = self._devices
        for one, other in ((first, second), (second, first)):
            peer = {"deviceID": other.id, "addresses": [other.address]}
            one.ask("POST", "/rest/config/devices", peer)
        first.ask("PATCH", "/rest/config/folders/notes", {"devices": self._members()})
        self.add(folder)

    def is_done(self) -> bool:
        states = (e.ask("GET", "/rest/db/status?folder=notes") for e in self._devices)
        return all(
            each["state"] == "idle"
            and each["localFiles"]
            and not each["needTotalItems"]
            for each in states
        )

    def scan(self) -> None:
        self._devices[0].ask("POST", "/rest/db/scan?folder=notes&sub=book.pdf")

    def received_megabytes(self) -> float:
        total = self._devices[-1].ask("GET", "/rest/system/connections")["total"]
        return float(total["inBytesTotal"] / 1e6)

    def kept_megabytes(self) -> float:
        return _megabytes_in(self._root / "device-1")

    def _members(self) -> list[dict[str, str]]:
        return [{"deviceID": each.id} for each in self._devices]


def fractality_version(program: str) -> str:
    """Return the version of another installation, such as 0.6.0."""
    return subprocess.check_output((program, "--version"), text=True).split()[-1]


def syncthing_version(program: str = "syncthing") -> str:
    """Return the version of Syncthing, such as 1.19.2."""
    said = subprocess.check_output((program, "--version"), text=True)
    return said.split()[1].removeprefix("v").partition("-")[0]


class _SyncthingDevice:
    def __init__(self, home: Path, program: str) -> None:
        """Make a home whose settings allow no connection beyond loopback."""
        self._home = f"--home={home}"
        self._program = program
        flags = ["--no-port-probing"]
        if syncthing_version(program).startswith("1."):
            flags = ["--no-default-folder", "--skip-port-probing"]
        generate = "generate", self._home, *flags
        subprocess.run((program, *generate), capture_output=True, check=True)
        self._port, peer_port = _free_ports()
        self.address = f"tcp://127.0.0.1:{peer_port}"
        config = ET.parse(home / "config.xml")  # Syncthing just wrote it

        def element(path: str) -> ET.Element:
            (found,) = config.findall(path)  # no setting may be missed
            return found

        for name, value in (_OFFLINE | {"listenAddress": self.address}).items():
            element(f"options/{name}").text = value
        element("gui/address").text = f"127.0.0.1:{self._port}"
        config.write(home / "config.xml")
        self.id = element("device").attrib["id"]
        self._key = element("gui/apikey").text or ""

    def run(self, stack: ExitStack) -> int:
        """Start the device, and return its process id when it answers."""
        flags = "--no-browser", "--no-restart", "--no-upgrade"
        process = subprocess.Popen(
            (self._program, "serve", self._home, *flags),
            env={k: v for k, v in os.environ.items() if not k.startswith("ST")},
            stdout=subprocess.DEVNULL,
        )
        stack.enter_context(process)
        stack.callback(process.terminate)

        def answers() -> bool:
            if process.poll() is not None:
                message = f"Syncthing ended with status {process.returncode}"
                raise RuntimeError(message)
            try:
                return bool(self.ask("GET", "/rest/system/ping"))
            except ConnectionError:
                return False

        wait_until(answers, every=0.05)
        return process.pid

    def ask(self, method: str, path: str, body: object = None) -> Any:
        """Send one request and return the decoded answer."""
        content = None if body is None else json.dumps(body)
        with closing(http.client.HTTPConnection("127.0.0.1", self._port)) as connection:
            connection.request(method, path, content, {"X-API-Key": self._key})
            answer = connection.getresponse()
            if answer.status >= 400:
                message = f"Syncthing: {method} {path}: {answer.status}"
                raise RuntimeError(message)
            return json.loads(answer.read() or "null")


def _megabytes_in(folder: Path) -> float:
    return sum(files.sizes(folder).values()) / 1e6


def _free_ports() -> tuple[int, int]:
    address = "127.0.0.1", 0
    with socket.create_server(address) as one, socket.create_server(address) as other:
        return one.getsockname()[1], other.getsockname()[1]
