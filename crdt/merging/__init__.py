"""Three-way merges of Markdown, properties, canvases and settings.

`version_history` decides which versions to merge and finds their base. `text_merge`
merges them block by block, `merge_check` verifies the result, and `conflict_records`
describes what could not be merged. Nothing is stored here; `crdt.replica` writes the
results.

Read first: `text_merge`.
"""
