"""Replies in a device's store: their format, their limits, and their posts."""

import json
from pathlib import Path

import pytest
from msgspec.structs import replace

from consensus.circle_sets.validation import RecordFault
from consensus.records.reply import (
    REPLIES_OF_AN_AUTHOR,
    ReplyRecord,
    post_key,
    sign_reply,
)
from crdt.circle_records.items import ItemKind
from crdt.errors import ConflictError
from crdt.keys.crypto import SigningKey
from tests.support.circles.people import Circle
from tests.support.circles.records import Keeper, writer

VECTORS = Path(__file__).parents[4] / "vectors" / "reply.json"


def golden():
    key = SigningKey(b"\x11" * 32)
    post = {"post_author": b"\x44" * 32, "post_reference": b"\x55" * 16}
    reply = ReplyRecord(
        circle=b"\x22" * 32,
        author=key.public_key,
        slot=b"\x33" * 16,
        sequence=1_800_000_000_001,
        written_ms=1_800_000_000_000,
        **post,
        post_sequence=7,
        excerpt_sequence=9,
        text="> 90 °C\n\nIt is 100.",
    )
    found = {
        "record": reply.encoded,
        "id": reply.id,
        "key": reply.key,
        "post_key": post_key(*post.values()),
        "signature": sign_reply(key, reply),
    }
    return {name: each.hex() for name, each in found.items()}


def signed(who, number=0, **fields):
    reply = ReplyRecord(
        circle=who.circle,
        author=who.author_key,
        slot=number.to_bytes(16),
        sequence=number,
        text="Yes.",
    )
    reply = replace(reply, **fields)
    return reply.encoded + sign_reply(who.author.signing_key(), reply)


async def receive_post(records, content):
    (name,) = (await records.keep(ItemKind.CONTRIBUTION, [content])).names
    return records.arrivals.find(name.id)


@pytest.fixture
def ada(tmp_path):
    return Keeper(tmp_path, Circle.of("ada", "ben"), "ada")


def test_the_format_has_its_golden_bytes():
    """Other programs can check themselves against them."""
    assert golden() == json.loads(VECTORS.read_text())


async def test_invalid_and_too_many_replies_are_refused(ada):
    """The largest valid record is not."""
    ben, most = writer(ada.circle, "ben").who, 2**63 - 1
    sequences = dict.fromkeys(("sequence", "post_sequence", "excerpt_sequence"), most)
    contents = [
        signed(ben, text="a" * 2000, written_ms=2**47 - 1, **sequences),
        *(signed(ben, number + 1) for number in range(REPLIES_OF_AN_AUTHOR)),
        signed(ben, text="a" * 2001),
        signed(ben, written_ms=2**47),
        signed(ben, author=ada.who.author_key),
    ]
    async with ada.running() as records:
        kept = await records.keep(ItemKind.REPLY, contents)

    faults = RecordFault.RATE, RecordFault.TEXT, RecordFault.FORM, RecordFault.SIGNATURE
    assert kept.refused == dict.fromkeys(faults, 1)


async def test_a_new_reply_never_pushes_an_old_one_out(ada):
    """At the limit it is refused, until one is withdrawn."""
    async with ada.running() as records:
        post = await receive_post(records, writer(ada.circle, "ben").says(0))
        await records.keep(
            ItemKind.REPLY, [signed(ada.who, e) for e in range(REPLIES_OF_AN_AUTHOR)]
        )
        with pytest.raises(ConflictError, match="Withdraw an old one"):
            await records.reply(lambda own: own.new(post, "One more."))
        *kept, last = (each.key for each in records.replies.of_author(records.author))

        await records.reply(lambda own: own.withdrawal(last))
        new = await records.reply(lambda own: own.new(post, "One more."))

        assert {e.key for e in records.replies.of_author(records.author)} == {
            *kept,
            new,
        }


async def test_only_a_later_withdrawal_of_its_post_withdraws_a_reply(ada):
    """A reply from the person's other device can come before its post."""
    ben = writer(ada.circle, "ben")
    async with ada.running() as records:
        post = await receive_post(records, ben.says(0))
        named = {"post_author": post.author, "post_reference": post.slot}
        await records.keep(ItemKind.REPLY, [signed(ada.who, **named, post_sequence=3)])
        counts = []
        for content in (
            ben.unsays(0, 2),
            ben.says(0, 3),
            ben.unsays(0, 4),
            ben.says(0, 5),
        ):
            await receive_post(records, content)
            await records.add_due_replies()
            counts.append(len(records.replies.readable()))

    assert counts == [0, 1, 0, 0]
