"""The ledger: a log of a notes folder's baseline, which lies with its files.

It outlives the store. So a folder that was restored, moved or shared again goes on as
after a pause. It has paths, file stats and digests, but no text. Specification:
docs/protocol/ledger.md.

Read first: `frames`, then `ledger`.
"""
