"""The first-run setup, which creates the device of an empty home from the browser.

`first_run` holds the state of the setup, and `restoring` restores a backup. Creating,
pairing and recovering a device are implemented in `daemon.core.home` and `daemon.sync`.

Read first: `first_run`.
"""
