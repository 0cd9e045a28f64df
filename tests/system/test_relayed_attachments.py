"""Attachments reach a device that is never on together with the other, by a relay."""

import os
from typing import Final

from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import Daemon, wait_until
from tests.support.daemons.device_groups import devices, start
from tests.support.relay.running import Relay, relays
from tests.support.relay.seen import add, is_safe, wait_safe
from tests.support.replicas.replicas import scratch_folder
from tests.system.test_attachments import attach, file_of, safe_on

PICTURE_BYTES: Final = 3_000_000
PIECES: Final = 12


def pieces(relay: Relay) -> int:
    """Return how many pieces of files a relay has; nothing else is so large."""
    count = "SELECT count(*) FROM relay.box_item WHERE octet_length(sealed) > 200000"
    return int(relay.sql(count))


def is_held(daemon: Daemon) -> bool:
    """Whether a device has all of its only file."""
    file = file_of(daemon.api)
    return bool(file and file["received"] == file["size"])


def test_a_picture_comes_though_nobody_meets() -> None:
    """It waits at the relay, sealed, until the other device has it; both know that."""
    with (
        scratch_folder() as folder,
        relays() as (relay,),
        devices(folder, "laptop", "phone") as (laptop, phone),
    ):
        add(laptop, relay)
        wait_until(lambda: is_safe(phone, relay))
        phone.stop()
        content = os.urandom(PICTURE_BYTES)
        path = attach(laptop.api, "photo", content)
        wait_until(
            lambda: CommandLine(laptop.home).run("sync", "--check").exit_code == 0
        )
        assert pieces(relay) == PIECES
        wait_safe(laptop, relay)
        assert safe_on(laptop.api, "photo") == 1
        laptop.stop()

        start(phone)
        wait_until(lambda: is_held(phone))
        assert phone.api.request("GET", path).content == content
        wait_until(lambda: pieces(relay) == 0)
        phone.stop()

        start(laptop)
        wait_until(lambda: safe_on(laptop.api, "photo") == 2)
        assert file_of(laptop.api)["devices"] == ["phone"]
