"""Asks the router of a home to lead one outer TCP port to this machine.

Read `mapper` first. When to ask, and who is told the address, the daemon decides.
"""
