"""Establishes and keeps connections to other devices, for spaces and for circles.

`connections` follows the dial policy, `calling` dials one device, and `answering`
accepts calls. `connector` assembles these for one space or circle. What is sent over a
connection does not belong here.

Read first: `connections`, then `calling`.
"""
