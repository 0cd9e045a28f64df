"""The commands, one file per purpose. Each calls the API and prints the answer.

Code that works on the home folder itself belongs in `daemon.core.home`, not here.
Read first: `thoughts.writing`.
"""
