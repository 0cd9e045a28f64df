"""The changes of one transaction, collected before they are written.

What a command or an envelope means is decided elsewhere.
Read first: `write_batch`.
"""
