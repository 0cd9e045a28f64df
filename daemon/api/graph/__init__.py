"""API routes for the graph: nodes, edges, bodies, search, history, import and export.

Handlers only turn requests into commands or queries, and results into responses. The
logic belongs in `crdt` and `daemon.notes`.

Read first: `nodes`.
"""
