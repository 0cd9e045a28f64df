"""The relay's process: startup, keys, access control and HTTP.

`running` starts everything. `web` and the `…_web` modules define the routes,
`dispatching` sends each client to the process that has its state, and `workers` runs
the processes that compute. The services behind the routes are in the sibling packages.

Read first: `running`.
"""
