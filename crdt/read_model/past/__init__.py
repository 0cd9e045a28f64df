"""The past of nodes: their former fields, their history, and undo.

Read first: `node_past`.
"""
