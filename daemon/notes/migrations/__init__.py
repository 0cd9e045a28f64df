"""Corrects what was derived from notes by former rules. No file is changed.

`note_migration` runs once for a store with such notes, and `legacy_rules` computes its
changes of labels and edges. `backdated_notes` corrects the times of notes.

Read first: `legacy_rules`.
"""
