"""The relay's PostgreSQL database: connections, migrations and the stored spaces.

`mailbox` is the interface to the spaces, whose SQL is all in this package. `writer`
commits many requests in one transaction, and `reader` runs queries on a few
connections. Every table of spaces has the column `space_id`, and nearly every query
filters by it, so that the tables can be sharded over several machines.

Read first: `mailbox`, then `writer`.
"""
