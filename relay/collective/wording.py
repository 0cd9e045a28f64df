"""Puts the figures of the collective map into words, for its pages.

Rule: a number of votes stands only beside the text on which they were cast. Circles and
people are said to have written similar texts, never to agree.
"""

from datetime import UTC, datetime
from typing import Final

from consensus.collective.collective_nodes import CollectiveNode
from relay.collective.takedowns import Takedowns

NO_AGREEMENT: Final = (
    "Similar is not the same: posts for and against a thing can be close on this map."
    " Votes count only for the post beside them."
)


def counted(count: int, noun: str) -> str:
    """Return `1 node`, `2,048 nodes`."""
    plural = "people" if noun == "person" else f"{noun}s"
    return f"{count:,} {noun if count == 1 else plural}"


def writers(node: CollectiveNode) -> str:
    """Return a sentence on how many people and circles wrote a node's posts."""
    people, circles = counted(node.people, "person"), counted(node.circles, "circle")
    return f"Similar posts by {people} in {circles}."


def votes(node: CollectiveNode, affirm: int, dissent: int) -> str:
    """Return a sentence with the votes on one text of a node."""
    if not node.label_circles:  # its votes are sums over different texts
        return "Votes are being counted again."
    if not (affirm or dissent):
        return "No member has voted on this post."
    return f"Votes of members on this post: {affirm:,} for, {dissent:,} against."


def removals(takedowns: Takedowns) -> str:
    """Return a sentence on the operator's takedowns; empty if there are none."""
    counts = {
        "post": takedowns.texts,
        "topic": takedowns.nodes,
        "circle": takedowns.circles,
    }
    removed = [counted(count, noun) for noun, count in counts.items() if count]
    deeds = []
    if removed:
        listed = " and ".join(filter(None, (", ".join(removed[:-1]), removed[-1])))
        deeds.append(f"removed {listed} from this map")
    if takedowns.codes:
        deeds.append(f"revoked {counted(takedowns.codes, 'map code')}")
    if not deeds:
        return ""
    said = f"The operator has {', and '.join(deeds)}"
    if takedowns.last_ms is None:
        return f"{said}."
    last = datetime.fromtimestamp(takedowns.last_ms / 1000, UTC)
    return f"{said}, most recently on {last:%Y-%m-%d}."
