"""Runs a founder's daemon with a round for guests, for a benchmark."""

import asyncio
import json
import subprocess
import time
from collections.abc import AsyncIterator, Iterable
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any, Final
from urllib.request import urlopen

from bench.guest_crowd import Crowd
from bench.process import PROGRAM, DaemonProcess
from bench.running_relay import RunningRelay, running_relay
from consensus.guests.access import PAGE_PATH
from daemon.core.home.setup import initialise
from transport.relay.guest_messages import MAX_PROPOSALS


class RunningRound:
    """An open round at a relay, and its founder."""

    def __init__(self, relay: RunningRelay, founder: DaemonProcess) -> None:
        self.relay: Final = relay
        self.founder: Final = founder
        founding = {"name": "Town", "open_at": relay.invitation, "guests": True}
        circle = founder.ask("POST", "/v1/circles", founding)
        self.route: Final = f"/v1/circles/{circle['id']}"
        url = self.ask("PUT", "", {"is_open": True})["url"]
        self.api: Final[str] = url.replace(f"{PAGE_PATH}/", "/v1/rounds/")
        with urlopen(self.api) as answer:  # on loopback
            self.id: Final = bytes.fromhex(json.load(answer)["round"])

    def ask(self, method: str, path: str, body: object = None) -> Any:
        """Send a request for the round to the founder's daemon."""
        return self.founder.ask(method, f"{self.route}/guests{path}", body)

    async def add_texts(self, texts: Iterable[str]) -> None:
        """Let guests propose texts, and accept them."""
        new = [*dict.fromkeys(texts)]
        for start in range(0, len(new), MAX_PROPOSALS):
            await Crowd([self.api]).propose(self.id, new[start : start + MAX_PROPOSALS])
            ids = [each["id"] for each in self.ask("GET", "/proposals")["items"]]
            self.ask("POST", "/proposals", {"ids": ids, "accept": True})
        await asyncio.sleep(1)  # until all processes list them

    def save_records(self) -> Path:
        """Return the file for `fractality verify`."""
        path = self.relay.folder / "records.jsonl"
        path.write_bytes(self.founder.fetch(f"{self.route}/guests/records"))
        return path


def verified(records: Path) -> tuple[Any, float]:
    """Return the report that `fractality verify` computes, and its seconds."""
    started = time.perf_counter()
    said = subprocess.check_output((*PROGRAM, "verify", "--report", records))
    return json.loads(said)["guest_report"], time.perf_counter() - started


@asynccontextmanager
async def running_round() -> AsyncIterator[RunningRound]:
    """Run a new relay and a founder, until the block ends."""
    async with running_relay() as relay:
        home = relay.folder / "founder"
        initialise(home, "founder", "key-file", None)
        with DaemonProcess(home, embeddings=False) as founder:
            yield RunningRound(relay, founder)
