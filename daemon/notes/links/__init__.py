"""Keeps the derived edges and labels of the graph equal to what its texts say.

`names` says which node a link means, and `deriving` which edges and label follow for
a text. `linker` applies that, again when a name comes or goes; `affected` finds the
texts. `upgrade` decides whether notes are read by the rules of 0.5.0.
Read first: `linker`.
"""
