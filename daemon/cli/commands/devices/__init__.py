"""Commands for the person's devices: pairing, syncing, relays and shared folders.

Read first: `devices`.
"""
