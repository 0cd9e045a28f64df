"""Parsers and writers for import and export: JSON Lines, GraphML, Markdown and others.

A format has two pure functions: `write` turns a graph into chunks of bytes, and `read`
turns chunks into commands. The formats in `foreign` and `note_apps` are only read.
docs/reference/formats.md says what each format preserves.

No format uses the store, HTTP or the disk, because imported data must never reach the
disk unencrypted. `folder_marker` and `ignore_rules` do access a notes folder's marker
and ignore file. Imports are run by `daemon.notes.imports`.

Read first: `formats`.
"""
