"""Moves and renames notes, files and folders in the graph, and places new ones.

`folder_tree` validates paths, `moving` performs a move, and `relinking` and `canvases`
update the links that it would break. `places` says where new files go, using the
vault's settings (`obsidian`). No file is moved here: each device's notes folder follows
the graph.

Read first: `moving`.
"""
