"""The search by words: terms, their index, operators, and the ranking.

Read first: `hits`.
"""
