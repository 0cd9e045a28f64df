"""A circle in which people write English, German, French and Polish."""

import base64
import json
from pathlib import Path
from typing import Any, Final

from consensus.embedding.published_models import GRANITE, MULTILINGUAL
from consensus.records.contribution import Contribution, contribute
from consensus.rule.invitations import InviteTree
from consensus.rule.parameters import Preset
from consensus.rule.resonance import consensus
from tests.support.circles.contributions import CIRCLE, author, reference

GOLDEN: Final[dict[str, Any]] = json.loads(
    Path(__file__).parents[3].joinpath("vectors", "languages.json").read_text()
)
"""Ideas, each in four languages, and other texts, with the vectors of the model."""


def said(who: str, text: dict[str, str], model=MULTILINGUAL) -> Contribution:
    return contribute(
        CIRCLE,
        author(who),
        reference(text["text"]),
        1,
        text=text["text"],
        model=model.tag,
        vector=base64.b64decode(text["vector"]),
        epoch=1,
    )


def test_thoughts_resonate_across_languages() -> None:
    """Each idea is found with all who said it, and nothing else is in it."""
    ideas = [
        frozenset(said(f"{idea['name']} {n}", text) for n, text in enumerate(texts))
        for idea in GOLDEN["ideas"]
        if (texts := idea["texts"])
    ]
    others = [said(text["text"], text) for text in GOLDEN["others"]]

    records = [*others, *(each for idea in ideas for each in idea)]
    result = consensus(CIRCLE, Preset.MULTILINGUAL, InviteTree({}), records)

    found = {frozenset(node.members) for node in result.nodes}
    assert found == {frozenset(each.id for each in idea) for idea in ideas}
    assert {node.counted_authors for node in result.nodes} == {4}
    assert result.hash.hex() == GOLDEN["result_hash"]


def test_granite_joins_one_subject_and_no_unrelated_titles():
    """The vectors are those of `make reference`; the hash fixes the rule rc1g."""
    golden = GOLDEN["granite"]
    records = {
        text: said(text, {"text": text, "vector": vector}, GRANITE)
        for text, vector in golden["vectors"].items()
    }

    result = consensus(CIRCLE, Preset.GRANITE, InviteTree({}), records.values())

    found = {frozenset(node.members) for node in result.nodes}
    assert found == {frozenset(records[e].id for e in x) for x in golden["topics"]}
    assert result.hash.hex() == golden["result_hash"]
