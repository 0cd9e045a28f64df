"""Parses, validates and creates updates in the Yjs format, version 1.

`update` is a strict parser, and `profile` lists what an update may contain.
`text_difference` finds the edits between two whole texts. Only `document` uses the Yjs
library; the other modules work on bytes. The meaning of entries is defined in
`crdt.graph`.

Read first: `update`.
"""
