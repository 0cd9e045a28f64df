"""Runs circles: groups whose members post chosen notes and see which ones are similar.

From the bottom up, `records` stores what members share, `consensus` computes the
topics, and `boxes` exchanges records through relays. `members` connects the members,
`publishing` links a circle to the user's graph, and `matching` compares the user's
notes with the posts. The algorithms are in the top-level package `consensus`.

Read first: `members.circles`, then `publishing.publishing`.
"""
