"""Messages at an ntfy topic are sealed, split, and count only once."""

import os

import msgspec
import pytest

from crdt.errors import InvalidError, PeerError
from transport.dialing.http_messages import MAX_BODY_BYTES
from transport.links.signalling import MAX_SKEW_MS
from transport.ntfy.servers import as_addresses, parse_servers, servers_in
from transport.ntfy.topics import (
    Arrival,
    NtfyTopic,
    ReplayWindow,
    SignedMessage,
    TopicMessage,
)
from transport.relay.meeting_frames import MeetingReply

DAY_MS = 24 * 3600 * 1000
NOW_MS = 20_000 * DAY_MS + 1000


def message(frame=None, time_ms=NOW_MS):
    return TopicMessage(os.urandom(16), bytes(16), time_ms, frame or Arrival())


def sealed(topic, sent):
    signed = SignedMessage(msgspec.msgpack.encode(sent), bytes(64))
    return [each.decode() for each in topic.seal(sent.id, signed)]


def test_the_largest_reply_arrives_in_parts_of_any_order():
    """No part is so long that ntfy would make an attachment of it."""
    sent = message(MeetingReply(bytes(16), bytes(16), os.urandom(MAX_BODY_BYTES)))
    texts, receiver = sealed(NtfyTopic(b"secret"), sent), NtfyTopic(b"secret")

    *unfinished, last = map(receiver.open, reversed(texts))

    assert max(map(len, texts)) < 4096
    assert unfinished == [None] * 5
    assert last.decoded() == sent


@pytest.mark.parametrize("text", ["", "hello", "é", "AAAA", None])
def test_rubbish_and_other_topics_are_refused(text):
    """None stands for a message of another topic."""
    foreign = sealed(NtfyTopic(b"other"), message())[0]

    with pytest.raises(PeerError):
        NtfyTopic(b"secret").open(foreign if text is None else text)


def test_a_message_counts_once_at_any_time():
    """It is remembered as long as its time is accepted."""
    window, sent = ReplayWindow(), message()
    assert window.admits(sent, NOW_MS - MAX_SKEW_MS)

    for now_ms in range(NOW_MS - MAX_SKEW_MS, NOW_MS + 3 * MAX_SKEW_MS, 10_000):
        assert window.admits(message(time_ms=now_ms), now_ms)
        assert not window.admits(sent, now_ms)


def test_an_invitation_names_servers_without_their_tokens():
    """Two spellings of one server are one."""
    servers = parse_servers(
        "https://A.example:443/, https://a.example#tk_1 http://[::1]:8"
    )
    named = as_addresses(each.url for each in servers)

    assert [each.token for each in servers] == ["tk_1", ""]
    assert servers_in(["10.0.0.1:7374", *named]) == [
        "https://a.example",
        "http://[::1]:8",
    ]


@pytest.mark.parametrize(
    "text",
    ["", "ntfy.sh", "https://a.example/topic", "https://u:p@a.example", "http://["],
)
def test_other_addresses_are_refused(text):
    """The error names the setting."""
    with pytest.raises(InvalidError, match="ntfy_servers"):
        parse_servers(text)


def test_tickets_share_a_topic_but_no_key():
    """The holder of one ticket can neither read nor forge the calls of another."""
    shared, message = b"s" * 32, SignedMessage(b"hello", b"")
    one, other = NtfyTopic(b"1" * 32, shared), NtfyTopic(b"2" * 32, shared)
    (text,) = one.seal(bytes(16), message)

    assert one.name == other.name == NtfyTopic(shared).name
    assert one.open(text.decode()) == message
    for stranger in (other, NtfyTopic(shared)):
        with pytest.raises(PeerError):
            stranger.open(text.decode())
