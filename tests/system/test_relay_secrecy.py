"""A relay never has what a person wrote, nor any key or vector."""

import asyncio
from pathlib import Path
from typing import Final

import asyncpg

from crdt.store.database import Database
from crdt.store.key_sources import find_store_key
from daemon.core.home.setup import load_secrets
from tests.support.daemons.daemons import (
    Daemon,
    environment,
    make_home,
    node_path,
    wait_until,
)
from tests.support.daemons.device_groups import QUIET, pair, start
from tests.support.daemons.secrecy import Lookout
from tests.support.daemons.stand_in_program import PROGRAM, VARIABLES
from tests.support.relay.running import Relay, relays
from tests.support.relay.seen import add, is_safe, wait_safe
from tests.support.replicas.replicas import scratch_folder
from tests.system.test_attachments import attach

WRITTEN: Final = {
    "key": "a-quite-private-key",
    "other key": "another-private-key",
    "label": "A label that no relay may read",
    "metadata name": "private name of metadata",
    "metadata value": "private value of metadata",
    "body": "A long text that is nobody's business, so a relay cannot read it.",
    "edge type": "secretly-in-love-with",
    "type": "private-kind-of-node",
    "network": "private-network-name",
    "file": "What a private picture shows. ",
    "laptop": "the-very-private-laptop",
    "phone": "the-very-private-phone",
    "circle": "Circle of private friends",
    "alias": "Private alias of Ada",
}


LARGE_ITEMS: Final = (
    "SELECT count(*) FROM relay.box_item WHERE octet_length(sealed) > 200000"
)
"""Counts the pieces of attachments."""


def live(daemon: Daemon) -> None:
    """Write everything that a graph can hold, and delete some of it."""
    api, told = daemon.api, WRITTEN
    api.put_node(
        told["key"],
        told["label"],
        type=told["type"],
        network=told["network"],
        metadata={told["metadata name"]: told["metadata value"]},
    )
    api.request("PUT", node_path(told["key"], "/body"), {"text": told["body"]})
    api.put_node(told["other key"])
    api.put_edge(told["key"], told["other key"], type=told["edge type"])
    api.request("DELETE", node_path(told["other key"]))
    circle = {"name": told["circle"], "alias": told["alias"]}
    assert api.request("POST", "/v1/circles", circle).status == 201


def guard_secrets(lookout: Lookout, home: Path) -> int:
    """Look for the keys and vectors of a home; return how many vectors it has."""
    key = find_store_key(home, {}, None).key
    lookout.guard("store key", key)
    with Database(home, key) as database:
        held = load_secrets(database.writer)
        vectors = list(database.writer.execute("SELECT vector FROM vector"))
    identity, keys = held.identity, held.keys
    for number, secret in enumerate(
        (
            identity.person_secret,
            identity.signing_seed,
            identity.hpke_seed,
            keys.shard_secret,
            keys.digest_key,
            *(epoch.secret for epoch in keys.epochs),
            *(row[0][:32] for row in vectors),
        )
    ):
        lookout.guard(f"{home.name} {number}", secret)
    return len(vectors)


async def search_database(lookout: Lookout, relay: Relay) -> None:
    """Search every column of every table of the relay."""
    connection = await asyncpg.connect(relay.dsn)
    try:
        tables = await connection.fetch(
            "SELECT table_schema, table_name FROM information_schema.tables"
            " WHERE table_schema NOT IN ('pg_catalog', 'information_schema')"
        )
        for schema, table in tables:
            for row in await connection.fetch(f'SELECT * FROM "{schema}"."{table}"'):
                for column, value in row.items():
                    content = (
                        value if isinstance(value, bytes) else repr(value).encode()
                    )
                    lookout.search(f"{table}.{column}", content)
    finally:
        await connection.close()


async def test_a_relay_is_blind() -> None:
    """Neither its tables, files, log nor process show anything of two devices."""
    lookout = Lookout()
    for name, text in WRITTEN.items():
        lookout.guard(name, text)
    with scratch_folder() as folder, relays() as (relay,):
        home = folder / WRITTEN["laptop"]
        make_home(home)
        laptop = Daemon(home, variables=environment(**VARIABLES), program=PROGRAM)
        laptop.start(*QUIET)
        me = laptop.api.get("/v1/devices")["items"][0]["id"]
        named = {"name": WRITTEN["laptop"]}
        assert laptop.api.request("PATCH", f"/v1/devices/{me}", named).status == 200
        pair(laptop, folder / WRITTEN["phone"])
        phone = start(Daemon(folder / WRITTEN["phone"]))
        try:
            add(laptop, relay)
            live(laptop)
            wait_until(
                lambda: laptop.api.get("/v1/status")["embeddings"]["queued"] == 0
            )
            wait_safe(laptop, relay)
            wait_until(lambda: is_safe(phone, relay))
            phone.stop()
            picture = WRITTEN["file"].encode() * 20_000
            attach(laptop.api, "a-private-picture", picture)
            await asyncio.to_thread(wait_until, lambda: relay.sql(LARGE_ITEMS) == 3)
            lookout.search_process(relay.pid)
        finally:
            for device in (phone, laptop):
                if device.process is not None:
                    device.kill()
        assert guard_secrets(lookout, laptop.home) > 0
        guard_secrets(lookout, phone.home)

        await search_database(lookout, relay)
        relay.stop()
        lookout.search("log", relay.log.encode())
        lookout.search_files(relay.folder.rglob("*"))

    assert lookout.found == set()
    searched = {"envelope.encoded", "statement.encoded", "box_item.sealed", "log"}
    assert searched <= lookout.searched
