"""The bytes of whole notes."""

import json
from pathlib import Path

import msgspec
import pytest

from consensus.errors import InvalidRecordError
from consensus.records.contribution import MAX_SEQUENCE, contribute
from consensus.records.excerpt import write_excerpt
from consensus.records.whole_note import (
    MAX_WHOLE_NOTE_BYTES,
    check_whole_note_text,
    decode_whole_note,
    sign_whole_note,
    verify_whole_note,
    write_whole_note,
)
from crdt.circle_records.box_keys import BoxKeys
from crdt.circle_records.items import ItemKind
from crdt.errors import ForgedError, InvalidError
from crdt.keys.crypto import Domain, SigningKey
from transport.circle_sync.frames import MAX_PAYLOAD_BYTES
from transport.relay.box_frames import MAX_ITEM_BYTES

GOLDEN = Path(__file__).parents[3] / "vectors" / "whole_note.json"
CIRCLE, KEY, OWN = b"\x11" * 32, SigningKey(b"\x22" * 32), b"\xff" * 16
SAID = {"text": "The mill", "model": bytes(8), "vector": b"\x7f", "epoch": 2900}
EXCERPT = write_excerpt(contribute(CIRCLE, KEY.public_key, OWN, 7, **SAID), 1000, "Old")
NOTE = write_whole_note(EXCERPT, "Old\n\n```\n\tA café?\n```")
BOX = BoxKeys(bytes(32), b"\x33" * 32, bytes(32))


def golden():
    """Return the content of the file of golden values."""
    name = BOX.name(ItemKind.WHOLE_NOTE, NOTE.id, is_lasting=False)
    return {
        "seed": "22" * 32,
        "excerpt": EXCERPT.encoded.hex(),
        "encoded": NOTE.encoded.hex(),
        "id": NOTE.id.hex(),
        "signature": sign_whole_note(KEY, NOTE).hex(),
        "name_key": "33" * 32,
        "name_in_mailbox": BOX.deferred(name).hex(),
    }


def test_the_golden_record():
    """The bytes stay as they are, and a signature fits only in its own domain."""
    stored = json.loads(GOLDEN.read_text(encoding="utf-8"))

    assert golden() == stored
    verify_whole_note(NOTE, bytes.fromhex(stored["signature"]))
    with pytest.raises(ForgedError):
        verify_whole_note(NOTE, KEY.sign(Domain.EXCERPT, NOTE.encoded))


def test_the_largest_record_can_be_sent():
    """It is valid, and fits into an item of a mailbox and into a frame."""
    post = contribute(CIRCLE, KEY.public_key, OWN, MAX_SEQUENCE, **SAID)
    excerpt = write_excerpt(post, MAX_SEQUENCE, "")
    note = write_whole_note(excerpt, "x" * MAX_WHOLE_NOTE_BYTES)
    signed = note.encoded + sign_whole_note(KEY, note)

    item = BOX.seal(bytes(16), ItemKind.WHOLE_NOTE, signed)

    assert len(item.sealed) < min(MAX_ITEM_BYTES, MAX_PAYLOAD_BYTES)


@pytest.mark.parametrize(
    "text", ["é" * 8001, "a\x1b", "a\u202e"], ids=["long", "control", "direction"]
)
def test_an_invalid_text_is_refused(text):
    """Both the author's check and a reader's decoder refuse it."""
    with pytest.raises(InvalidError):
        check_whole_note_text(text)
    with pytest.raises(InvalidRecordError):
        write_whole_note(EXCERPT, text)


def test_a_malformed_record_is_refused_with_its_fault():
    """A record has one valid encoding, and an excerpt is no whole note."""
    fields = msgspec.msgpack.decode(NOTE.encoded)
    for fault, encoded in {
        "size": bytes(20_000),
        "form": EXCERPT.encoded,
        "version": msgspec.msgpack.encode([2, *fields[1:]]),
        "sequence": msgspec.msgpack.encode([*fields[:5], -1, *fields[6:]]),
        "encoding": NOTE.encoded[:1] + b"\xcc" + NOTE.encoded[1:],
    }.items():
        with pytest.raises(InvalidRecordError) as raised:
            decode_whole_note(encoded)
        assert raised.value.fault == fault
