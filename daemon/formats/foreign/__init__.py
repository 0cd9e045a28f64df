"""Parses the files of other programs: mind maps, outlines, canvases, tables and JSON.

Each format has its parser, and `rows` turns the parsed values into nodes and edges.
These formats are never written. A file is read into memory whole, up to a limit,
because its encoding and number format can only be detected from all of it.

Read first: `rows`.
"""
