"""Meets other devices at an ntfy server, to exchange offers and invitations.

`topics` seals the messages, `client` carries them, and `quota` limits their number.
`servers` parses the addresses. Notes never pass through ntfy.

Read first: `topics`, then `client`.
"""
