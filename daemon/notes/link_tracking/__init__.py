"""Keeps the links in texts that are written here in step with the edges of the graph.

`wikilinks` follows the commits and the editors, and lets `daemon.notes.links`
derive the edges. `relabelling` and `mentions` change and show the texts that name a
node. `link_reader` answers questions outside the owner's thread. `note_upgrade` reads
all notes again after an upgrade. `vault_links` resolves the links between the spaces of
one vault by the rules of `vault_names`, and `vault_moves` keeps them after a move.
Read first: `wikilinks`.
"""
