"""Commands for a person's devices: pairing, sync, phones, relays and transfer folders.

The modules named `relay_…` are for the operator of a relay; the others are for users.

Read first: `devices`.
"""
