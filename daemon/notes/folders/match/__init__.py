"""The second stage of a cycle: says which note a changed file is, without I/O.

`matcher` gives the verdicts, from what `evidence` describes. `former_paths` judges a
file at a path that a note has left.

Read first: `matcher`.
"""
