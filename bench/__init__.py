"""Benchmarks: speed, memory and disk use of real daemons, with seeded random graphs.

`python -m bench [--sizes 10000,100000]` prints a JSON line per figure and a table at
the end. `make compare` and `python -m bench.page` measure more, and `make figures`
writes the figures of the manual. These are no tests: a slow machine does not fail a
build.
"""
