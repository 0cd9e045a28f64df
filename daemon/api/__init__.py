"""The local HTTP API, used by apps, scripts and the command line.

`@route` declares each route at its handler, whose parameters give the types of query
and body. The dispatch, the checks and the OpenAPI document follow from that. A request
that does not fit its types is refused before its handler runs. Handlers are thin: they
ask the owner to write or a reader to read, and turn the result into a document. A
handler that needs the replica passes a function to the owner, which runs it in its
thread; only `totals` and the right to write are read directly. Read first: `routing`.
"""
