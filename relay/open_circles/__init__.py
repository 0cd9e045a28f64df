"""Stores the circles that this relay may read, and computes their topics.

`open_circle` validates and stores records. A worker takes jobs from a queue (`work`)
and runs `consensus.rule`, the same code as on devices (`circle_job`). `map_reader`
queries the results. The tables exist only if the operator allows open circles.

Read first: `open_circles`, then `open_circle`.
"""
