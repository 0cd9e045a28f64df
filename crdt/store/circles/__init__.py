"""The database tables of circles.

`circles` stores membership, `circle_items` the replicated records, and `circle_notes`
and `match_vectors` what only this device knows. Records are validated before they get
here, in `consensus.circle_sets`.

Read first: `circles`.
"""
