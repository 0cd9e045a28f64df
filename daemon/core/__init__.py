"""The foundation on which all other packages of the daemon build.

`writer` runs the one thread that writes to the graph, and `home` manages the directory
with a device's data. The modules beside them are small utilities. Features do not
belong here.

Read first: `writer.owner`, then `home.home`.
"""
