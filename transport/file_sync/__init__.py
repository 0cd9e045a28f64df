"""Brings attachments to the devices of a person, piece by piece.

Which files there are and where their bytes lie does not belong here: see
`daemon.attachments`. Read first: `frames`, then `fetching`.
"""
