"""The process that runs on each device, its HTTP API, and the command line.

It uses all other packages; none of them imports it. `app` starts and stops everything,
and `wiring` puts the parts together; the other files at the top are used by several
packages. Read first: `wiring.service`, then `app`.
"""
