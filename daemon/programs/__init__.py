"""The side of other programs: a server for assistants.

It runs in a process of its own, never in the daemon. Read first: `mcp_server`.
"""
