"""Adds a device by a pairing code.

`pairing` is the inviting side, and `joining` the new device. They find each other on
the local network (`nearby`) or through a relay (`afar`). The protocol itself is in
`transport.pairing`.

Read first: `pairing`, then `joining`.
"""
