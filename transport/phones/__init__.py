"""What a phone and its daemon say to each other, and how it is sealed.

Nothing here waits: `links.door` and `daemon.phones` carry it. Read first: `sealing`.
"""
