"""Packs the notes of a folder or ZIP file into the tar stream that an import reads.

Both the command line and the API use it. The notes are parsed in `daemon.formats`.

Read first: `folder`.
"""
