"""The entry point of the `fractality` command.

The other packages have generic names, such as `daemon`, which something else may
shadow. `launcher` checks for that, and then starts `daemon.cli`, where the commands
are.

Read first: `launcher`.
"""
