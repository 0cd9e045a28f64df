"""Reaches places that keep sealed things for devices that are off: boxes and folders.

What is left there is decided above it: by folders, files and circles. Read first:
`visits`, then `box_client` and `sealed_folder`.
"""
