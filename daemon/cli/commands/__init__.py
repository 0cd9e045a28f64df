"""The commands, in one module per subject. Most call the API and print the result.

The subpackages have the commands for notes (`thoughts`), `devices` and `circles`. Code
that changes the data directory itself belongs in `daemon.core.home`.

Read first: `thoughts.writing`.
"""
