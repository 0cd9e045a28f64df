"""Compares the user's notes with a circle's posts, to find matches and gaps.

`matching` keeps a `comparison` of `note_index` and `post_index` up to date, with the
vectors of `text_vectors` and `stored_vectors`. `topics` describes topics for this user,
and `saved_notes` writes them as Markdown. `shared_notes` adds the notes of a shared
space. All of it is computed on this device, and nothing here sends anything.

Read first: `matching`.
"""
