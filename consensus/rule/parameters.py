"""The parameters of the rules. They never change: other numbers make another rule.

Each model has a rule of its own: rc1, rc1m and rc1g. They differ only in their
thresholds, because all models make vectors of 384 numbers.

Specification: docs/protocol/consensus.md.
"""

from enum import Enum
from typing import Final

import msgspec

BASE: Final = 5000
"""The similarity, in basis points, above which a neighbour adds to a post's density."""
MIN_AUTHORS: Final = 3
"""The minimum of counted authors in a topic, and of authors in its seed cluster."""
MAX_PER_BRANCH: Final = 2
"""How many authors of one branch of invitations count at most."""
CONSENSUS_FROM: Final = 4
"""The number of counted authors at which a topic turns from `emerging`
to `consensus`.
"""
QUOTA: Final = 500
"""How many live contributions of one author take part at most."""
MAX_PAIRS: Final = 2**22
"""How many pairs of similar vectors are kept in memory, in each of two caches; with 8
bytes for each these are 32 MB. The result does not depend on this number."""


class Thresholds(msgspec.Struct, frozen=True):
    """The least similarities that the steps of the rule ask for, in basis points."""

    byte: int
    """The preset's number in topic keys and roster statements."""
    star: int
    """The minimum similarity of a post to a neighbour, and so to its star's centre."""
    merge: int
    """The minimum similarity of two stars that are merged into one group."""
    join: int
    """The minimum similarity of a post to the group that it joins."""
    rule: str = "rc1"
    """The consensus rule's name, which is hashed into topic keys and sent to peers."""
    model: str = "english"
    """The name of the published model that embeds the posts."""
    dimension: int = 384
    """The length of the model's vectors; exact arithmetic allows at most 520."""


class Preset(Enum):
    """The thresholds that a circle uses; its founder chooses them once."""

    STRICT = Thresholds(byte=0, star=7000, merge=8000, join=6500)
    BROAD = Thresholds(byte=1, star=6500, merge=8000, join=6000)
    MULTILINGUAL = Thresholds(
        byte=2, star=7800, merge=8300, join=7000, rule="rc1m", model="multilingual"
    )
    GRANITE = Thresholds(
        byte=3, star=6600, merge=7100, join=5800, rule="rc1g", model="granite"
    )


PRESETS: Final = {preset.value.byte: preset for preset in Preset}
"""The preset for each number in statements."""
