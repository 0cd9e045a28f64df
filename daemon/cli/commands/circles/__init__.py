"""Commands for circles: their members, contributions and consensus.

Read first: `circles`.
"""
