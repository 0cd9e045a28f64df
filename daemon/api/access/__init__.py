"""Routes that let others use the API: browsers, programs, and tickets.

Read first: `sessions`.
"""
