"""Gives an empty home its device, while a browser asks for it step by step.

How devices are made is said in the packages below. Read first: `first_run`.
"""
