"""Finding this device's addresses with STUN and TURN servers on loopback."""

import asyncio

from aioice import stun

from transport.links.rtc_parts import GATHER_SECONDS, Ice


class SlowStun(asyncio.DatagramProtocol):
    """Answers later than the usual limit."""

    def connection_made(self, transport):
        self.transport = transport

    def datagram_received(self, data, source):
        asked = stun.parse_message(data).transaction_id
        reply = stun.Message(stun.Method.BINDING, stun.Class.RESPONSE, asked)
        reply.attributes["XOR-MAPPED-ADDRESS"] = "127.0.0.2", 4000
        later = asyncio.get_running_loop().call_later
        later(GATHER_SECONDS + 0.1, self.transport.sendto, bytes(reply), source)


async def test_a_slow_stun_answer_is_used(monkeypatch) -> None:
    """Without it, an offer through ntfy has no address for other networks."""
    monkeypatch.setattr("aioice.ice.get_host_addresses", lambda **_: [])
    server, _ = await asyncio.get_running_loop().create_datagram_endpoint(
        SlowStun, ("127.0.0.1", 0)
    )
    ice = Ice(ice_controlling=True, stun_server=server.get_extra_info("sockname"))
    try:
        await ice.gather_candidates()
        found = ice.local_candidates
    finally:
        await ice.close()
        server.close()

    assert {each.type for each in found} == {"host", "srflx"}
