"""The replicated data types and the encryption of a circle's records.

`items` is the common format of all records, and `lww_map` merges them by
last-writer-wins. `seal` and `box_keys` encrypt them for connections and mailboxes. The
content of posts and votes is defined in `consensus`, and their tables in
`crdt.store.circles`.

Read first: `items`, then `lww_map`.
"""
