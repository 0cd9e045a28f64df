"""The sets of signed records that a circle's members replicate, and their validation.

`forms` parses each kind of record, `validation` checks incoming records, and `sets`
holds the accepted ones in memory. Devices and the relays of open circles use the same
code, so they accept the same records. Storage is the caller's job.

Read first: `validation`, then `sets`.
"""
