"""The encrypted SQLite database, its key, and the tables that are the source of truth.

`database` opens and migrates the file, with a key from `key_sources`. The graph is in
`shards`, `bodies` and the `journal`. Each module reads and writes a few tables within
its caller's transaction; `crdt.replica` decides what to write. Derived tables are in
`crdt.read_model`, and older formats in `migrations`.

Read first: `database`, then `shards`.
"""
