"""A device that works: a daemon, and somebody who writes to it all the time.

Rule: what the writer was told is in the models of this device (`ledger`, `edits`). Only
the writer's thread changes them, and others look only while it rests.
"""

import subprocess
import threading
import time
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import closing, suppress
from dataclasses import dataclass, field
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from random import Random
from typing import Final, Self

from crdt.graph.energy import MAX_HALF_LIFE
from tests.soak.lan import DistantApi, Network
from tests.soak.shared_notes import KEYS, Edits, with_line
from tests.support.daemons.crashing import BATCH, exported, settle, write_next
from tests.support.daemons.daemons import (
    Answer,
    Api,
    Daemon,
    environment,
    node_path,
)
from tests.support.daemons.device_groups import QUIET, joining
from tests.support.daemons.forked_program import ForkedProcess
from tests.support.daemons.ledger import Ledger

PEER_PORT: Final = 7374
OWN_NOTES: Final = 500
HALF_LIFE: Final = MAX_HALF_LIFE
"""Of the default network, in hours: so energy stays what was given, also in days."""
_HURRY_SECONDS: Final = 0.3
_BATCHES: Final = 0.02
_SHARED: Final = 0.25
"""Shares of all edits: many operations at once, and edits of shared notes."""


@dataclass
class LanDaemon(Daemon):
    """A daemon in a network of its own."""

    network: Network = field(kw_only=True)

    def start(self, *flags: str) -> Self:
        """Start the process and wait until it serves, or raise `NotServingError`."""
        super().start("--peer-port", str(PEER_PORT), *QUIET, *flags)
        self.api = DistantApi(self.api.port, self.api.token, self.network)
        return self

    def spawn(self, *flags: str) -> subprocess.Popen[str] | ForkedProcess:
        """Start a process and do not wait for it."""
        with self.network.entered():
            return super().spawn(*flags)

    def invite(self, other: LanDaemon) -> None:
        """Make `other`, which has no home yet, another device of the same person."""
        code = self.api.request("POST", "/v1/pairing", {}).document["code"]
        address = f"{self.network.address}:{PEER_PORT}"
        with other.network.entered():
            joined = subprocess.run(
                joining(other.home, code, address),
                env=environment(),
                check=False,
                capture_output=True,
                text=True,
            )
        assert joined.returncode == 0, joined.stderr


class Device:
    """A daemon and its writer."""

    def __init__(self, home: Path, network: Network, seed: int, pause: float) -> None:
        """Take a home; `pause` is the mean time between edits, in seconds."""
        self.name: Final = home.name
        self.daemon: Final = LanDaemon(home, is_forked=False, network=network)
        self.ledger: Final = Ledger(self.name, f"{seed} {self.name}", OWN_NOTES)
        self.edits: Final = Edits(self.name)
        self._dice = Random(f"writer {seed} {self.name}")
        self._pause = pause
        self._thread = ThreadPoolExecutor(1)
        self._has_no_pause = threading.Event()
        self._rests = False
        self._is_ending = False
        self._written: Future[bool] | None = None

    @property
    def acknowledged(self) -> int:
        """How many edits were told to be durable."""
        return self.ledger.acknowledged + self.edits.acknowledged

    def start(self) -> None:
        """Start the daemon. Fail if it lacks anything that it acknowledged."""
        self.daemon.start()
        settle(self.ledger, exported(self.daemon.api, HALF_LIFE))
        self.write()

    def write(self) -> None:
        """Write until `rest`, or until the daemon ends."""
        self._rests = self._is_ending = False
        self._has_no_pause.clear()
        self._written = self._thread.submit(self._write)

    def rest(self) -> None:
        """Write no more. Fail if something was answered wrongly, or not at all."""
        assert self._stopped_writing(), f"{self.name} has broken a connection"

    def end[Ended](self, how: Callable[[], Ended]) -> Ended:
        """End the daemon, among many writes if it is not at rest.

        Returns what `how` returned.
        """
        self._is_ending = True
        self._has_no_pause.set()
        time.sleep(self._dice.uniform(0, _HURRY_SECONDS))
        try:
            return how()
        finally:
            self._stopped_writing()

    def _stopped_writing(self) -> bool:
        """Wait for the writer; return whether the daemon answered it to the end."""
        self._rests = True
        self._has_no_pause.set()
        return self._written is None or self._written.result()

    def _write(self) -> bool:
        """Write now and then; return False if the daemon was gone."""
        api = self.daemon.api
        with suppress(OSError, HTTPException), closing(api.connect()) as link:
            while True:
                self._has_no_pause.wait(self._dice.expovariate(1 / self._pause))
                if self._rests:
                    return True
                try:
                    self._edit(api, link)
                except AssertionError:
                    if self._is_ending:  # whatever it says now, its store will tell
                        return False
                    raise
        return False

    def _edit(self, api: Api, link: HTTPConnection) -> None:
        dice = self._dice.random()
        if dice < _BATCHES:
            write_next(api, link, self.ledger, BATCH)
        elif dice < _BATCHES + _SHARED:
            SharedEdit(api, link, self.edits, self._dice).make()
        else:
            write_next(api, link, self.ledger, 1)


@dataclass(frozen=True)
class SharedEdit:
    """One edit of a note that all devices edit."""

    api: Api
    link: HTTPConnection
    edits: Edits
    dice: Random

    def make(self) -> None:
        """Make it, and note what was answered."""
        key = self.dice.choice(KEYS)
        edit = self.dice.choices(
            (self._write_line, self._label, self._delete, self._restore), (6, 2, 1, 1)
        )[0]
        if edit(key):
            self.edits.acknowledged += 1

    def _write_line(self, key: str) -> bool:
        read = self._ask("GET", key, "/body")
        if read.status == 404:
            return False
        line = self.edits.mark()
        text = with_line(read.content.decode(), line, self.dice.random())
        self.edits.doubtful_lines.add((key, line))
        tag = {"If-Match": read.headers["etag"]}
        if self._is_done(self._ask("PUT", key, "/body", text.encode(), tag)):
            self.edits.lines.add((key, line))
            return True
        self.edits.doubtful_lines.remove((key, line))
        return False

    def _label(self, key: str) -> bool:
        label = self.edits.mark()
        self.edits.doubtful_labels.add((key, label))
        content = f'{{"label": "{label}"}}'.encode()
        is_done = self._is_done(self._ask("PATCH", key, content=content))
        self.edits.doubtful_labels.remove((key, label))
        if is_done:
            self.edits.labels[key] = label
        return is_done

    def _delete(self, key: str) -> bool:
        self.edits.deleted.add(key)
        return self._is_done(self._ask("DELETE", key))

    def _restore(self, key: str) -> bool:
        return self._is_done(self._ask("POST", key, "/restore"))

    def _ask(
        self,
        method: str,
        key: str,
        rest: str = "",
        content: bytes | None = None,
        headers: dict[str, str] | None = None,
    ) -> Answer:
        path = node_path(key, rest)
        return self.api.exchange(self.link, method, path, content, headers)

    def _is_done(self, answer: Answer) -> bool:
        """Whether an edit is durable; if not, the note was in the trash, or changed."""
        assert answer.status in (200, 201, 204, 404, 409), answer
        return answer.status < 300
