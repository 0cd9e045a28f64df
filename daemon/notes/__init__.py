"""Turns Markdown files into nodes and edges, and keeps the two in sync.

`folders` syncs a notes folder in both directions, and `imports` reads a folder or file
once. `links` resolves the links in a text, `link_tracking` does so after each change,
and `moving` moves notes and updates the links to them. `migrations` corrects what
former rules derived. Parsing is in `daemon.formats`.

Read first: `folders.cycle`, then `links.linker`.
"""
