"""The notes of a folder as the graph has them; all runs in the owner's thread.

`file_intake` takes files in, `shown_notes` shows nodes as files, and `first_meetings`
says who a file is that others do not know yet. Read first: `folder_graph`.
"""
