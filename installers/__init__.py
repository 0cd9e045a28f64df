"""Builds the packages for Linux and Windows. It is not part of the wheel.

`staging` puts Python and the program into one folder for each system, and `formats`
packs these folders. The subfolders have the files that go into the packages.

Read first: `staging`.
"""
