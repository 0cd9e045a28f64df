"""Links the user's graph to circles: posts notes, casts votes and saves topics.

The text of a note leaves the device only through `publishing`, or in bulk through
`note_posting` with texts from `note_drafts`. In the other direction, `bridge` relates
topics to the user's nodes, and `kept_nodes` stores chosen topics in the graph. Sync
between members is in `daemon.circles.members`.

Read first: `publishing`, then `bridge`.
"""
