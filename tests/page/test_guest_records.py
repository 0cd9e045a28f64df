"""The golden bytes of `page/src/guest/records.test.ts` are those that Python makes."""

import json
from pathlib import Path

from consensus.opinions.stances import Stance, written
from consensus.records.vote import cast_vote, sign_vote
from crdt.keys.crypto import Domain, SigningKey

GOLDEN = json.loads(
    (Path(__file__).parents[1] / "vectors" / "guest_page.json").read_bytes()
)
KEY = SigningKey(bytes.fromhex(GOLDEN["secret"]))
ROUND = bytes.fromhex(GOLDEN["round"])


def test_votes_are_those_of_the_browser():
    """Each stance, and a sequence of each size that MessagePack has."""
    for each in GOLDEN["votes"]:
        names, choice = written(each["stance"] and Stance(each["stance"]))
        text_id, sequence = bytes.fromhex(each["id"]), each["sequence"]
        vote = cast_vote(ROUND, KEY.public_key, text_id, sequence, choice, names=names)

        assert (vote.encoded + sign_vote(KEY, vote)).hex() == each["item"]


def test_a_proposal_is_that_of_the_browser():
    """Its text has characters of several bytes."""
    text, signature = GOLDEN["proposal"]["text"], GOLDEN["proposal"]["signature"]

    assert KEY.sign(Domain.GUEST_PROPOSAL, ROUND + text.encode()).hex() == signature
