"""The first stage of a cycle: finds the files that have changed, and reads them.

`watching` reports changed paths, and `settled_files` waits until they are written.
`scanner` then reads them, and `node_scanner` the nodes that have changed. `vault_scan`
reads the other spaces' folders. `marker_check` makes sure that a shared folder is no
copy.

Read first: `scanner`.
"""
