"""Lets the system start the daemon, and tells the system how the daemon is.

What the daemon does for its person does not belong here. Read first: `manager`, then
`service`.
"""
