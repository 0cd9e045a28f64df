"""Analyses the votes on a circle's posts: opinion groups, common ground and divisions.

`stances` encodes the votes, `groups` clusters the voters, `verdicts` evaluates each
post, and `report` combines the results. `facets` finds the subtopics of a large topic.
Nothing here affects the topics, their keys or their hash.

Specification: docs/protocol/opinions.md. Read first: `report`.
"""
