"""Links over a stream of bytes, with TLS inside: with relays, and between devices.

Devices use them where WebRTC finds no way. Read first: `connection`, then `linking`.
"""
