"""Three-way merges of texts and properties, and the conflicts that they leave.

Nothing here is stored; `crdt.replica` writes the results. Read first: `text_merge`.
"""
