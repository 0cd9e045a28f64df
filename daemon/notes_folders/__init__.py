"""Keeps folders with notes in step with the graph, both ways.

`planning` compares what a file and its node were when they agreed with what both are
now, and `mirror` does what follows. Only `notes_disk` touches the files, and only the
package `graph` the nodes of notes. Pictures and other files are in the package
`attachments`. `kept_folder` runs both. Shared folders with sealed files are in
`daemon.shared_folders`. Read first: `planning`, then `mirror`.
"""
