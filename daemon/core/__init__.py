"""What every other package of the daemon builds on.

`writer` runs the one thread that writes to the graph, and `home` manages the directory
with a device's data. The modules beside them are small utilities.
Read first: `writer.owner`, then `home.home`.
"""
