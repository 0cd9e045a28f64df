"""Commands for circles: members, posts, topics, votes and guests.

They call the routes in `daemon.api.circles`; `verifying` works without a daemon.

Read first: `circles`.
"""
