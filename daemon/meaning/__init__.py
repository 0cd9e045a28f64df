"""What the daemon does with models: search by meaning, the land, vectors for circles.

The room embedding of consensus computes vectors; this one decides which and when, and
gets the models. Read first: `meaning`, then `embedding_queue`.
"""
