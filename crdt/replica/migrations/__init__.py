"""Brings a graph that is stored in an older format to the present one.

`upgrading` makes a checked copy of an older store, or converts a legacy one.
`earlier_erasures` queues the erasures that a store merged without scrubbing them.

Read first: `upgrading`.
"""
