"""Explains the vote counts of a saved topic where they are not votes on its label.

The web app does the same in page/src/editor/kept_votes.ts.
"""

from collections.abc import Mapping


def votes_note(node_type: str, metadata: Mapping[str, object]) -> str | None:
    """Return the caveat to show with a node's `affirm` and `dissent` counts, if any."""
    if "affirm" not in metadata:
        return None
    # A node that was kept without its holders has sums over different texts.
    if node_type == "collective" and "holders" not in metadata:
        return (
            "affirm and dissent are not votes on this text: they add up votes on"
            " different texts, which can say the opposite. Keep the node again to get"
            " each circle's own votes."
        )
    if node_type == "consensus":
        return (
            "affirm and dissent count votes on the circle's whole node, also those"
            " under an earlier label. The circle's report has the votes on each text."
        )
    return None
