"""The mailbox of a relay, in PostgreSQL.

The other packages know only `open_mailbox`, `Mailbox` and its structs. Only this
package speaks SQL. Every table of spaces has the column `space_id`, and nearly every
query names it, so that the tables can be distributed over several machines.
Read first: `mailbox`, then `writer`.
"""
