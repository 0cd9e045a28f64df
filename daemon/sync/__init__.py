"""Keeps a person's devices in sync, and adds new ones.

`connections` reaches other devices, and `devices` runs a sync session on each
connection. `store_and_forward` and `transfer_folders` serve devices that are not online
together. `pairing` and `recovery` add a device, and `live` serves live editing. The
protocols themselves are in `transport`.

Read first: `devices.mesh`, then `devices.sessions`.
"""
