"""The consensus rule rc1, which clusters a circle's posts into topics.

`resonance` runs the steps: it finds similar posts (`neighbours`), covers them with
`stars`, merges these into `groups`, and turns the groups into topics (`nodes`).

Every device must compute the same result from the same records. So all code here is
deterministic: no clock, randomness or rounding error may affect a result.

Read first: `parameters`, then `resonance`.
"""
