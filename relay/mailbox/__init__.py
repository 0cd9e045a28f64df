"""The relay's side of sync: sessions with devices, and checks of what they store.

`spaces` keeps an `open_space` for each space with connected devices. A relay runs the
same sessions as a device (`transport.space_sync`), and `judging` checks all that can be
checked without a key. Nothing here knows SQL, HTTP or WebSockets.

Read first: `spaces`, then `open_space`.
"""
