"""The graph as an encrypted document that merges, and the store that holds it.

This folder itself holds what every package uses: errors, ids, decoding and version
vectors. A package imports only packages on lower layers (`pyproject.toml` lists them).
No code here is asynchronous, uses the network or logs. Read first: `graph.records`,
then `replica.replica`.
"""
