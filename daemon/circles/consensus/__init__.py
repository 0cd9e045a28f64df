"""Computes a circle's topics on this device, and records how they change.

`engine` runs the computation in a thread, `history` records its results, and
`vector_checks` verifies that each post's vector matches its text. The algorithm itself
is in the top-level package `consensus`.

Read first: `engine`.
"""
