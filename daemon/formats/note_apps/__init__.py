"""Converts the exports of other note apps to Markdown notes, for `markdown.reader`.

Nothing here touches the disk: texts wait in memory until all links can be resolved,
and attachments go straight to the encrypted store. Only a map of XMind gives nodes
directly. Read first: `detection`.
"""
