"""A relay of two processes keeps the outbox of a phone, and passes its link on."""

import asyncio
import base64
import urllib.error
import urllib.request
from collections.abc import Iterator
from contextlib import ExitStack, aclosing

import pytest

from tests.support.daemons.daemons import (
    Daemon,
    environment,
    make_home,
    node_path,
    wait_until,
)
from tests.support.daemons.phone import APP, ScriptedPhone
from tests.support.daemons.spaces import in_space, new_space
from tests.support.relay.nginx import nginx
from tests.support.relay.running import Relay, relays
from tests.support.replicas.replicas import scratch_folder
from transport.relay.websocket import WebSocket

CALL, LEAVE, NO, YES = b"\x00", b"\x01", b"\x00", b"\x01"


@pytest.fixture(scope="module")
def running() -> Iterator[tuple[Daemon, Relay, Relay]]:
    """A daemon that reaches the first process by nginx, and both processes."""
    with ExitStack() as ending:
        folder = ending.enter_context(scratch_folder())
        (first,) = ending.enter_context(relays(1, "--behind-proxy"))
        second = first.another_process("second").start("--dsn", first.dsn)
        ending.callback(second.stop)
        host = f"127.0.0.1:{ending.enter_context(nginx(folder, first.port))}"
        make_home(folder / "home")
        trusted = str(folder / "certificate.pem")
        variables = environment(FRACTALITY_PHONE_APP=APP, SSL_CERT_FILE=trusted)
        daemon = Daemon(folder / "home", variables=variables).start()
        ending.callback(daemon.stop)
        address = first.invitation.replace("HOST", host)
        assert (
            daemon.api.request("POST", "/v1/relays", {"address": address}).status == 201
        )
        yield daemon, first, second
        assert "Traceback" not in daemon.log + first.log + second.log


async def ask(relay: Relay, place: bytes, request: bytes) -> bytes | None:
    """Return the answer of a process, None if it closes the connection."""
    url = f"ws://127.0.0.1:{relay.port}/v1/phone"
    async with aclosing(await WebSocket.connect_directly(url)) as socket:
        try:
            await socket.send(place)
            await socket.send(request)
            return await socket.receive()
        except ConnectionError:
            return None


async def until_answered(relay: Relay, place: bytes, answer: bytes | None) -> None:
    async with asyncio.timeout(60):
        while await ask(relay, place, b"?") != answer:  # noqa: ASYNC110
            await asyncio.sleep(0.5)


async def paired(daemon: Daemon, relay: Relay) -> tuple[ScriptedPhone, bytes]:
    """Return a phone and the place of its box, once the relay keeps that."""
    phone, places = await ScriptedPhone.paired(daemon.api), []
    async with phone.linked() as link:
        while not any(places):
            places = (await link.standing())["relays"].values()
    (place,) = map(base64.b64decode, places)
    await until_answered(relay, place, NO)
    return phone, place


async def test_the_other_process_brings_a_phone_to_its_daemon(running) -> None:
    """The daemon learns of an item at once, and answers a call."""
    daemon, _, second = running
    phone, place = await paired(daemon, second)

    item = phone.item(1, phone.entry("thought", "left-a2", "Left"))
    assert await ask(second, place, LEAVE + item) == YES
    wait_until(lambda: daemon.api.request("GET", node_path("left-a2")).status == 200)

    called = await ask(second, place, CALL)
    url = f"ws://127.0.0.1:{second.port}/v1/pass"
    async with aclosing(await WebSocket.connect_directly(url)) as socket:
        await socket.send(called[1:])
        link = await phone.prove(socket)
        answer = await link.request("GET", node_path("left-a2"))
    assert answer.document["label"] == "Left"


async def test_an_entry_that_no_space_takes_holds_up_no_other(running) -> None:
    """It reaches no other space either, and leaves the relay."""
    daemon, first, _ = running
    phone, place = await paired(daemon, first)
    given, denied = new_space(daemon, "given"), new_space(daemon, "denied")
    for each in daemon.api.get("/v1/sessions")["items"]:
        daemon.api.request("PUT", f"/v1/phones/{each['id']}/spaces/{given}")

    for number, space in enumerate((denied, "a" * 26, given, ""), 1):
        entry = phone.entry("thought", f"n{number}", "Left", space=space, is_first=1)
        assert await ask(first, place, LEAVE + phone.item(number, entry)) == YES

    def keys(api):
        found = (each["key"] for each in api.get("/v1/nodes")["items"])
        return [each for each in found if each.startswith("n")]

    wait_until(lambda: keys(daemon.api) == ["n4"])
    assert keys(in_space(daemon, given)) == ["n3"]
    assert keys(in_space(daemon, denied)) == []
    count = "SELECT count(*) FROM box_item"
    await asyncio.to_thread(wait_until, lambda: first.sql(count) == 0)


async def test_only_a_paired_phone_may_leave_anything(running) -> None:
    """Nothing that could not be removed, or is too large. Its end empties its box."""
    daemon, first, _ = running
    phone, place = await paired(daemon, first)
    waiting = LEAVE + phone.item(2, b"the first one is missing")

    assert await ask(first, place[:-1] + bytes([place[-1] ^ 1]), waiting) is None
    assert await ask(first, b"short", waiting) is None
    assert await ask(first, place, LEAVE + b"\x80" + waiting[2:]) == NO
    assert await ask(first, place, waiting + bytes(70_000)) == NO
    assert await ask(first, place, waiting) == YES

    for each in daemon.api.get("/v1/sessions")["items"]:
        daemon.api.request("DELETE", f"/v1/sessions/{each['id']}")
    await until_answered(first, place, None)
    assert await asyncio.to_thread(first.sql, "SELECT count(*) FROM box_item") == 0


def test_a_relay_serves_no_app_by_default(running) -> None:
    """Nor can it be told to without a proxy."""
    daemon, first, _ = running
    with pytest.raises(urllib.error.HTTPError) as refusal:
        urllib.request.urlopen(f"http://127.0.0.1:{first.port}/app/")
    refusal.value.close()

    assert refusal.value.code == 404
    assert daemon.api.get("/v1/phones/hosts") == {"items": []}
    assert "needs --behind-proxy" in first.run("run", "--phone-app").stderr
