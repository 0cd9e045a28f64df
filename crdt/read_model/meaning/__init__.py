"""The vectors of labels and passages, and what is read from them: search and land.

Read first: `vector_search`.
"""
