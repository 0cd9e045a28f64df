"""What the steps act on: a device, its vault, and what a part has started."""

from contextlib import ExitStack
from itertools import count
from pathlib import Path

from bench.sweep.device import SweptDevice
from bench.sweep.vaults import VaultCopy, short_note


class SweepScene:
    """A device that syncs a vault. Keys are looked up, since sharing changes them."""

    def __init__(self, device: SweptDevice, vault: VaultCopy) -> None:
        self.device = device
        self.vault = vault
        self.started = ExitStack()
        """Processes that end with the part that started them."""
        self.numbers = count(1)
        """Makes each written name and text a new one."""

    @property
    def work(self) -> Path:
        """The folder for exports, backups and further homes."""
        return self.vault.root.parent

    def short_key(self) -> str:
        return self.device.key(short_note(0))

    def long_key(self) -> str:
        return self.device.key(self.vault.long_note)

    def linked_key(self) -> str:
        return self.device.key(self.vault.linked_note)

    def largest_tag(self) -> str:
        tags = self.device.get("/v1/tree", tree="tag", limit=1000)["items"]
        largest = max(tags, key=lambda each: each["count"])
        return str(largest["below"]).removeprefix("tag:")
