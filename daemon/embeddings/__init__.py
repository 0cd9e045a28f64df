"""The use of models: search by meaning, the land, and vectors for circles.

The package embedding of consensus computes vectors; this one decides which and when,
and gets the models. Read first: `meaning`, then `embedding_queue`.
"""
