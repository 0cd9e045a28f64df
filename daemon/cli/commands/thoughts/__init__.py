"""Commands that write, read, arrange and restore nodes ("thoughts" in older code).

They call the routes in `daemon.api.graph`, and only format the results.

Read first: `writing`.
"""
