"""The demonstration, which runs six daemons of four people on one machine.

`town` starts and pairs the daemons, and `story` is the script. It uses only the public
API, like any other program. The display is in `daemon.cli.demo_screen`.

Read first: `story`.
"""
