"""The local HTTP API, used by the web app, the command line and other programs.

`@route` declares a route at its handler, whose parameters give the types of the query
and the body. Dispatch, validation and the OpenAPI document are derived from that, so a
request that does not match the types never reaches its handler.

Handlers are thin: they ask the owner (the writer thread) or a reader thread to do the
work, and turn the result into a response. A handler that needs the replica passes a
function to the owner. Only `totals` and the permission to write are read directly.

Read first: `routing`.
"""
