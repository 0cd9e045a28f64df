"""The protocols between a device and a relay, over WebSockets.

`greeting` is the handshake, with the device's side in `visiting` and the relay's side
in `receiving`. A connection then carries `space_sync` frames like any other, or those
for a rendezvous (`meeting`), a mailbox (`box_frames`) or an open circle (`sharing`).
The server is the top-level package `relay`.

Read first: `greeting`, then `visiting` and `receiving`.
"""
