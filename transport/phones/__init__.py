"""The protocol between a phone and its daemon.

`frames` encodes the messages, and `sealing` encrypts them end to end. There is no I/O
here: `daemon.access.phone_server` carries the messages.

Read first: `sealing`.
"""
