"""Validates local commands, and stages their changes in a write batch.

`execution` dispatches each command to the module for its subject, such as `nodes`,
`edges` or `bodies`. The commands are defined in `crdt.graph.commands`, and
`crdt.replica.graph_writer` commits the batch.

Read first: `execution`, then `nodes`.
"""
