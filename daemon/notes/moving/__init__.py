"""Moves, renames and places the notes and files of a source, in the graph.

Notes folders follow, on each device. `folder_tree` knows which paths exist and checks
new ones, `moving` carries out a move, and `relinking` and `canvases` keep the meaning
of links. `places` says where new files go; `obsidian` reads a vault's settings for
that. Read first: `moving`.
"""
