"""The network protocols: discovery, connections, pairing and sync.

`discovery` and `dialing` find peers. `links`, `streams` and `relay` each provide a
`Link`, an authenticated connection, over which the `…_sync` protocols run. Most
protocols are state machines without I/O, and `session_runner` performs their actions.

The subpackages are layered, and the modules at this level are shared by them. Nothing
here imports the store: the caller of a session provides access to it.

Read first: `link`, then `session_runner`.
"""
