"""Asks the local router to forward one public TCP port to this machine.

`mapper` tries PCP, NAT-PMP and UPnP. The daemon decides when to ask, and whom to tell
the address.

Read first: `mapper`.
"""
