"""The signed records of a circle: their encoding, limits and signatures.

There is one module for each kind: posts (`contribution`), `excerpt`, `whole_note`,
`vote`, `moderation` and `anchor`. `agreement` counts the votes on topics. Clustering is
in `consensus.rule`.

Read first: `contribution`.
"""
