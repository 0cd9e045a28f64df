"""The search by words: terms, their index, and the ranking.

Read first: `text_search`.
"""
