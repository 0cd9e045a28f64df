"""Converts between a graph and the Markdown notes of an Obsidian or Foam vault.

Each note is one node. `notes` parses a single note, and `note_index` resolves its
links. `reader` and `writer` convert a whole vault, as a tar stream: no file is opened
here.

Read first: `reader`, then `writer`.
"""
