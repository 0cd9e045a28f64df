"""Uses embedding models for semantic search, the graph view and circles.

`meaning` is the entry point, `embedding_queue` embeds changed texts in the background,
and `vector_sharing` gets vectors from other devices. `land` maintains the layout of the
graph view. This package obtains models and decides what to embed and when;
`consensus.embedding` does the computation.

Read first: `meaning`, then `embedding_queue`.
"""
