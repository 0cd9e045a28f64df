"""Connections in memory, in place of ICE, DTLS and SCTP.

Signalling, the proof of identity and the link are the product's own.
"""

import asyncio
import os

from tests.support.one_process.scheduler import scheduler
from transport.link import LinkEnd
from transport.links.chunks import Channel
from transport.links.description import Description
from transport.links.webrtc import RtcConnection

_LATENCIES = (0.001, 0.01, 0.05)
_PING_BYTES = 20
_by_fingerprint = {}


class Connection(RtcConnection):
    """Each message has a seeded delay. Only those of one channel keep their order."""

    is_by_turn, has_route = False, True

    def __init__(self, *_, **__):
        self._link = self._end = self._peer = None
        self._held, self._changed = [], asyncio.Event()
        self._fingerprint, self._loop = os.urandom(32), asyncio.get_running_loop()
        self._latency = scheduler.dice.choice(_LATENCIES)
        self._last_arrival = dict.fromkeys(Channel, 0.0)
        _by_fingerprint[self._fingerprint] = self

    async def gather(self):
        await asyncio.sleep(self._latency)

    def description(self):
        return Description("none", "0" * 22, self._fingerprint, ())

    async def connect(self, remote):
        self._peer = _by_fingerprint[remote.fingerprint]
        self._call_at_peer(Channel.CONTROL, self._peer._changed.set)
        await self._wait_until(lambda: self._peer._peer is self)

    def exporter(self):
        return min(self._fingerprint, self._peer._fingerprint)

    def send(self, channel, message):
        if self._end is None:
            if len(message) > _PING_BYTES:
                scheduler.active_at = scheduler.now
            scheduler.record(message)
            self._call_at_peer(channel, self._peer._deliver, channel, message)

    def buffered(self, _channel):
        return 0

    def abort(self):
        if self._end is None and self._peer is not None:
            last = max(Channel, key=self._last_arrival.get)
            self._call_at_peer(last, self._peer._set_end, LinkEnd.CLOSED_BY_PEER)
        self._set_end(LinkEnd.CLOSED_HERE)

    async def aclose(self):
        self.abort()

    def _call_at_peer(self, channel, *call):
        delayed = scheduler.now + self._latency * scheduler.dice.random()
        self._last_arrival[channel] = max(self._last_arrival[channel] + 1e-6, delayed)
        if not (loop := self._peer._loop).is_closed():
            loop.call_at(self._last_arrival[channel], *call)
            loop._write_to_self()
