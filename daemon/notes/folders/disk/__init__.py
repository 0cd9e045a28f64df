"""File system helpers for `notes_disk`: directory walks, ignore rules, modes and fsync.

`classifier` decides which paths sync, and `errors` distinguishes a problem with one
file from a problem with the whole folder. Nothing here knows the graph.

Read first: `errors`.
"""
