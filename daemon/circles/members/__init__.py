"""Manages a circle's members, and the connections and sync sessions with them.

`circles` holds one `circle` for each that the user is in. `inviting` and `joining` add
members, `connecting` keeps connections to their devices, and `sessions` syncs over
those. The content of records is not interpreted here.

Read first: `circles`, then `circle`.
"""
