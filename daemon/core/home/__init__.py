"""Manages the home: the directory that holds all data of one device.

`home` defines its files, `config` reads its settings, `setup` creates it, and
`migrations` upgrades an older store. Components of the running daemon do not belong
here.

Read first: `home`, then `setup`.
"""
