"""Rendezvous for devices that are online at the same time.

`meetings` tells devices who is present and forwards their signalling. `passing` relays
a stream if they cannot connect directly. Nothing is stored, and the relay cannot read
what it forwards.

Read first: `meetings`, then `passing`.
"""
