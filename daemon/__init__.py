"""The process that runs on each device, with its HTTP API and its command line.

`app` starts and stops the process, and `wiring` creates its components. `api` and `cli`
are the interfaces, and `core` is what all others build on. The remaining subpackages
each cover one subject, such as `sync`, `notes` or `circles`.

The data model belongs in `crdt`, and network protocols in `transport`. Only the
launcher, `fractality`, imports this package.

Read first: `wiring.service`, then `app`.
"""
