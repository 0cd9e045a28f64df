"""Markdown notes: exports and imports a graph as an Obsidian or Foam vault.

Each note is one node. Files are not read or written here: the notes are in a tar
stream. Read first: `reader`, then `writer`.
"""
