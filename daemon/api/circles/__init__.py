"""Routes of circles: members, contributions, consensus and votes, and their documents.

Decisions belong in `daemon.circles`, not here. Read first: `circles`.
"""
