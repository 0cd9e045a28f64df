"""Routes of the person's devices: pairing, links, relays and shared folders.

Read first: `devices`.
"""
