"""The only writer of a graph: commands and other devices' envelopes in, commits out.

Threads, queues and the network belong to `daemon`, not here.
Read first: `replica`, then `graph_writer`.
"""
