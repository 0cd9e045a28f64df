"""Editors whose client ids have 53 bits, as those of Yjs 14 and pycrdt have."""

import random
from urllib.parse import quote

import aiohttp
import pycrdt
import pytest

from crdt.ids import FIRST_DERIVED_CLIENT, FIRST_DEVICE_CLIENT, FIRST_FORMER_CLIENT
from tests.support.daemons.daemons import node_path, serving, wait_until
from tests.support.daemons.device_groups import devices

LARGEST = 2**53 - 1
RESERVED = (FIRST_DERIVED_CLIENT, FIRST_FORMER_CLIENT, FIRST_DEVICE_CLIENT, LARGEST)


@pytest.fixture(scope="module")
def daemon(tmp_path_factory):
    with serving(tmp_path_factory.mktemp("live") / "home") as daemon:
        yield daemon


def ticket(api, key):
    path = f"/v1/bodies/{quote(key, safe='')}"
    return api.request("POST", "/v1/tickets", {"path": path}).document["ticket"]


def open_body(clients, api, key, name, client=0):
    clients.open(name, api.port, key, client, ticket=ticket(api, key))


def put_body(api, key, text):
    api.put_node(key)
    api.request("PUT", node_path(key, "/body"), content=text.encode())


def body(api, key):
    return api.request("GET", node_path(key, "/body")).content.decode()


async def test_pycrdt_edits_under_any_id(daemon):
    """Each of many sessions inserts and deletes, and gets back just what it has."""
    api, dice = daemon.api, random.Random(1)
    put_body(api, "pycrdt", "The mill")
    ids = [dice.randrange(FIRST_DERIVED_CLIENT, 2**53) for _ in range(8)]
    async with aiohttp.ClientSession() as session:
        for client in [*ids, *(dice.getrandbits(53) for _ in range(4))]:
            document = pycrdt.Doc(client_id=client)
            text = document.get("t", type=pycrdt.Text)
            async with session.ws_connect(
                f"http://127.0.0.1:{api.port}/v1/bodies/pycrdt",
                params={"ticket": ticket(api, "pycrdt")},
            ) as socket:
                await socket.send_bytes(pycrdt.create_sync_message(document))
                for _ in ("its text", "its question"):
                    message = await socket.receive_bytes()
                    pycrdt.handle_sync_message(message[1:], document)
                for _ in range(2):
                    before = document.get_state()
                    text.insert(dice.randrange(len(text)), "turns")
                    del text[dice.randrange(len(text))]
                    expected, update = str(text), document.get_update(before)
                    await socket.send_bytes(pycrdt.create_update_message(update))
                    message = await socket.receive_bytes()
                    pycrdt.handle_sync_message(message[1:], document)

                    assert str(text) == body(api, "pycrdt") == expected


def test_editors_of_two_devices_come_to_one_text(tmp_path, clients):
    """What they insert at one place while apart has one order everywhere."""
    ids = [*RESERVED, 7, 2**52]
    with devices(tmp_path, "laptop", "phone") as daemons:
        apis = [daemon.api for daemon in daemons]
        put_body(apis[0], "mill", "Mill:")
        wait_until(lambda: body(apis[1], "mill") == "Mill:")
        for client in ids:
            open_body(clients, apis[client in RESERVED], "mill", str(client), client)
            clients.ask("disconnect", str(client))
            clients.ask("type", str(client), at=5, word=f" {client}")
        for client in ids:
            clients.ask("connect", str(client))

        expected = "Mill:" + "".join(f" {client}" for client in sorted(ids))
        for api in apis:
            wait_until(lambda api=api: body(api, "mill") == expected)
        for client in ids:
            clients.ask("reads", str(client), expected=expected)
            clients.ask("cut", str(client))


def test_an_editor_goes_on_after_a_restart(daemon, clients):
    """The new daemon knows its letters again, so none is doubled."""
    port = daemon.api.port
    put_body(daemon.api, "restart", "")
    open_body(clients, daemon.api, "restart", "ada", LARGEST - 1000)
    clients.ask("type", "ada", at=0, word="wheel")
    wait_until(lambda: body(daemon.api, "restart") == "wheel")
    daemon.kill()
    clients.ask("type", "ada", at=0, word="The ")
    daemon.start("--port", str(port))
    clients.ask("params", "ada", params={"ticket": ticket(daemon.api, "restart")})
    wait_until(lambda: body(daemon.api, "restart") == "The wheel")

    put_body(daemon.api, "restart", "The wheel turns")

    clients.ask("contains", "ada", parts=["turns"])
    assert clients.text("ada") == "The wheel turns"


def test_the_clients_of_a_body_know_an_editor_by_one_id(daemon, clients):
    """Tabs also give their letters to each other, and must not get them twice."""
    put_body(daemon.api, "tabs", "")
    open_body(clients, daemon.api, "tabs", "early")
    open_body(clients, daemon.api, "tabs", "ada", LARGEST - 2000)
    clients.ask("type", "ada", at=0, word="wheel")
    clients.ask("reads", "early", expected="wheel")
    open_body(clients, daemon.api, "tabs", "late")

    for name in ("early", "ada", "late"):
        assert clients.ask("writers", name)["clients"] == [LARGEST - 2000]


def test_an_editor_that_shows_another_order_is_told_to_reload(daemon, clients):
    """It and a program wrote at one place at the same time; both texts are stored."""
    put_body(daemon.api, "order", "Mill")
    open_body(clients, daemon.api, "order", "ada", LARGEST - 3000)
    clients.ask("disconnect", "ada")
    clients.ask("type", "ada", at=4, word=" wheel")
    put_body(daemon.api, "order", "Mill roof")
    clients.ask("connect", "ada")

    assert clients.ask("closed", "ada")["code"] == 4410
    open_body(clients, daemon.api, "order", "ada again", LARGEST - 4000)
    assert clients.text("ada again") == body(daemon.api, "order") == "Mill wheel roof"


def test_a_name_may_end_in_half_a_pictograph(daemon, clients):
    """An editor cuts long names by code units; that is JSON all the same."""
    put_body(daemon.api, "half", "")
    for name in ("ada", "bob"):
        open_body(clients, daemon.api, "half", name)

    clients.ask("show", "ada", state={"name": "Ada \ud83d"})

    clients.ask("sees", "bob", names=["Ada \ud83d"])
