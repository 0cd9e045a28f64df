"""Meets other devices at an ntfy server, to exchange offers and invitations.

`topics` seals the messages, `client` carries them by `requests`, and `quota` limits
their number. `refusals` interprets errors, and `servers` parses the addresses. Notes
never pass through ntfy.

Read first: `topics`, then `client`.
"""
