"""One device's copy of a graph, and the only code that writes to it.

Local changes arrive as `commands`, and remote ones as envelopes (`inbox`, `merge`).
Both are collected in a write batch (`staging`), which `graph_writer` commits in one
transaction. Checkpoints, backups, `erasing`, `maintenance` and `migrations` are here
too. Threads, queues and the network belong in `daemon`.

Read first: `replica`, then `graph_writer`.
"""
