"""Puts the parts of the daemon together.

Nothing is decided here. Each part gets its dependencies when it is made, and registers
for commits or with the mesh. Read first: `service`, then `store`.
"""
