"""Keeps the derived edges and labels of the graph equal to what its texts say.

`names` says which node a link means, and `linker` gives a text its edges, again when a
name comes or goes. `placeholders` has the nodes for tags and for missing notes.
`upgrade` decides whether notes are read by the rules of 0.5.0.
Read first: `linker`.
"""
