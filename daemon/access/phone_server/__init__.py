"""Serves phones, which run the web app as thin clients without any key of the space.

`server` accepts a `connection` directly or through a relay. `tunnel` forwards its
requests to the local API, where each route declares whether phones may use it. `outbox`
applies what a phone has queued, exactly once. The wire format is in `transport.phones`.

Read first: `server`, then `connection`.
"""
