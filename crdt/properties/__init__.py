"""Reads and edits a note's properties, which are its YAML front matter.

`front_matter` parses it, and `property_lines` changes one property while preserving all
other bytes. `days` parses dates. Both imports and merges use this package; the merge
itself is in `crdt.merging`.

Read first: `front_matter`, then `property_lines`.
"""
