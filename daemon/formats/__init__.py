"""The formats for export and import: JSON Lines, GraphML and Markdown notes.

Each format has two pure functions: `write` turns a graph into chunks of bytes, `read`
turns chunks into commands. Neither uses the store, HTTP or the disk: imported data must
never be on the disk without encryption. docs/reference/formats.md says what each format
keeps. Read first: `formats`.
"""
