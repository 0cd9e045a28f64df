"""Converts the exports of other note apps to Markdown, for `markdown.reader`.

`detection` identifies the app and calls its converter; the `html_…` modules are shared
by the converters. Only XMind maps become nodes directly. Nothing here touches the disk:
texts stay in memory until all links can be resolved, and attachments go straight to the
encrypted store.

Read first: `detection`.
"""
