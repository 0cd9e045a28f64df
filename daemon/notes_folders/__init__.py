"""Keeps folders with notes in step with the graph, both ways.

`planning` compares what a file and its node were when they agreed with what both are
now, and `mirror` does what follows. Only `notes_disk` touches the files; `notes_graph`
reads and writes the replica. `first_meetings` says who a file is that others do not
know yet. Pictures and other files have the same parts, beside them:
`attachment_planning`, `attachment_mirror`, `attachment_graph`. `keeping` runs both.
Shared folders with sealed files are in `daemon.folders`.
Read first: `planning`, then `mirror`.
"""
