"""The read model: a materialised view of the graph, and the queries on it.

`rows` maps nodes and edges to SQL rows, and `graph_reader` is the entry point for
queries. The subpackages add full-text search (`text_search`), vector search (`meaning`)
and node history (`past`). `migrations` completes an index of an older format.

Nothing here changes the graph. Only `crdt.replica` writes the rows, in the same
transaction as the change from which they are derived.

Read first: `graph_reader`, then `rows`.
"""
