"""Derives what users see from a circle's result: trends, matches and maps.

`movement` says whether a topic rises or falls, `matches` pairs a user's notes with
other members' posts, and `topic_map` arranges topics as a mind map. The consensus rule
does not depend on anything here.

Read first: `movement`.
"""
