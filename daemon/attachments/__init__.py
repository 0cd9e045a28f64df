"""Stores and syncs attachments, such as pictures, documents and audio.

In the graph, an attachment is a node of type `file` (`described`). Its content is an
encrypted file beside the database (`file_store`). Content syncs over connections
(`exchange`), relays (`by_relay`) and transfer folders (`by_folder`), by the protocol in
`transport.file_sync`. `inventory` counts what each device lacks, and `text_indexer`
makes the content searchable.

Read first: `described`, then `attachments`.
"""
