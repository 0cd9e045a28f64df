"""Parsers and writers for import and export: JSON Lines, GraphML, Markdown and others.

A format has two pure functions: `write` turns a graph into chunks of bytes, and `read`
turns chunks into commands. The formats in `foreign` and `note_apps` are only read.
docs/reference/formats.md says what each format preserves.

Nothing here uses the store, HTTP or the disk, because imported data must never reach
the disk unencrypted. Imports are run by `daemon.notes.imports`.

Read first: `formats`.
"""
