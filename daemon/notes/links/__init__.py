"""Derives a node's edges and label from the links and tags in its text.

`names` resolves a link to a node, and `deriving` computes the edges and the label.
`linker` applies them, and does so again for the `affected` texts when a name appears or
disappears. Watching for edits is the job of `daemon.notes.link_tracking`.

Read first: `linker`.
"""
