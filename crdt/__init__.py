"""The graph as a CRDT, with its keys, its membership and its encrypted store.

`graph` defines nodes and edges, which `store` keeps as `yjs` documents. `replica` is
the only writer, and `read_model` answers queries. Changes travel to other devices as
`envelopes`, which `keys` and `roster` protect. The modules at this level are used by
all subpackages: errors, ids, decoding and version vectors.

A subpackage imports only lower layers (`import-contracts.toml`). No code here is
asynchronous, uses the network or logs.

Read first: `graph.records`, then `replica.replica`.
"""
