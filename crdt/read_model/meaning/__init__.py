"""Stores the embeddings of nodes and passages, and answers queries on them.

`embeddings` and `passages` hold the vectors and the queue of texts to embed.
`vector_search` finds similar nodes, and `land_reader` computes positions for the graph
view. No model runs here: see `daemon.embeddings`.

Read first: `vector_search`.
"""
