"""Reaches places that keep sealed things for devices that are off: boxes and folders.

What is left there is decided above it: by folders, files and circles. Read first:
`box_client`, then `sealed_folder`.
"""
