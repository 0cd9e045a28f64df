"""The client against a server on loopback that refuses requests as ntfy does."""

import asyncio
import json
import time
from contextlib import suppress
from email.utils import formatdate

import pytest
from aiohttp import web
from aiohttp.test_utils import TestServer

from tests.support.waiting import until
from transport.ntfy.client import NtfyClient
from transport.ntfy.quota import NtfyQuota
from transport.ntfy.refusals import NtfyFailure
from transport.ntfy.servers import parse_server


def refusal(code, **headers):
    return lambda: web.json_response(
        {"code": code}, status=code // 100, headers=headers
    )


class Server:
    """Passes messages on. `refusals` has an answer for `ws`, `json` or `post`."""

    def __init__(self):
        self.refusals, self.requests, self.listeners = {}, [], []
        self.max_connections = 30

    async def handle(self, request):
        topics, _, kind = request.path[1:].partition("/")
        self.requests.append(kind := kind or "post")
        if kind in self.refusals:
            return self.refusals[kind]()
        if kind == "post":
            event = {
                "event": "message",
                "topic": topics,
                "message": await request.text(),
            }
            for send in self.listeners:
                await send(json.dumps(event))
            return web.Response()
        if len(self.listeners) >= self.max_connections:
            return refusal(42903)()
        answer = web.WebSocketResponse() if kind == "ws" else web.StreamResponse()
        await answer.prepare(request)

        async def send(text):
            await (
                answer.send_str(text)
                if kind == "ws"
                else answer.write(f"{text}\n".encode())
            )

        self.listeners.append(send)
        try:
            await send('{"event": "open"}')
            await (answer.receive() if kind == "ws" else asyncio.Event().wait())
        finally:
            self.listeners.remove(send)
        return answer


class Subscriber:
    """Records what it is told."""

    def __init__(self, name):
        self.name, self.openings, self.texts = name, 0, []

    def opened(self, _):
        self.openings += 1

    def receive(self, _, text):
        self.texts.append(text)


class Device:
    """A client with a wall clock that stands still."""

    def __init__(self, url):
        self.subscribers, self.now_ms = set(), time.time_ns() // 10**6
        self.client = NtfyClient(
            parse_server(url),
            self.subscribers,
            NtfyQuota(),
            wall_ms=lambda: self.now_ms,
            save_quota=lambda: asyncio.sleep(0),
        )

    async def subscribe(self, name):
        """Return a new subscriber, once it is served or has failed."""
        self.subscribers.add(subscriber := Subscriber(name))
        self.client.check_now()
        await until(lambda: subscriber.openings or self.client.failure)
        return subscriber

    async def hears_itself(self, subscriber):
        assert await self.client.publish(subscriber, [b"hello"])
        await until(lambda: subscriber.texts)


@pytest.fixture
def server():
    return Server()


@pytest.fixture
async def device(server, monkeypatch):
    monkeypatch.setenv("no_proxy", "*")
    app = web.Application()
    app.router.add_route("*", "/{path:.*}", server.handle)
    async with TestServer(app) as serving:
        made = Device(f"http://127.0.0.1:{serving.port}")
        running = asyncio.create_task(made.client.run())
        yield made
        running.cancel()
        with suppress(asyncio.CancelledError):
            await running


async def test_a_stream_replaces_a_refused_websocket(server, device):
    """The WebSocket is not asked for again, since each refusal counts toward a ban."""
    server.refusals["ws"] = refusal(40016)

    await device.subscribe("a")
    await device.hears_itself(await device.subscribe("b"))

    assert server.requests == ["ws", "json", "json", "post"]


async def test_a_known_topic_costs_no_request(server, device):
    """So the tickets of a circle share one subscription."""
    await device.subscribe("a")
    await device.hears_itself(await device.subscribe("a"))

    assert server.requests == ["ws", "post"]


async def test_a_refused_message_keeps_the_connection(server, device):
    """Nothing is sent during the pause, and the sender is told of its end."""
    sender, client = await device.subscribe("a"), device.client
    server.refusals["post"] = refusal(42901)

    assert not await client.publish(sender, [b"one"])
    assert not await client.publish(sender, [b"two"])
    assert (client.failure, sender.openings) == (NtfyFailure.BUSY, 1)

    server.refusals.clear()
    device.now_ms += 60_001
    client.check_now()
    await until(lambda: sender.openings == 2)
    await device.hears_itself(sender)
    assert server.requests == ["ws", "post", "post"]


async def test_a_refused_connection_keeps_the_old_one(server, device):
    """Further topics do not shorten the pause."""
    first = await device.subscribe("a")
    server.refusals = dict.fromkeys(("ws", "json"), refusal(40003))

    await device.subscribe("b")
    await device.subscribe("c")
    await device.subscribe("a")
    await until(lambda: len(device.client.served) == 2)

    await device.hears_itself(first)
    assert server.requests == ["ws", "ws", "json", "post"]


async def test_the_last_connection_of_a_network_gets_a_new_topic(server, device):
    """It makes room for its own successor."""
    server.max_connections = 1
    await device.subscribe("a")

    await device.hears_itself(await device.subscribe("b"))


@pytest.mark.parametrize("is_date", [False, True])
async def test_retry_after_of_a_websocket_is_obeyed(server, device, is_date):
    """No stream is asked for meanwhile."""
    after = formatdate(time.time() + 7200, usegmt=True) if is_date else "7200"
    server.refusals["ws"] = refusal(42901, **{"Retry-After": after})

    await device.subscribe("a")

    assert 7150 < device.client.quota.silence_ms(device.now_ms) / 1000 <= 7261
    assert server.requests == ["ws"]


@pytest.mark.parametrize(
    ("answer", "failure"),
    [
        (refusal(40301), NtfyFailure.FORBIDDEN),
        (refusal(42901), NtfyFailure.BUSY),
        (refusal(42903), NtfyFailure.CROWDED),
        (refusal(42908), NtfyFailure.TOO_MANY),
        (refusal(50001), NtfyFailure.UNREACHABLE),
        (lambda: web.Response(status=403, body=b"<p>\xff</p>"), NtfyFailure.BLOCKED),
        (
            lambda: web.Response(text="No", content_type="text/html"),
            NtfyFailure.BLOCKED,
        ),
    ],
)
async def test_the_cause_of_a_refusal_is_named(server, device, answer, failure):
    """The stream's answer tells what that of the WebSocket does not."""
    server.refusals = dict.fromkeys(("ws", "json"), answer)

    await device.subscribe("a")

    assert device.client.failure is failure
