"""Gives each thought a place on a plane by its meaning: the land.

Some thoughts, the beacons, are laid out together and then keep their places. Each other
thought stands between the beacons that are nearest to it in meaning. All of it
computes; `crdt.read_model.meaning.land_reader` brings vectors and rows.
Read first: `plan`, then `land_table`.
"""
