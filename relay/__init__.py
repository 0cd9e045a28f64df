"""The optional server: store and forward, NAT traversal and open circles.

`server` runs the process. `mailbox` keeps encrypted envelopes for offline devices in
the `database`, and `meetings` connects devices that are online. `open_circles`,
`guests`, `collective` and `graphql` serve the circles that a relay may read.

A relay has no key of any space, and devices never trust it. No other feature needs this
package, whose libraries come with the extra `relay`.

Read first: `database.mailbox`.
"""
