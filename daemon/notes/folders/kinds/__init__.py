"""Defines how each kind of file is read, written and merged.

`handler` is the interface, implemented for `notes`, `attachments`, `canvases` and the
editor's settings (`editor_files`). When to do what is decided in `plan`, in the
same way for all kinds.

Read first: `handler`.
"""
