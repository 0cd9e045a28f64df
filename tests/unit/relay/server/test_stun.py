"""STUN at a relay: right answers for any client, and nothing for a flood."""

import struct
from unittest.mock import Mock

import pytest
from aioice import stun

from relay.server.stun import REQUESTS, StunService, stun_answer


def request(software: str | None = None) -> bytes:
    """Return a binding request, as aioice writes it."""
    message = stun.Message(stun.Method.BINDING, stun.Class.REQUEST)
    if software is not None:
        message.attributes["SOFTWARE"] = software
    return bytes(message)


def answers(asked: bytes, linked: set[str], times: int = 1) -> list[bytes]:
    """Return what a relay sends to 192.0.2.1 if that asks so often."""
    service, transport = StunService(linked, lambda: 0), Mock()
    service.connection_made(transport)
    for _ in range(times):
        service.datagram_received(asked, ("192.0.2.1", 4000))
    return [each.args[0] for each in transport.sendto.call_args_list]


@pytest.mark.parametrize(
    ("host", "told"),
    [
        ("192.0.2.1", "192.0.2.1"),
        ("::ffff:192.0.2.1", "192.0.2.1"),
        ("2001:db8::7", "2001:db8::7"),
    ],
)
def test_another_program_reads_the_answer(host: str, told: str) -> None:
    """The answer has the address of who asks, and the id of its request."""
    asked = request()
    answer = stun.parse_message(stun_answer(asked, host, 32853))

    assert answer.message_class is stun.Class.RESPONSE
    assert answer.transaction_id == asked[8:20]
    assert answer.attributes["XOR-MAPPED-ADDRESS"] == (told, 32853)


def test_only_binding_requests_are_answered() -> None:
    """An answer gets none: two relays cannot be set to talk for ever."""
    asked = request("x" * 20)
    answer = stun_answer(asked, "192.0.2.1", 1)
    others = [b"", asked[:19], asked[:-4], asked[:4] + bytes(4) + asked[8:], answer]

    assert [stun_answer(each, "192.0.2.1", 1) for each in others] == [None] * 5


@pytest.mark.parametrize("kind", sorted(stun.ATTRIBUTES_BY_TYPE))
def test_a_malformed_attribute_raises_nothing(kind):
    """The request is answered or dropped."""
    for size in range(25):
        for byte in (0, 1, 2, 255):
            rest = struct.pack("!HH", kind, size) + bytes([byte] * size)
            asked = struct.pack("!HH", 1, len(rest)) + request()[4:] + rest
            answer = stun_answer(asked, "192.0.2.1", 1)

            assert answer is None or answer[4:20] == asked[4:20]


def test_a_stranger_gets_no_more_than_it_sent() -> None:
    """A short request is answered only where a device is linked; all within a rate."""
    assert answers(request(), set()) == []
    assert len(answers(request(), {"192.0.2.1"})) == 1

    asked = request("x" * 8)
    sent = answers(asked, set(), times=REQUESTS + 50)
    assert len(sent) == REQUESTS
    assert max(map(len, sent)) <= len(asked)
