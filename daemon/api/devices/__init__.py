"""API routes for a person's devices: status, pairing, relays and transfer folders.

The logic behind the routes belongs in `daemon.sync`.

Read first: `devices`.
"""
