"""Keeps edges in sync with the links in texts that are edited on this device.

`wikilinks` watches commits and live editors, and calls `daemon.notes.links` to derive
the edges. `relabelling` and `mentions` update and list the texts that refer to a node.
`link_reader` answers queries outside the writer thread.

A vault can span several spaces. `vault_links` resolves the links between them by the
rules in `vault_names`, and `vault_moves` updates those links after a move.

Read first: `wikilinks`.
"""
