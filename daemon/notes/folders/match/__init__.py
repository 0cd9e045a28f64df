"""The second stage of a cycle: says which note a changed file is.

`renamed_files` compares it with the notes of its own folder, and `moved_files` with
those of other spaces. `late_saves` recognises a save at a path that its note has left.

Read first: `renamed_files`, then `moved_files`.
"""
