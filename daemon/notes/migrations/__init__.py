"""Corrects the labels, edges and times of old notes. No file is changed.

`note_migration` runs once for a store with such notes, and `legacy_rules` computes its
changes of labels and edges. `backdated_notes` corrects the times of notes.

Read first: `legacy_rules`.
"""
