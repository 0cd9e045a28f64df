"""Packs the notes of a folder or a ZIP file into the stream that an import reads.

The command line and the API both use it. What the notes mean is read in
`daemon.formats`. Read first: `folder`.
"""
