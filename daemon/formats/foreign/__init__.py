"""Reads what other programs write: mind maps, outlines, canvases, tables and JSON.

These formats are never written. Each file is held whole, up to a limit, because its
encoding and its numbers can only be told from all of it. Read first: `rows`.
"""
