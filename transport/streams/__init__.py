"""TLS connections over a byte stream: TCP, or a WebSocket through a relay.

`connection` encrypts the stream, and `linking` makes a `Link` of it. They are used for
relays, and between devices where WebRTC (`transport.links`) fails.

Read first: `connection`, then `linking`.
"""
