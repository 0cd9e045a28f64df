"""Makes a new device of a person who has the 24 words, and asks others for the rest.

What the words open is decided in `crdt.roster.recovery`. Read first: `source`, then
`recovering_home`.
"""
