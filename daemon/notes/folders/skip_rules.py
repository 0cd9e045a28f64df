"""The rules by which a path in a notes folder is left out. Only links are reported."""

from enum import Enum

from daemon.notes import foreign_files
from daemon.notes.folders.note_paths import STATUS_NOTE
from fractality_client.messages import Message


class SkipRule(Enum):
    """A reason to skip a path, with its explanation as the value. The API uses the
    names, in lower case.
    """

    IGNORED = Message("skip_rule.ignored", "a pattern in an ignore file matches it")
    HIDDEN = Message("skip_rule.hidden", "hidden files and folders do not sync")
    HELPER = Message(
        "skip_rule.helper", "it only serves another program on this device"
    )
    UNFINISHED = Message(
        "skip_rule.unfinished", "it is a temporary file or a backup of another program"
    )
    EDITOR_OFF = Message(
        "skip_rule.editor_off", "this device has not opted in to these Obsidian files"
    )
    EDITOR_LOCAL = Message(
        "skip_rule.editor_local",
        "of Obsidian's files only settings, themes, snippets and plugins sync",
    )
    LINK = Message("skip_rule.link", "symbolic links are not followed")
    SPECIAL = Message("skip_rule.special", "pipes, sockets and devices do not sync")
    STATUS_NOTE = Message(
        "skip_rule.status_note", "the status note is only about this device"
    )
    MARKED = Message("skip_rule.marked", "it is in the folder of a shared space")


def rule_by_name(path: str) -> SkipRule | None:
    """Return the rule that excludes a file from sync by its name, if any."""
    if path == STATUS_NOTE:
        return SkipRule.STATUS_NOTE
    if foreign_files.is_helper(path):
        return SkipRule.HELPER
    return SkipRule.UNFINISHED if foreign_files.is_unfinished(path) else None
