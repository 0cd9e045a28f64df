"""Finds the devices of a space on the local network, by multicast DNS.

Devices announce rotating `tokens` that only members recognise. An announcement is only
a hint: keys are verified when a connection is made, in `transport.links`.

Read first: `announcements`, then `discovery`.
"""
