"""The parts of `notes_disk`: its errors, the walk over a folder, its ignore file.

Nothing here knows the graph. Read first: `errors`.
"""
