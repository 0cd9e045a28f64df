"""Makes encrypted WebRTC connections between devices that know each other's keys.

`signalling` defines the handshake, `switchboard` dials and answers, and `chunked_link`
adds framing and flow control. Addresses come from `transport.dialing`, and the frames
are defined by the sync protocols.

Read first: `signalling`, then `switchboard`.
"""
