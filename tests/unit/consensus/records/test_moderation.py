"""The bytes of moderation records."""

import json
from pathlib import Path

import msgspec
import pytest

from consensus.errors import InvalidRecordError
from consensus.records.contribution import contribute
from consensus.records.moderation import (
    AcceptText,
    GuestAccess,
    HidePost,
    HideText,
    IssueCodes,
    KeepPost,
    SetGuestRound,
    SetQuestion,
    decide,
    decode_moderation,
    guest_text_id,
    sign_moderation,
    verify_moderation,
)
from crdt.errors import ForgedError
from crdt.keys.crypto import SigningKey
from crdt.roster.statement import sign_statement
from crdt.roster.statement_kinds import KeepDecisions
from tests.support.circles.contributions import MODELS, vector

GOLDEN = Path(__file__).parents[3] / "vectors" / "moderation.json"
CIRCLE, KEY = b"\x11" * 32, SigningKey(b"\x22" * 32)
POST = contribute(
    CIRCLE,
    KEY.public_key,
    b"\x66" * 16,
    1,
    text="Keep the wheel",
    model=MODELS[0],
    vector=vector(0),
    epoch=2900,
)
DECISIONS = (
    SetQuestion("What should become of the mill?", "It stands still.\nSince 1990."),
    HideText(b"\x33" * 32, is_hidden=True),
    AcceptText("Open a café"),
    SetGuestRound(GuestAccess.CODES, is_open=True, is_report_public=False),
    IssueCodes(b"\x44" * 32),
    HidePost(b"\x55" * 32, b"\x66" * 16, is_hidden=True),
    KeepPost(POST.encoded),
)


def golden():
    """Return what the file of golden values has."""
    records = [decide(CIRCLE, KEY.public_key, 1000, each) for each in DECISIONS]
    kept = KeepDecisions(msgspec.msgpack.encode([e.encoded for e in records[:2]]))
    return {
        "seed": "22" * 32,
        "keep_decisions": sign_statement(bytes(16), KEY, [CIRCLE], kept).encoded.hex(),
        "guest_text_id": guest_text_id("Open a café").hex(),
        "records": [
            {
                "encoded": each.encoded.hex(),
                "id": each.id.hex(),
                "slot": each.slot.hex(),
                "signature": sign_moderation(KEY, each).hex(),
            }
            for each in records
        ],
    }


def test_the_golden_records():
    """One of each decision; a signature fits only its own record."""
    stored = json.loads(GOLDEN.read_text())
    records = [
        decode_moderation(bytes.fromhex(x["encoded"])) for x in stored["records"]
    ]
    signature = bytes.fromhex(stored["records"][0]["signature"])

    assert golden() == stored
    assert tuple(each.decision for each in records) == DECISIONS
    verify_moderation(records[0], signature)
    with pytest.raises(ForgedError):
        verify_moderation(records[1], signature)


@pytest.mark.parametrize(
    ("sequence", "decision", "fault"),
    [
        (-1, [0, "", ""], "sequence"),
        (1, [0, "two\nlines", ""], "text"),
        (1, [0, "", "d" * 4001], "text"),
        (1, [0, "", "d" * 5000], "size"),
        (1, [1, b"short", True], "form"),
        (1, [2, "cafe\u0301"], "text"),
        (1, [4, bytes(17)], "form"),
        (1, [5], "form"),
    ],
)
def test_an_invalid_record_is_refused(sequence, decision, fault):
    """With the reason by which refusals are counted."""
    encoded = msgspec.msgpack.encode([1, CIRCLE, KEY.public_key, sequence, decision])

    with pytest.raises(InvalidRecordError) as refused:
        decode_moderation(encoded)

    assert refused.value.fault == fault
