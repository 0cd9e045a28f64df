"""A read-only GraphQL API for open circles and the collective map.

`schema` and the `objects` modules define it, `loading` batches and limits the reads of
a request, and `serving` handles HTTP. The tables belong in `relay.open_circles`.

Read first: `schema`, then `objects`.
"""
