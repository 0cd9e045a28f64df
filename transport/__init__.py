"""Lets devices find each other, connect, and come to hold the same.

No package imports another; the files that they share lie here, at the top. Nothing here
imports the store: who runs a session gives it what it needs from there.
Read first: `link`, then `session_runner`.
"""
