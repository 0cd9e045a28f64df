"""The protocols that add a device to a space, and a person to a circle.

`inviter` and `joiner` are the two state machines of device pairing, which derive a key
from a short code by SPAKE2. Modules named `circle_…` are for circles. The daemon
carries the messages and stores the result.

Read first: `inviter`, then `joiner`.
"""
