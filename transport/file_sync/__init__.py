"""The protocol that transfers attachments between devices, in verified pieces.

`fetching` decides which piece to request from whom, and `piece_tree` verifies pieces by
a Merkle tree. `plan` does the planning for relays and transfer folders. Which files
exist and where they are stored is up to `daemon.attachments`.

Read first: `frames`, then `fetching`.
"""
