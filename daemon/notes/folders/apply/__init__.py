"""The last stage of a cycle: applies a plan to the disk and the graph.

`applier` orders the actions, and passes them to `to_disk` and `to_graph`. They return a
`followup` with what must be examined again. The plan is made in `plan`.

Read first: `applier`.
"""
