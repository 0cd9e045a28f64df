"""API routes for circles: members, posts, topics, votes and guests.

The `shapes` modules define the request and response types. The logic behind the routes
belongs in `daemon.circles`.

Read first: `circles`.
"""
