"""The first stage of a cycle: finds the files that have changed, and reads them.

`watching` reports changed paths, and `settled_files` waits until they are written.
`scanner` then reads them. `marker_check` makes sure that a shared folder is no copy.

Read first: `scanner`.
"""
