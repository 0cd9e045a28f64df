"""Imports folders and files into the graph, and updates the nodes on a repeated import.

A source is an imported folder or file, and an item is the part of it that becomes one
node. `naming` identifies a source by its similarity to known ones (`likeness`), and
`renames` detects renamed items. `reading` imports a whole source, and `changed_notes`
single notes. Which fields an item changes is decided in `crdt.graph.items`.

Read first: `reading`.
"""
