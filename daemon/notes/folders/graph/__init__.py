"""The graph side of a notes folder. It uses the replica only in the writer thread.

`folder_graph` is the entry point. `file_intake` writes changed files to the graph, and
`shown_notes` renders nodes as files. `first_meetings` matches files to existing nodes
when they sync for the first time.

Read first: `folder_graph`.
"""
