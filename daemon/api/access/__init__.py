"""API routes that grant access: browser sessions, phones, programs and URL tokens.

The tokens and permissions themselves are managed in `daemon.access`.

Read first: `sessions`.
"""
